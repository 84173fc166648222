<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.quorate</groupId>
    <artifactId>quorate-core</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>quorate-harness</artifactId>
  <name>Quorate harness</name>
  <description>Code against a spec: steps, traces, logs, simulation and scenarios</description>

  <properties>
    <internal>false</internal>
    <module.name>dev.quorate.harness</module.name>
    <javadoc.files>dev/quorate/harness/binding/*.java,dev/quorate/harness/check/ProtocolModel.java,dev/quorate/harness/transition/*.java</javadoc.files>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.quorate</groupId>
      <artifactId>quorate-checker</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.quorate</groupId>
      <artifactId>quorate-histories</artifactId>
    </dependency>
    <dependency>
      <!-- Only for the commands. It brings ASM, which must not reach the toolkit's users. -->
      <groupId>org.jacoco</groupId>
      <artifactId>org.jacoco.core</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>dev.quorate</groupId>
      <artifactId>quorate-testing</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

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
          <groupId>com.tngtech.archunit</groupId>
          <artifactId>archunit-junit5</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
