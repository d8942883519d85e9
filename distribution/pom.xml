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

  <artifactId>lockstep-distribution</artifactId>
  <name>Lockstep: distribution</name>
  <description>The program lockstep, and the distribution that operators install.</description>

  <properties>
    <bouncycastle.version>1.87</bouncycastle.version>
    <test.jvms.perCore>1</test.jvms.perCore>
    <!-- Operators download the distribution; nobody depends on this. -->
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
    <!-- The same text on every machine. -->
    <program.arguments>-Duser.language=en -Dfile.encoding=UTF-8 -Dstdout.encoding=UTF-8 -Dsun.stdout.encoding=UTF-8</program.arguments>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-server</artifactId>
    </dependency>
    <!-- For the converter of old logs. -->
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-metrics</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-jdbc</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-web</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-importer</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- For its rules where a statement ends. -->
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-sql</artifactId>
    </dependency>
    <!-- Not managed for all modules: sqlline, which some tests run, needs its own. -->
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-reader</artifactId>
      <version>${jline.version}</version>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-terminal</artifactId>
      <version>${jline.version}</version>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-terminal-jni</artifactId>
      <version>${jline.version}</version>
      <scope>runtime</scope>
    </dependency>
    <!-- For archives and backups in buckets. Only here: an application with a node inside needs none of it. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>url-connection-client</artifactId>
    </dependency>
    <!-- For credentials by web identity, as Kubernetes has them. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sts</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- For profiles of "aws sso login". -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sso</artifactId>
      <version>${aws-sdk.version}</version>
      <scope>runtime</scope>
      <exclusions>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>netty-nio-client</artifactId>
        </exclusion>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>apache-client</artifactId>
        </exclusion>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>apache5-client</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>ssooidc</artifactId>
      <version>${aws-sdk.version}</version>
      <scope>runtime</scope>
      <exclusions>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>netty-nio-client</artifactId>
        </exclusion>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>apache-client</artifactId>
        </exclusion>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>apache5-client</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-csv</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <!-- For the certificates of "lockstep init". -->
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
      <version>${bouncycastle.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.flywaydb</groupId>
      <artifactId>flyway-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <version>${snakeyaml.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- For the archive's Maven repository. The scope keeps them out of the program. -->
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-jdbc</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-embedded</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-replica</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-flyway</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-kafka</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.lockstep</groupId>
      <artifactId>lockstep-spring-boot-starter</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- The service that "lockstep init" writes. -->
      <resource>
        <directory>src/main/deploy/systemd</directory>
        <targetPath>dev/lockstep/cli/init</targetPath>
      </resource>
      <!-- The sample of "lockstep dev". -->
      <resource>
        <directory>../examples/shop/src/main/resources</directory>
        <targetPath>sample</targetPath>
        <includes>
          <include>chinook/*</include>
          <include>db/migration/V1__tables.sql</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <environmentVariables>
            <!-- No class-data archives: nodes of tests end before one pays off. -->
            <CACHE_DIRECTORY>/dev/null</CACHE_DIRECTORY>
          </environmentVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>no-duplicate-classes</id>
            <phase>package</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <banDuplicateClasses>
                  <findAllDuplicates>true</findAllDuplicates>
                  <scopes>
                    <scope>compile</scope>
                    <scope>runtime</scope>
                  </scopes>
                </banDuplicateClasses>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- A server of S3's protocol that tests run as a process: its libraries would not fit ours. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>s3-server-of-tests</id>
            <phase>process-test-resources</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.gaul</groupId>
                  <artifactId>s3proxy</artifactId>
                  <version>${s3proxy.version}</version>
                  <classifier>jar-with-dependencies</classifier>
                  <destFileName>s3proxy.jar</destFileName>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/s3proxy</outputDirectory>
              <skip>${maven.test.skip}</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- What the program prints of itself becomes files of the archive, and so do the libraries without what no node loads. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>settings-and-completion</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <mkdir dir="${project.build.directory}/archive/conf"/>
                <mkdir dir="${project.build.directory}/archive/completion"/>
                <java classname="dev.lockstep.cli.Main" classpathref="maven.runtime.classpath" fork="true"
                      failonerror="true" logError="true" output="${project.build.directory}/archive/conf/lockstep.properties">
                  <jvmarg line="${program.arguments}"/>
                  <arg value="settings"/>
                </java>
                <java classname="dev.lockstep.cli.Main" classpathref="maven.runtime.classpath" fork="true"
                      failonerror="true" logError="true" output="${project.build.directory}/archive/completion/lockstep">
                  <jvmarg line="${program.arguments}"/>
                  <arg value="generate-completion"/>
                </java>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>manual-and-artifacts</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <ant antfile="${project.basedir}/src/main/assembly/manual-and-artifacts.xml">
                  <property name="source" location="${project.basedir}/.."/>
                  <property name="archive" location="${project.build.directory}/archive"/>
                  <property name="version" value="${project.version}"/>
                </ant>
              </target>
            </configuration>
          </execution>
          <!--
            SQLite keeps its native libraries for Linux and macOS on x86-64 and ARM64, and for Windows on x86-64. Each of
            RocksDB's takes 6 MB and serves only the upgrade from 0.1.0, so it keeps the two for Linux with glibc.
            The slim jars hold files only, because Ant would give their directories the time of the build.
          -->
          <execution>
            <id>libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/archive/lib"/>
                <copy todir="${project.build.directory}/archive/lib" flatten="true">
                  <restrict>
                    <path refid="maven.runtime.classpath"/>
                    <name name="**/*.jar"/>
                    <not>
                      <or>
                        <name name="**/bcprov-*"/>
                        <name name="**/rocksdbjni-*"/>
                        <name name="**/sqlite-jdbc-*"/>
                      </or>
                    </not>
                  </restrict>
                </copy>
                <!-- Bouncy Castle only encodes certificates, so its ciphers stay out. -->
                <zip destfile="${project.build.directory}/archive/lib/bcprov-jdk18on-${bouncycastle.version}.jar"
                     encoding="UTF-8" filesonly="true">
                  <zipfileset src="${org.bouncycastle:bcprov-jdk18on:jar}">
                    <include name="META-INF/LICENSE.md"/>
                    <include name="org/bouncycastle/asn1/**"/>
                    <include name="org/bouncycastle/crypto/*"/>
                    <include name="org/bouncycastle/internal/**"/>
                    <include name="org/bouncycastle/jcajce/**"/>
                    <include name="org/bouncycastle/util/**"/>
                    <exclude name="org/bouncycastle/jcajce/provider/**"/>
                  </zipfileset>
                </zip>
                <!-- Only the converter of old logs has it on its class path. -->
                <delete dir="${project.build.directory}/archive/upgrade"/>
                <mkdir dir="${project.build.directory}/archive/upgrade"/>
                <zip destfile="${project.build.directory}/archive/upgrade/rocksdbjni-${rocksdb.version}.jar"
                     encoding="UTF-8" filesonly="true">
                  <zipfileset src="${org.rocksdb:rocksdbjni:jar}">
                    <include name="META-INF/**"/>
                    <include name="org/**"/>
                    <include name="librocksdbjni-linux64.so"/>
                    <include name="librocksdbjni-linux-aarch64.so"/>
                  </zipfileset>
                </zip>
                <zip destfile="${project.build.directory}/archive/lib/sqlite-jdbc-${sqlite-jdbc.version}.jar"
                     encoding="UTF-8" filesonly="true">
                  <zipfileset src="${org.xerial:sqlite-jdbc:jar}">
                    <exclude name="org/sqlite/native/FreeBSD/**"/>
                    <exclude name="org/sqlite/native/*/arm*/**"/>
                    <exclude name="org/sqlite/native/*/ppc64/**"/>
                    <exclude name="org/sqlite/native/*/riscv64/**"/>
                    <exclude name="org/sqlite/native/*/x86/**"/>
                    <exclude name="org/sqlite/native/Windows/aarch64/**"/>
                  </zipfileset>
                </zip>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="archive" location="${project.build.directory}/archive"/>
                <copy file="${project.build.directory}/${project.build.finalName}.jar" todir="${archive}/lib" overwrite="true"/>
                <copy todir="${archive}" overwrite="true">
                  <fileset dir="${project.basedir}/.." includes="LICENSE NOTICE"/>
                </copy>
                <sync todir="${archive}/bin" overwrite="true">
                  <fileset dir="src/main/sh"/>
                </sync>
                <sync todir="${archive}/deploy" overwrite="true">
                  <fileset dir="src/main/deploy"/>
                </sync>
                <sync todir="${archive}/licenses" overwrite="true">
                  <fileset dir="src/main/licenses"/>
                </sync>
                <delete>
                  <fileset dir="${project.build.directory}" includes="lockstep-*.tar.gz"/>
                </delete>
                <java sourcefile="${project.basedir}/src/main/assembly/Pack.java" classpathref="maven.plugin.classpath"
                      fork="true" failonerror="true">
                  <jvmarg value="-XX:TieredStopAtLevel=1"/>
                  <arg value="${archive}"/>
                  <arg value="lockstep-${project.version}"/>
                  <arg value="${project.build.outputTimestamp}"/>
                  <arg value="${project.build.directory}/lockstep-${project.version}.tar.gz"/>
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>slow</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <!-- Child JVMs start from an archive of the classes that this program loads. -->
                <lockstep.testkit.rehearsal>dev.lockstep.cli.ProgramRehearsal</lockstep.testkit.rehearsal>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
