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

  <profiles>
    <profile>
      <!-- Maven fetches a plugin even if it is skipped. -->
      <id>format</id>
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
