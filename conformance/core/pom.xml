<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.quorate</groupId>
    <artifactId>quorate-conformance</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>quorate-core</artifactId>
  <packaging>pom</packaging>
  <name>Quorate core</name>
  <description>Our protocols against our specs. It knows none of the parts around it.</description>

  <modules>
    <module>bugs</module>
    <module>checker</module>
    <module>histories</module>
    <module>harness</module>
    <module>suite</module>
    <module>bugs/mutants</module>
  </modules>
</project>
