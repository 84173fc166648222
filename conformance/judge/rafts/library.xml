<?xml version="1.0" encoding="UTF-8"?>
<!-- For the script "judge": the class path of a report, with one library and its dependencies. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.quorate</groupId>
  <artifactId>library</artifactId>
  <version>0</version>
  <dependencies>
    <dependency>
      <groupId>${library.group}</groupId>
      <artifactId>${library.artifact}</artifactId>
      <version>${library.version}</version>
    </dependency>
  </dependencies>
</project>
