<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.lockstep</groupId>
    <artifactId>lockstep-tests</artifactId>
    <version>0.5.0</version>
  </parent>

  <artifactId>lockstep-mapper-tests</artifactId>
  <name>Lockstep: tests of mappers</name>
  <description>Hibernate, jOOQ, Jdbi, MyBatis and Exposed on real nodes.</description>

  <properties>
    <!-- It would stay when the build has ended. -->
    <kotlin.compiler.daemon>false</kotlin.compiler.daemon>
    <!-- What Spring Boot comes with; the tests are compiled against ${hibernate.version}. -->
    <hibernate7.version>7.4.18.Final</hibernate7.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-test-support</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.zaxxer</groupId>
      <artifactId>HikariCP</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.hibernate.orm</groupId>
      <artifactId>hibernate-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The libraries of SqlLibraryContract. -->
    <dependency>
      <groupId>org.jooq</groupId>
      <artifactId>jooq</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jdbi</groupId>
      <artifactId>jdbi3-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jdbi</groupId>
      <artifactId>jdbi3-postgres</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.mybatis</groupId>
      <artifactId>mybatis</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jetbrains.exposed</groupId>
      <artifactId>exposed-jdbc</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jetbrains.exposed</groupId>
      <artifactId>exposed-java-time</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- ExposedIT: Exposed is for Kotlin. Before javac, which then finds its class. -->
      <plugin>
        <groupId>org.jetbrains.kotlin</groupId>
        <artifactId>kotlin-maven-plugin</artifactId>
        <version>${kotlin.version}</version>
        <configuration>
          <jvmTarget>${maven.compiler.release}</jvmTarget>
        </configuration>
        <executions>
          <execution>
            <id>kotlin-tests</id>
            <phase>process-test-sources</phase>
            <goals>
              <goal>test-compile</goal>
            </goals>
            <configuration>
              <sourceDirs>
                <sourceDir>src/test/kotlin</sourceDir>
                <sourceDir>src/test/java</sourceDir>
              </sourceDirs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Kotlin's compiler does not notice that its classes are up to date. -->
    <profile>
      <id>slow-only</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jetbrains.kotlin</groupId>
            <artifactId>kotlin-maven-plugin</artifactId>
            <configuration>
              <skip>true</skip>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The tests of Hibernate once more, with the other supported version and in the standard mode. -->
    <profile>
      <id>all</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>hibernate-7</id>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
                <configuration>
                  <!-- A tag, so that -Dit.test chooses among them, too. -->
                  <groups>hibernate</groups>
                  <reportsDirectory>${project.build.directory}/failsafe-reports-hibernate-7</reportsDirectory>
                  <summaryFile>${project.build.directory}/failsafe-reports-hibernate-7/failsafe-summary.xml</summaryFile>
                  <systemPropertyVariables>
                    <hibernate.expected>${hibernate7.version}</hibernate.expected>
                    <lockstep.test.sqlMode>standard</lockstep.test.sqlMode>
                  </systemPropertyVariables>
                  <classpathDependencyExcludes>
                    <classpathDependencyExclude>org.hibernate.orm:hibernate-core</classpathDependencyExclude>
                    <classpathDependencyExclude>jakarta.persistence:jakarta.persistence-api</classpathDependencyExclude>
                    <classpathDependencyExclude>org.jboss.logging:jboss-logging</classpathDependencyExclude>
                    <classpathDependencyExclude>org.antlr:antlr4-runtime</classpathDependencyExclude>
                    <classpathDependencyExclude>net.bytebuddy:byte-buddy</classpathDependencyExclude>
                  </classpathDependencyExcludes>
                  <additionalClasspathDependencies>
                    <additionalClasspathDependency>
                      <groupId>org.hibernate.orm</groupId>
                      <artifactId>hibernate-core</artifactId>
                      <version>${hibernate7.version}</version>
                    </additionalClasspathDependency>
                  </additionalClasspathDependencies>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
