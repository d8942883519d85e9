<?xml version="1.0" encoding="UTF-8"?>
<!-- An Ant script that collects what a reader of the archive needs besides the program. -->
<project default="all">
  <target name="all" depends="manual,driver,repository"/>

  <target name="manual">
    <delete dir="${archive}/docs"/>
    <copy todir="${archive}" overwrite="true">
      <fileset dir="${source}" includes="docs/** CHANGELOG.md"/>
    </copy>
    <copy file="src/main/assembly/README.md" todir="${archive}" overwrite="true" encoding="UTF-8">
      <filterset>
        <filter token="VERSION" value="${version}"/>
      </filterset>
    </copy>
    <unlink-source-code pages="CHANGELOG.md" root=""/>
    <unlink-source-code pages="docs/*.md" root="\.\./"/>
    <unlink-source-code pages="docs/*/*.md" root="\.\./\.\./"/>
  </target>

  <!-- Turns links to files that the archive lacks into text. "root" matches the path from the pages to the top. -->
  <macrodef name="unlink-source-code">
    <attribute name="pages"/>
    <attribute name="root"/>
    <sequential>
      <replaceregexp flags="g" encoding="UTF-8"
                     match="\[([^\[\]]+)\]\(@{root}(?!docs/|CHANGELOG\.md|https?:)([^)#]+)[^)]*\)"
                     replace="\1 (`\2` in the source code)">
        <fileset dir="${archive}" includes="@{pages}"/>
      </replaceregexp>
    </sequential>
  </macrodef>

  <target name="driver">
    <delete dir="${archive}/driver"/>
    <copy file="${dev.lockstep:lockstep-jdbc:jar}" tofile="${archive}/driver/lockstep-jdbc-${version}.jar"/>
  </target>

  <!-- A Maven repository with the BOM, its artifacts and their parent. -->
  <target name="repository">
    <delete dir="${archive}/repository"/>
    <publish name="bom" type="pom" file="${source}/bom/pom.xml"/>
    <publish name="parent" type="pom" file="${source}/pom.xml"/>
    <!-- The driver's build generates the POM that is published. -->
    <publish name="jdbc" type="pom" file="${dev.lockstep:lockstep-jdbc:pom}"/>
    <publish name="jdbc" type="jar" file="${dev.lockstep:lockstep-jdbc:jar}"/>
    <module name="protocol" dir="wire-protocol"/>
    <module name="sql" dir="sql-layer"/>
    <module name="calcite" dir="calcite"/>
    <module name="server" dir="raft-server"/>
    <module name="web" dir="web"/>
    <module name="embedded" dir="embedded"/>
    <module name="replica" dir="replica"/>
    <module name="test" dir="testkit"/>
    <module name="flyway" dir="migrations/flyway"/>
    <module name="kafka" dir="integrations/kafka"/>
    <module name="metrics" dir="integrations/metrics"/>
    <module name="spring-boot-starter" dir="integrations/spring-boot"/>
    <checksum algorithm="SHA-1" fileext=".sha1">
      <fileset dir="${archive}/repository"/>
    </checksum>
  </target>

  <macrodef name="module">
    <attribute name="name"/>
    <attribute name="dir"/>
    <sequential>
      <publish name="@{name}" type="pom" file="${source}/@{dir}/pom.xml"/>
      <publish name="@{name}" type="jar" file="${dev.lockstep:lockstep-@{name}:jar}"/>
    </sequential>
  </macrodef>

  <macrodef name="publish">
    <attribute name="name"/>
    <attribute name="type"/>
    <attribute name="file"/>
    <sequential>
      <copy file="@{file}"
            tofile="${archive}/repository/dev/lockstep/lockstep-@{name}/${version}/lockstep-@{name}-${version}.@{type}"/>
    </sequential>
  </macrodef>
</project>
