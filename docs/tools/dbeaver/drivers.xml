<?xml version="1.0" encoding="UTF-8"?>
<!-- Lockstep's driver for DBeaver; docs/start/DBEAVER.md says where this file goes. -->
<!-- Saved connections refer to the ids of provider and driver, so these must stay. -->
<drivers>
  <provider id="postgresql">
    <driver id="lockstep-postgresql" name="Lockstep" description="Lockstep, a replicated SQL store" categories="sql"
            class="dev.lockstep.jdbc.Driver" url="jdbc:lockstep://{host}[:{port}]/{database}" port="7400"
            defaultDatabase="shop" custom="true" embedded="false">
      <library type="jar" path="${drivers_home}/lockstep/lockstep-jdbc-0.5.0.jar" custom="true"/>
    </driver>
  </provider>
  <!-- For connections that were saved with this provider. Its table editor cannot change columns. -->
  <provider id="generic">
    <driver id="lockstep-standard" name="Lockstep (generic)" description="Lockstep, a replicated SQL store" categories="sql"
            class="dev.lockstep.jdbc.Driver" url="jdbc:lockstep://{host}[:{port}]/{database}" port="7400"
            custom="true" embedded="false">
      <library type="jar" path="${drivers_home}/lockstep/lockstep-jdbc-0.5.0.jar" custom="true"/>
      <!-- Otherwise DBeaver cannot write UUIDs, JSON, intervals and enums, and takes a typed array
           for a single element. -->
      <property name="otherTypes" value="text"/>
      <!-- This model knows dollar quotes, and reads triggers, sequences and sources from the catalog. -->
      <parameter name="meta-model" value="postgresql"/>
      <!-- A connection sees one database. The others would appear without their tables. -->
      <parameter name="omit-catalog" value="true"/>
      <!-- Without an active schema, the SQL editor finds no tables, and its results are read-only. -->
      <parameter name="active-entity-type" value="schema"/>
      <parameter name="query-get-active-db" value="SELECT current_schema()"/>
      <parameter name="query-set-active-db" value="SET search_path TO &quot;?&quot;"/>
      <parameter name="supports-references" value="true"/>
      <parameter name="supports-indexes" value="true"/>
      <parameter name="supports-stored-code" value="true"/>
      <parameter name="supports-truncate" value="true"/>
    </driver>
  </provider>
  <!-- For databases of SQLite's kind. -->
  <provider id="sqlite">
    <driver id="lockstep" name="Lockstep (SQLite mode)" description="Lockstep, a replicated SQL store" categories="sql"
            class="dev.lockstep.jdbc.Driver" url="jdbc:lockstep://{host}[:{port}]/{database}" port="7400"
            custom="true" embedded="false">
      <library type="jar" path="${drivers_home}/lockstep/lockstep-jdbc-0.5.0.jar" custom="true"/>
      <!-- DBeaver would write a date or time that is an object back as a timestamp. -->
      <property name="dateTimeObjects" value="text"/>
      <!-- It edits booleans as numbers, and would make NULL of the word "false". -->
      <property name="booleanObjects" value="number"/>
      <!-- It would cut a number to 32 bits if the cell has held an Integer. -->
      <property name="integerObjects" value="long"/>
      <!-- It takes a column's length and precision from the name of its type. -->
      <property name="typeNames" value="full"/>
      <!-- SQLite's model: tables' text, triggers, sequences, editing by rowid. -->
      <parameter name="meta-model" value="sqlite"/>
      <parameter name="omit-catalog" value="true"/>
      <parameter name="omit-single-schema" value="true"/>
      <parameter name="supports-references" value="true"/>
      <parameter name="supports-indexes" value="true"/>
      <parameter name="supports-struct-cache" value="false"/>
      <parameter name="supports-stored-code" value="false"/>
      <parameter name="supports-truncate" value="false"/>
    </driver>
  </provider>
</drivers>
