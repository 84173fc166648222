<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- Without a parent, so that each library runs with the versions of its dependencies that its users get. -->
  <groupId>dev.quorate</groupId>
  <artifactId>quorate-rafts</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Quorate rafts</name>
  <description>Adapters for other projects' Raft libraries. The script "judge" builds one for a release.</description>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencies>
    <dependency>
      <!-- The launcher has built it, and the judge provides it at run time. -->
      <groupId>dev.quorate</groupId>
      <artifactId>quorate-toolkit</artifactId>
      <version>${project.version}</version>
      <scope>system</scope>
      <systemPath>${toolkit}</systemPath>
    </dependency>
  </dependencies>

  <build>
    <directory>${project.basedir}/target/${library.version}</directory>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.14.1</version>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.4.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.9.0</version>
        <configuration>
          <includeScope>runtime</includeScope>
          <outputDirectory>${project.build.directory}/lib</outputDirectory>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
