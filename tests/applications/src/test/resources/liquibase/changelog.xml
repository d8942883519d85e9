<?xml version="1.0" encoding="UTF-8"?>
<databaseChangeLog
    xmlns="http://www.liquibase.org/xml/ns/dbchangelog"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://www.liquibase.org/xml/ns/dbchangelog
        http://www.liquibase.org/xml/ns/dbchangelog/dbchangelog-4.33.xsd">
  <changeSet id="tables" author="ann" dbms="postgresql">
    <createTable tableName="customer">
      <column name="id" type="integer" autoIncrement="true">
        <constraints primaryKey="true" nullable="false"/>
      </column>
      <column name="name" type="varchar(80)">
        <constraints nullable="false"/>
      </column>
      <column name="since" type="timestamp" defaultValueComputed="CURRENT_TIMESTAMP"/>
    </createTable>
    <createTable tableName="invoice">
      <column name="id" type="integer" autoIncrement="true">
        <constraints primaryKey="true" nullable="false"/>
      </column>
      <column name="customer_id" type="integer">
        <constraints nullable="false" foreignKeyName="invoice_customer" references="customer(id)"/>
      </column>
    </createTable>
  </changeSet>
  <changeSet id="city" author="ann">
    <preConditions onFail="HALT">
      <tableExists tableName="customer"/>
      <not><columnExists tableName="customer" columnName="city"/></not>
    </preConditions>
    <addColumn tableName="customer">
      <column name="city" type="varchar(40)"/>
    </addColumn>
    <createIndex tableName="customer" indexName="customer_city">
      <column name="city"/>
    </createIndex>
  </changeSet>
  <changeSet id="rows" author="ann">
    <insert tableName="customer">
      <column name="name" value="Bob"/>
    </insert>
    <rollback>DELETE FROM customer WHERE name = 'Bob'</rollback>
  </changeSet>
</databaseChangeLog>
