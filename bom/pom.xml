<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- Without a parent: whoever imports this gets the versions of Lockstep's artifacts, and no other library's. -->
  <groupId>dev.lockstep</groupId>
  <artifactId>lockstep-bom</artifactId>
  <version>0.5.0</version>
  <packaging>pom</packaging>

  <name>Lockstep: versions</name>
  <description>The artifacts of Lockstep, in one version.</description>
  <url>https://lockstep.dev</url>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The Lockstep authors</name>
      <organization>Lockstep</organization>
      <organizationUrl>https://lockstep.dev</organizationUrl>
    </developer>
  </developers>
  <scm>
    <connection>scm:git:https://lockstep.dev/lockstep.git</connection>
    <developerConnection>scm:git:https://lockstep.dev/lockstep.git</developerConnection>
    <url>https://lockstep.dev/lockstep.git</url>
  </scm>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.lockstep</groupId>
        <artifactId>lockstep-protocol</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lockstep</groupId>
        <artifactId>lockstep-jdbc</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lockstep</groupId>
        <artifactId>lockstep-sql</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lockstep</groupId>
        <artifactId>lockstep-calcite</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lockstep</groupId>
        <artifactId>lockstep-server</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lockstep</groupId>
        <artifactId>lockstep-metrics</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lockstep</groupId>
        <artifactId>lockstep-web</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lockstep</groupId>
        <artifactId>lockstep-embedded</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lockstep</groupId>
        <artifactId>lockstep-replica</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lockstep</groupId>
        <artifactId>lockstep-flyway</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lockstep</groupId>
        <artifactId>lockstep-kafka</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lockstep</groupId>
        <artifactId>lockstep-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lockstep</groupId>
        <artifactId>lockstep-test</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>
</project>
