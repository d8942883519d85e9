<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.lockstep</groupId>
    <artifactId>lockstep-parent</artifactId>
    <version>0.5.0</version>
  </parent>

  <artifactId>lockstep-tests</artifactId>
  <packaging>pom</packaging>
  <name>Lockstep: tests of the whole</name>
  <description>Driver and nodes together. Modules of their own, so that nothing waits for them and they run side by side.</description>

  <!-- The longest first. -->
  <modules>
    <module>support</module>
    <module>cluster</module>
    <module>jdbc</module>
    <module>applications</module>
    <module>project</module>
  </modules>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
  </properties>

  <profiles>
    <profile>
      <id>slow</id>
      <modules>
        <module>kafka</module>
        <module>libraries</module>
      </modules>
    </profile>
    <profile>
      <id>all</id>
      <modules>
        <module>kafka</module>
        <module>libraries</module>
        <module>versions</module>
      </modules>
    </profile>
  </profiles>
</project>
