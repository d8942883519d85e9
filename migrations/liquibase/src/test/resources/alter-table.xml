<?xml version="1.0" encoding="UTF-8"?>
<databaseChangeLog
    xmlns="http://www.liquibase.org/xml/ns/dbchangelog"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://www.liquibase.org/xml/ns/dbchangelog
        http://www.liquibase.org/xml/ns/dbchangelog/dbchangelog-4.33.xsd">
  <changeSet id="tables" author="ann">
    <createTable tableName="customer">
      <column name="id" type="integer" autoIncrement="true">
        <constraints primaryKey="true" nullable="false"/>
      </column>
      <column name="name" type="varchar(80)"/>
      <column name="first" type="varchar(80)"/>
      <column name="second" type="varchar(80)"/>
      <column name="third" type="varchar(80)"/>
    </createTable>
    <createTable tableName="invoice">
      <column name="id" type="integer" autoIncrement="true">
        <constraints primaryKey="true" nullable="false"/>
      </column>
      <column name="customer_id" type="integer">
        <constraints foreignKeyName="invoice_customer" references="customer(id)"/>
      </column>
    </createTable>
    <sql splitStatements="false">
      CREATE TRIGGER customer_named AFTER UPDATE OF name ON customer BEGIN SELECT 1; END
    </sql>
  </changeSet>
  <changeSet id="rows" author="ann">
    <insert tableName="customer">
      <column name="name" value="Ann"/>
    </insert>
    <insert tableName="invoice">
      <column name="customer_id" valueNumeric="1"/>
    </insert>
  </changeSet>
  <changeSet id="add" author="ann">
    <addColumn tableName="customer">
      <column name="mail" type="varchar(80)">
        <constraints unique="true"/>
      </column>
      <column name="state" type="varchar(10)" defaultValue="new">
        <constraints nullable="false"/>
      </column>
    </addColumn>
    <addColumn tableName="invoice">
      <column name="payer_id" type="integer">
        <constraints foreignKeyName="invoice_payer" references="customer(id)"/>
      </column>
    </addColumn>
  </changeSet>
  <changeSet id="sequence" author="ann">
    <createSequence sequenceName="order_seq" startValue="1050" incrementBy="50"/>
    <createSequence sequenceName="countdown" incrementBy="-2"/>
    <createSequence sequenceName="old_seq"/>
    <dropSequence sequenceName="old_seq"/>
    <createSequence sequenceName="altered" startValue="5"/>
    <alterSequence sequenceName="altered" incrementBy="7"/>
    <createTable tableName="counted">
      <column name="id" type="bigint" autoIncrement="true" startWith="100">
        <constraints primaryKey="true"/>
      </column>
    </createTable>
  </changeSet>
  <changeSet id="drop" author="ann">
    <dropColumn tableName="customer" columnName="first"/>
    <dropColumn tableName="customer">
      <column name="second"/>
      <column name="third"/>
    </dropColumn>
  </changeSet>
</databaseChangeLog>
