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

  <artifactId>lockstep-jdbc</artifactId>
  <name>Lockstep: JDBC driver</name>
  <description>The JDBC driver, one jar without dependencies.</description>

  <dependencies>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-protocol</artifactId>
    </dependency>
    <dependency>
      <groupId>org.xerial</groupId>
      <artifactId>sqlite-jdbc</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <properties>
    <!-- In the profile release: the jar of sources holds the protocol's, under the names that they have in the jar. -->
    <shade.sources>false</shade.sources>
    <!-- Not the shaded jars of an earlier build. -->
    <maven.source.forceCreation>true</maven.source.forceCreation>
    <!-- The driver is loaded by tools that bring their own Java, such as DBeaver. -->
    <maven.compiler.release>17</maven.compiler.release>
    <!-- Keeps the driver's jar small: nothing needs the names of its parameters and local variables. -->
    <maven.compiler.parameters>false</maven.compiler.parameters>
    <maven.compiler.debuglevel>source,lines</maven.compiler.debuglevel>
  </properties>

  <build>
    <plugins>
      <!--
        Apart from the classes, and only for the jar: the protocol, a module of its own where this is compiled, is a
        package of this one there.
      -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>module</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <compileSourceRoots>
                <compileSourceRoot>${project.basedir}/src/main/module</compileSourceRoot>
              </compileSourceRoots>
              <outputDirectory>${project.build.directory}/module</outputDirectory>
              <compilerArgs combine.self="override">
                <arg>--patch-module</arg>
                <arg>dev.lockstep.jdbc=${project.build.outputDirectory}</arg>
              </compilerArgs>
              <compilerId>javac</compilerId>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Not the shaded jar of an earlier build. -->
          <forceCreation>true</forceCreation>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>dev.lockstep.jdbc</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>protocol</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>true</createDependencyReducedPom>
              <createSourcesJar>${shade.sources}</createSourcesJar>
              <shadeSourcesContent>true</shadeSourcesContent>
              <artifactSet>
                <includes>
                  <include>dev.lockstep:lockstep-protocol</include>
                </includes>
              </artifactSet>
              <!-- Moved, so that an application may have the driver and an embedded server of another version. -->
              <relocations>
                <relocation>
                  <pattern>dev.lockstep.protocol</pattern>
                  <shadedPattern>dev.lockstep.jdbc.internal.protocol</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>dev.lockstep:lockstep-protocol</artifact>
                  <excludes>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/LICENSE</exclude>
                    <exclude>META-INF/NOTICE</exclude>
                    <exclude>META-INF/maven/**</exclude>
                  </excludes>
                </filter>
                <!-- No program reads these. Scanners identify the jar by its pom.properties. -->
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>**/package-info.class</exclude>
                    <exclude>META-INF/maven/**/pom.xml</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
          <!-- Apart from the other, which would lay the class among the sources, too. -->
          <execution>
            <id>module</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes>
                  <include>${project.groupId}:${project.artifactId}</include>
                </includes>
              </artifactSet>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>module-info.class</resource>
                  <file>${project.build.directory}/module/module-info.class</file>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- After the jar: what is published names neither the parent nor any dependency. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <executions>
          <execution>
            <id>pom-without-dependencies</id>
            <phase>package</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
            <configuration>
              <flattenMode>ossrh</flattenMode>
              <updatePomFile>true</updatePomFile>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>release</id>
      <properties>
        <shade.sources>true</shade.sources>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration>
              <!-- What the module exports. -->
              <excludePackageNames>dev.lockstep.jdbc.cache,dev.lockstep.jdbc.client,dev.lockstep.jdbc.config,dev.lockstep.jdbc.error,dev.lockstep.jdbc.link,dev.lockstep.jdbc.metadata,dev.lockstep.jdbc.result,dev.lockstep.jdbc.session,dev.lockstep.jdbc.text,dev.lockstep.jdbc.value</excludePackageNames>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
