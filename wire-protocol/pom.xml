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

  <artifactId>lockstep-protocol</artifactId>
  <name>Lockstep: client protocol</name>
  <description>The messages between driver and server, and their bytes.</description>

  <properties>
    <!-- The tests throw a million exceptions, whose time goes into the frames of JUnit. -->
    <test.jvm.arguments>-Xmx1g -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MaxJavaStackTraceDepth=20 -Djqwik.database=target/jqwik-database</test.jvm.arguments>
    <!-- The driver is loaded by tools that bring their own Java, such as DBeaver. -->
    <maven.compiler.release>17</maven.compiler.release>
    <!-- Keeps the driver's jar small: nothing needs the names of its parameters and local variables. -->
    <maven.compiler.parameters>false</maven.compiler.parameters>
    <maven.compiler.debuglevel>source,lines</maven.compiler.debuglevel>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>dev.lockstep.protocol</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
