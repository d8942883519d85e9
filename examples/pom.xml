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

  <artifactId>lockstep-examples</artifactId>
  <packaging>pom</packaging>
  <name>Lockstep: examples</name>
  <description>Applications on Lockstep.</description>

  <modules>
    <module>shop</module>
    <module>replica</module>
    <module>plain-jdbc</module>
    <module>procedure</module>
    <module>failover</module>
    <module>flyway</module>
    <module>jobs</module>
    <module>outbox</module>
    <module>spring-boot</module>
  </modules>

  <!-- Inherited by the examples. -->
  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- Nor made, in the profile release. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
  </properties>

  <build>
    <plugins>
      <!-- What the scripts start: the classes, and beside them the libraries. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib-directory</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
