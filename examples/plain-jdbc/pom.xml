<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.lockstep</groupId>
    <artifactId>lockstep-examples</artifactId>
    <version>0.5.0</version>
  </parent>

  <artifactId>lockstep-example-plain-jdbc</artifactId>
  <name>Lockstep: example of plain JDBC</name>
  <description>JDBC without a pool or a framework.</description>

  <dependencies>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-jdbc</artifactId>
      <version>0.5.0</version>
      <scope>runtime</scope>
    </dependency>

  </dependencies>
</project>
