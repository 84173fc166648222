<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>quorate-impl</artifactId>
  <packaging>pom</packaging>
  <name>Quorate implementation</name>
  <description>The protocols, the state machines, and the server that runs them</description>

  <modules>
    <module>consensus</module>
    <module>testing</module>
  </modules>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- Maven fetches a plugin even if it is skipped. -->
      <id>checks</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
          </plugin>
          <plugin>
            <!--
              NullAway checks the main code; tests may pass null on purpose. It works only with an Error Prone that is
              on the same path, so these compilations do not use the one that the others share.
            -->
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerId>javac</compilerId>
                  <compilerArgs combine.children="append">
                    <arg>${lint.nullness}</arg>
                  </compilerArgs>
                  <annotationProcessorPaths combine.children="append">
                    <path>
                      <groupId>com.google.errorprone</groupId>
                      <artifactId>error_prone_core</artifactId>
                      <version>${errorprone.version}</version>
                    </path>
                    <path>
                      <groupId>com.uber.nullaway</groupId>
                      <artifactId>nullaway</artifactId>
                      <version>${nullaway.version}</version>
                    </path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The core also builds if these folders are deleted. -->
      <id>server</id>
      <activation>
        <file>
          <exists>${basedir}/server/pom.xml</exists>
        </file>
      </activation>
      <modules>
        <module>machines</module>
        <module>server</module>
        <module>junit</module>
      </modules>
    </profile>
  </profiles>
</project>
