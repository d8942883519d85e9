package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Replays the calls that DBeaver 24.2 makes with its generic provider and that provider's model of
 * PostgreSQL. The queries are those of its classes PostgreMetaModel and PostgreGenericTypeCache.
 * The cluster has a second database, since DBeaver looks for keys differently then.
 */
final class DBeaverIT {
  @RegisterExtension
  static final LockstepExtension LOCKSTEP =
      LockstepExtension.oneNode().withDatabase("second").keepingData();

  private static final String SCHEMA =
      """
      CREATE TYPE mood AS ENUM ('sad', 'ok', 'happy');
      CREATE TABLE customer (id serial PRIMARY KEY, name varchar(40) NOT NULL UNIQUE,
        active boolean, born date, wake time, seen timestamptz, photo bytea, scores int[],
        doc jsonb, feel mood, uid uuid, span interval);
      COMMENT ON TABLE customer IS 'People who buy';
      CREATE TABLE purchase (id bigint PRIMARY KEY, customer_id int REFERENCES customer, note text);
      CREATE SEQUENCE ticket START 5 INCREMENT 2;
      CREATE VIEW buyer AS SELECT customer_id FROM purchase;
      CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NEW; END $$;
      CREATE TRIGGER customer_touch BEFORE UPDATE ON customer FOR EACH ROW EXECUTE FUNCTION touch();
      CREATE PROCEDURE forget(who int) LANGUAGE sql AS $$ DELETE FROM customer WHERE id = who $$;
      INSERT INTO customer (name) VALUES ('Ann');
      INSERT INTO purchase VALUES (1, 1, 'first');
      """;

  private static DBeaverDriver definition;
  private static Connection connection;
  private static DatabaseMetaData meta;

  @BeforeAll
  static void connect() throws Exception {
    definition = DBeaverDriver.read("generic");
    connection = definition.connect(LOCKSTEP.jdbcUrl(), new Properties());
    meta = connection.getMetaData();
    execute(SCHEMA);
  }

  @AfterAll
  static void disconnect() throws SQLException {
    connection.close();
  }

  @Test
  void theNavigatorShowsTheUsersObjectsAndNoStorage() throws Exception {
    assertThat(read(meta.getSchemas(null, "%"), "TABLE_SCHEM")).contains("public");
    assertThat(
            read(meta.getTables(null, "public", "%", null), "TABLE_TYPE", "TABLE_NAME", "REMARKS"))
        .containsExactly(
            "INDEX customer_name_key null",
            "INDEX customer_pkey null",
            "INDEX purchase_pkey null",
            "SEQUENCE customer_id_seq null",
            "SEQUENCE ticket null",
            "TABLE customer People who buy",
            "TABLE purchase null",
            "VIEW buyer null");
    assertThat(read(meta.getFunctions(null, "public", "%"), "FUNCTION_NAME"))
        .containsExactly("touch");
    assertThat(read(meta.getProcedures(null, "public", "%"), "PROCEDURE_NAME"))
        .containsExactly("forget");
    assertThat(
            read(
                meta.getProcedureColumns(null, "public", "forget", "%"),
                "COLUMN_NAME",
                "TYPE_NAME"))
        .containsExactly("who int4");
  }

  @Test
  void eachSqlEditorSelectsTheActiveSchema() throws Exception {
    execute(definition.parameters().get("query-set-active-db").replace("?", "public"));
    assertThat(query(definition.parameters().get("query-get-active-db"))).containsExactly("public");
  }

  @Test
  void keysLeadToTablesAndKeysThatAreListed() throws Exception {
    String[] columns = {
      "FK_NAME", "FKTABLE_SCHEM", "FKTABLE_NAME", "PKTABLE_SCHEM", "PKTABLE_NAME", "PK_NAME"
    };
    String key = "purchase_customer_id_fkey public purchase public customer customer_pkey";
    assertThat(read(meta.getImportedKeys(null, "public", "purchase"), columns))
        .containsExactly(key);
    assertThat(read(meta.getExportedKeys(null, "public", "customer"), columns))
        .containsExactly(key);
    assertThat(read(meta.getPrimaryKeys(null, "public", "customer"), "PK_NAME", "COLUMN_NAME"))
        .containsExactly("customer_pkey id");
    assertThat(read(meta.getIndexInfo(null, "public", "customer", false, true), "INDEX_NAME"))
        .containsExactlyInAnyOrder("customer_name_key", "customer_pkey");
  }

  @Test
  void triggersSequencesAndSourcesComeFromTheCatalog() throws Exception {
    assertThat(
            query(
                "SELECT trigger_name, event_object_table as OWNER, event_manipulation,action_order,"
                    + "action_condition,action_statement,action_orientation,action_timing\n"
                    + "FROM INFORMATION_SCHEMA.TRIGGERS\nWHERE trigger_schema=?",
                "public"))
        .containsExactly(
            "customer_touch customer UPDATE 1 null EXECUTE FUNCTION touch() ROW BEFORE");
    assertThat(
            query(
                "SELECT sequence_name FROM information_schema.sequences WHERE sequence_schema=?",
                "public"))
        .containsExactlyInAnyOrder("customer_id_seq", "ticket");
    assertThat(
            query(
                "SELECT last_value, min_value, max_value, increment_by from pg_catalog.pg_sequences"
                    + " where schemaname=? and sequencename=?",
                "public",
                "ticket"))
        .containsExactly("null 1 " + Long.MAX_VALUE + " 2");
    assertThat(
            query(
                "SELECT definition FROM PG_CATALOG.PG_VIEWS WHERE SchemaName=? and ViewName=?",
                "public",
                "buyer"))
        .singleElement()
        .asString()
        .contains("SELECT customer_id FROM purchase");
    assertThat(
            query(
                "SELECT pg_get_functiondef(p.oid) FROM pg_catalog.pg_proc P,"
                    + " pg_catalog.pg_namespace NS\n"
                    + "WHERE ns.oid=p.pronamespace AND ns.nspname=? AND p.proname=?",
                "public",
                "forget"))
        .singleElement()
        .asString()
        .startsWith("CREATE OR REPLACE PROCEDURE public.forget(who int)")
        .endsWith("$$ DELETE FROM customer WHERE id = who $$");
  }

  /** DBeaver derives the JDBC type from the category and the length. */
  @Test
  void theListOfTypesHasTheRealOnes() throws Exception {
    assertThat(listedTypes("typname", "typcategory", "typlen"))
        .contains("bool B 1", "int4 N 4", "int8 N 8", "float8 N 8", "numeric N -1", "text S -1")
        .contains("timestamptz D 8", "bytea U -1", "jsonb U -1", "uuid U 16", "mood E 4")
        .noneMatch(type -> type.startsWith("customer") || type.startsWith("lockstep"));
  }

  private static List<String> listedTypes(String... columns) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return read(
          statement.executeQuery(
              """
              SELECT t.oid as typid,tn.nspname typnsname,t.*
              FROM pg_catalog.pg_type t , pg_catalog.pg_namespace tn
              WHERE tn.oid=t.typnamespace
              AND t.typtype<>'c' AND t.typcategory not in ('A','P')
              ORDER by t.oid\
              """),
          columns);
    }
  }

  /**
   * DBeaver cannot write a column of the type OTHER, and prefers its list to what a column says.
   */
  @Test
  void arraysAndTypesThatJdbcLacksAreTextsWhoseNamesAreNotListed() throws Exception {
    List<String> expected =
        List.of("int4[] 12", "\"jsonb\" 12", "\"mood\" 12", "\"uuid\" 12", "\"interval\" 12");
    assertThat(read(meta.getColumns(null, "public", "customer", "%"), "TYPE_NAME", "DATA_TYPE"))
        .startsWith("serial 4", "varchar 12", "bool -7", "date 91", "time 92", "timestamptz 93")
        .endsWith(expected.toArray(String[]::new));
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery("SELECT scores, doc, feel, uid, span FROM customer")) {
      ResultSetMetaData columns = rows.getMetaData();
      for (int i = 1; i <= expected.size(); i++) {
        assertThat(columns.getColumnTypeName(i) + " " + columns.getColumnType(i))
            .isEqualTo(expected.get(i - 1));
      }
    }
    assertThat(listedTypes("typname"))
        .noneMatch(name -> name.startsWith("\"") || name.endsWith("]"));
  }

  @Test
  void cellsOfEveryKindAreEditedInTheGrid() throws Exception {
    Timestamp seen = Timestamp.valueOf("2024-07-01 09:00:00.123");
    String uid = "b0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11";
    try (PreparedStatement update =
        connection.prepareStatement(
            "UPDATE public.customer\n\tSET active=?,born=?,wake=?,seen=?,photo=?,scores=?,doc=?,"
                + "feel=?,uid=?,span=?\n\tWHERE id=?")) {
      update.setBoolean(1, false);
      update.setDate(2, Date.valueOf("1991-03-01"));
      update.setTime(3, Time.valueOf("08:15:00"));
      update.setTimestamp(4, seen);
      update.setBytes(5, new byte[] {0, -1});
      update.setString(6, "{1, 7}");
      update.setString(7, "{\"b\":[2]}");
      update.setString(8, "happy");
      update.setString(9, uid);
      update.setString(10, "2 days");
      update.setInt(11, 1);
      assertThat(update.executeUpdate()).isOne();
    }
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT * FROM public.customer LIMIT 200")) {
      assertThat(row.next()).isTrue();
      assertThat(row.getObject("active")).isEqualTo(false);
      assertThat(row.getDate("born")).hasToString("1991-03-01");
      assertThat(row.getTime("wake")).hasToString("08:15:00");
      assertThat(row.getObject("seen")).isEqualTo(seen);
      assertThat(row.getBytes("photo")).containsExactly(0, -1);
      assertThat(row.getObject("scores")).hasToString("{1,7}");
      assertThat(row.getObject("doc")).hasToString("{\"b\": [2]}");
      assertThat(row.getObject("feel")).hasToString("happy");
      assertThat(row.getObject("uid")).hasToString(uid);
      assertThat(row.getString("span")).isEqualTo("2 days");
    }
  }

  /** The dialog for a new column proposes a length of 100, whatever the type. */
  @Test
  void theTableEditorAddsAndDropsColumns() throws Exception {
    execute("ALTER TABLE public.purchase ADD memo text(100)");
    execute("ALTER TABLE public.purchase ADD fee numeric(8,2) DEFAULT 0 NOT NULL");
    execute("ALTER TABLE public.purchase ADD raw bytea(100)");
    execute("ALTER TABLE public.purchase DROP COLUMN note");
    assertThat(read(meta.getColumns(null, "public", "purchase", "%"), "COLUMN_NAME", "TYPE_NAME"))
        .containsExactly("id int8", "customer_id int4", "memo text", "fee numeric", "raw bytea");
    execute("UPDATE purchase SET raw = '\\x00ff'");
    assertThat(query("SELECT id, fee, length(raw) FROM purchase")).containsExactly("1 0.00 2");
  }

  /** SQLite's model ends a statement at the first semicolon, even within dollar quotes. */
  @Test
  void theErrorForHalfADefinitionSaysWhatToDo() {
    assertThatThrownBy(() ->
            execute("CREATE PROCEDURE half() LANGUAGE plpgsql AS $$ BEGIN DELETE FROM purchase"))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("42601"))
        .hasMessageContaining("select the whole definition and run it as one statement");
  }

  private static void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Returns each row as its values, separated by blanks. */
  private static List<String> query(String sql, String... parameters) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setString(i + 1, parameters[i]);
      }
      ResultSet rows = statement.executeQuery();
      String[] labels = new String[rows.getMetaData().getColumnCount()];
      for (int i = 0; i < labels.length; i++) {
        labels[i] = rows.getMetaData().getColumnLabel(i + 1);
      }
      return read(rows, labels);
    }
  }

  private static List<String> read(ResultSet result, String... columns) throws SQLException {
    try (result) {
      List<String> rows = new ArrayList<>();
      while (result.next()) {
        List<String> values = new ArrayList<>();
        for (String column : columns) {
          values.add(result.getString(column));
        }
        rows.add(String.join(" ", values));
      }
      return rows;
    }
  }
}
