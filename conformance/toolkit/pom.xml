<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.quorate</groupId>
    <artifactId>quorate-conformance</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>quorate-toolkit</artifactId>
  <name>Quorate toolkit</name>
  <description>Checks Java code against a TLA+ spec</description>

  <properties>
    <internal>false</internal>
    <module.name>dev.quorate.toolkit</module.name>
    <javadoc.files>dev/quorate/toolkit/*.java,dev/quorate/toolkit/driver/*.java</javadoc.files>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.quorate</groupId>
      <artifactId>quorate-harness</artifactId>
    </dependency>
    <dependency>
      <!-- Only for Spec.underThreads(). Those who call it add Lincheck to their own tests. -->
      <groupId>org.jetbrains.lincheck</groupId>
      <artifactId>lincheck</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!-- Lincheck brings it, but not for the compiler. -->
      <groupId>org.jetbrains.lincheck</groupId>
      <artifactId>lincheck-jvm-agent</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>dev.quorate</groupId>
      <artifactId>quorate-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Only for the commands. A test that uses this library does not need it. -->
      <groupId>dev.quorate</groupId>
      <artifactId>quorate-suite</artifactId>
      <optional>true</optional>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The last two options are for Spec.underThreads(). -->
          <argLine>${surefire.jvm} -Duser.language=en -Duser.country=US -Djdk.reflect.useNativeAccessorOnly=true --add-opens=java.base/java.util.regex=ALL-UNNAMED</argLine>
        </configuration>
      </plugin>
      <plugin>
        <!-- `java -jar quorate-toolkit.jar init` writes a first project. -->
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>dev.quorate.toolkit.start.StarterProject</mainClass>
            </manifest>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.quorate</groupId>
          <artifactId>quorate-checker</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.quorate</groupId>
          <artifactId>quorate-suite</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
