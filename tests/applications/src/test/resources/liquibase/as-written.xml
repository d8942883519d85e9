<?xml version="1.0" encoding="UTF-8"?>
<databaseChangeLog xmlns="http://www.liquibase.org/xml/ns/dbchangelog"
                   xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
                   xsi:schemaLocation="http://www.liquibase.org/xml/ns/dbchangelog http://www.liquibase.org/xml/ns/dbchangelog/dbchangelog-latest.xsd">
  <changeSet id="1" author="ann">
    <createSequence sequenceName="sequence_generator" startValue="1050" incrementBy="50"/>
    <createTable tableName="region">
      <column name="id" type="bigint">
        <constraints primaryKey="true" nullable="false"/>
      </column>
    </createTable>
    <createTable tableName="job">
      <column name="id" type="bigint">
        <constraints primaryKey="true" nullable="false"/>
      </column>
      <column name="region_id" type="bigint"/>
      <column name="began" type="timestamp"/>
      <column name="ended" type="datetime"/>
    </createTable>
    <addForeignKeyConstraint baseTableName="job" baseColumnNames="region_id"
                             constraintName="fk_job_region"
                             referencedTableName="region" referencedColumnNames="id"/>
  </changeSet>
  <changeSet id="2" author="ann">
    <createTable tableName="worker">
      <column name="job_id" type="bigint"/>
      <column name="name" type="varchar(50)"/>
      <column name="badge" type="varchar(9)" defaultValue="none"/>
      <column name="state" type="varchar(9)"/>
    </createTable>
    <addPrimaryKey tableName="worker" columnNames="job_id, name" constraintName="pk_worker"/>
    <addUniqueConstraint tableName="worker" columnNames="badge" constraintName="ux_badge"/>
    <addNotNullConstraint tableName="worker" columnName="badge" columnDataType="varchar(9)"/>
    <dropDefaultValue tableName="worker" columnName="badge" columnDataType="varchar(9)"/>
    <addDefaultValue tableName="worker" columnName="state" defaultValue="idle"/>
  </changeSet>
  <changeSet id="numbers" author="ann">
    <createSequence sequenceName="ticket_seq" startValue="7"/>
    <createTable tableName="ticket">
      <column name="id" type="bigint" defaultValueSequenceNext="ticket_seq"/>
      <column name="note" type="varchar(9)"/>
    </createTable>
    <insert tableName="ticket">
      <column name="id" valueSequenceNext="ticket_seq"/>
    </insert>
    <insert tableName="ticket">
      <column name="note" value="default"/>
    </insert>
  </changeSet>
  <changeSet id="second thoughts" author="ann">
    <createTable tableName="shift">
      <column name="id" type="bigint"><constraints primaryKey="true"/></column>
      <column name="hours" type="varchar(9)">
        <constraints unique="true" uniqueConstraintName="ux_hours"/>
      </column>
      <column name="job_id" type="bigint">
        <constraints foreignKeyName="fk_shift_job" references="job(id)"/>
      </column>
    </createTable>
    <sql>INSERT INTO shift VALUES (1, '08', NULL)</sql>
    <modifyDataType tableName="shift" columnName="hours" newDataType="int"/>
    <dropUniqueConstraint tableName="shift" constraintName="ux_hours"/>
    <dropForeignKeyConstraint baseTableName="shift" constraintName="fk_shift_job"/>
    <dropPrimaryKey tableName="shift"/>
  </changeSet>
</databaseChangeLog>
