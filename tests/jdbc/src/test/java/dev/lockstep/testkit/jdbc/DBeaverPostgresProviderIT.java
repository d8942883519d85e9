package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Asks what DBeaver's provider for PostgreSQL asks, in the same manner: it selects all columns of a
 * catalog, reads OIDs with {@code getLong}, and binds them with {@code setLong} to find an object's
 * parts. It joins descriptions by the OID alone.
 */
final class DBeaverPostgresProviderIT {
  @RegisterExtension
  static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode().keepingData();

  private static final String SCHEMA =
      """
      CREATE TYPE mood AS ENUM ('sad', 'happy');
      CREATE TABLE customer (id serial PRIMARY KEY, name varchar(40) NOT NULL UNIQUE, feel mood);
      COMMENT ON TABLE customer IS 'People who buy';
      COMMENT ON COLUMN customer.name IS 'In full';
      CREATE VIEW named AS SELECT name FROM customer;
      CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NEW; END $$;
      CREATE TRIGGER touched BEFORE UPDATE ON customer FOR EACH ROW EXECUTE FUNCTION touch();
      CREATE TABLE invoice (id int PRIMARY KEY, note text);
      CREATE SCHEMA billing;
      CREATE TABLE billing.invoice (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        customer_id int REFERENCES customer ON DELETE CASCADE,
        total numeric(8,2) DEFAULT 0 CHECK (total >= 0), tags text[], note text);
      CREATE INDEX by_note ON billing.invoice (customer_id, lower(note)) WHERE total > 0;
      CREATE SEQUENCE billing.ticket START 5 INCREMENT 2;
      CREATE FUNCTION billing.gross(net numeric, rate int DEFAULT 20) RETURNS numeric
        LANGUAGE sql AS $$ SELECT net * (100 + rate) / 100 $$;
      INSERT INTO customer (name) VALUES ('Ann');
      INSERT INTO billing.invoice (customer_id) VALUES (1);
      """;

  private static final String RELATIONS =
      """
      SELECT r.oid, r.*, d.description, pg_catalog.pg_get_expr(r.relpartbound, r.oid) AS bound,
        pg_catalog.pg_get_partkeydef(r.oid) AS partitioning,
        pg_catalog.pg_total_relation_size(r.oid) AS total, pg_catalog.pg_relation_size(r.oid) AS own
      FROM pg_catalog.pg_class r LEFT JOIN pg_catalog.pg_description d
        ON d.objoid = r.oid AND d.objsubid = 0 AND d.classoid = 'pg_class'::regclass
      WHERE r.relnamespace = ? AND r.relkind NOT IN ('i', 'I', 'c') ORDER BY r.relname\
      """;

  private static final String COLUMNS =
      """
      SELECT a.*, pg_catalog.pg_get_expr(v.adbin, v.adrelid, true) AS initial, d.description,
        owned.objid > 0 AS has_sequence
      FROM pg_catalog.pg_attribute a
        LEFT JOIN pg_catalog.pg_attrdef v ON v.adrelid = a.attrelid AND v.adnum = a.attnum
        LEFT JOIN pg_catalog.pg_description d ON d.objoid = a.attrelid AND d.objsubid = a.attnum
        LEFT JOIN pg_depend owned ON owned.refobjid = a.attrelid AND owned.refobjsubid = a.attnum
          AND owned.deptype = 'i' AND owned.classid = owned.refclassid
      WHERE a.attrelid = ? AND a.attnum > 0 AND NOT a.attisdropped ORDER BY a.attnum\
      """;

  private static Connection connection;
  private static long publicSchema;
  private static long billing;
  private static long customer;
  private static long invoice;

  @BeforeAll
  static void connect() throws Exception {
    connection = DBeaverDriver.read("postgresql").connect(LOCKSTEP.jdbcUrl(), new Properties());
    execute(SCHEMA);
    publicSchema = oid("SELECT oid FROM pg_catalog.pg_namespace WHERE nspname = 'public'");
    billing = oid("SELECT oid FROM pg_catalog.pg_namespace WHERE nspname = 'billing'");
    customer = relation(publicSchema, "customer");
    invoice = relation(billing, "invoice");
  }

  @AfterAll
  static void disconnect() throws SQLException {
    connection.close();
  }

  @Test
  void connectingFindsTheDatabaseItsSchemasAndItsSettings() throws SQLException {
    assertThat(rows("SELECT version()", "version").get(0)).startsWith("PostgreSQL 15.");
    assertThat(rows("SELECT current_schema(), session_user", "current_schema"))
        .containsExactly("public");
    assertThat(
            rows(
                "SELECT d.oid, d.* FROM pg_catalog.pg_database d WHERE datname = ?",
                "datallowconn datistemplate encoding",
                connection.getCatalog()))
        .containsExactly("t|f|6");
    assertThat(rows("SELECT n.oid, n.* FROM pg_catalog.pg_namespace n", "nspname"))
        .contains("billing", "pg_catalog", "public");
    assertThat(rows("SELECT * FROM pg_catalog.pg_settings", "name setting"))
        .contains("standard_conforming_strings|on");
  }

  /** DBeaver reads its first frame, and would otherwise report only an internal error. */
  @Test
  void theCauseOfARefusedConnectionHasAStackTrace() {
    Properties entered = new Properties();
    entered.setProperty("options", "-c nonsense=1");

    assertThatThrownBy(() -> DBeaverDriver.read("postgresql").connect(LOCKSTEP.jdbcUrl(), entered))
        .hasFieldOrPropertyWithValue("SQLState", "0AL01")
        .rootCause()
        .satisfies(cause -> assertThat(cause.getStackTrace()).isNotEmpty());
  }

  @Test
  void typesHaveTheNumbersAndCategoriesOfPostgresql() throws SQLException {
    String types =
        """
        SELECT t.oid, t.*, format_type(nullif(t.typbasetype, 0), t.typtypmod) AS base
        FROM pg_catalog.pg_type t LEFT JOIN pg_catalog.pg_class r ON r.oid = t.typrelid
        WHERE r.relkind IS NULL OR r.relkind = 'c'\
        """;
    assertThat(rows(types, "oid typname typtype typcategory typelem base"))
        .contains("23|int4|b|N|0|null", "1009|_text|b|A|25|null", "3802|jsonb|b|U|0|null");

    long mood =
        oid("SELECT atttypid FROM pg_attribute WHERE attrelid = ? AND attnum = 3", customer);
    assertThat(rows(types + " ORDER BY 1", "oid typname typtype")).contains(mood + "|mood|e");
    assertThat(
            rows(
                "SELECT * FROM pg_enum WHERE enumtypid = ? ORDER BY enumsortorder",
                "enumlabel",
                mood))
        .containsExactly("sad", "happy");
  }

  /** Any other number is an integer to DBeaver, which then cuts off the fraction that you enter. */
  @Test
  void floatsAreToldByTheirOutputFunction() throws SQLException {
    assertThat(rows("SELECT * FROM pg_type WHERE typcategory = 'N'", "typlen typoutput"))
        .contains("4|float4out", "8|float8out", "4|int4out", "-1|numeric_out");
  }

  @Test
  void eachSchemaListsItsOwnRelations() throws SQLException {
    String shown = "relname relkind description bound partitioning";
    assertThat(rows(RELATIONS, shown, billing))
        .containsExactly(
            "invoice|r|null|null|null",
            "invoice_id_seq|S|null|null|null",
            "ticket|S|null|null|null");
    assertThat(rows(RELATIONS, "relname relkind description", publicSchema))
        .contains("customer|r|People who buy", "invoice|r|null", "named|v|null");
    assertThat(
            rows(
                "SELECT * FROM pg_catalog.pg_sequences WHERE schemaname = ? AND sequencename = ?",
                "start_value increment_by",
                "billing",
                "ticket"))
        .containsExactly("5|2");
  }

  @Test
  void columnsHaveTheirTypesSizesAndDefaults() throws SQLException {
    assertThat(
            rows(
                COLUMNS,
                "attname atttypid atttypmod attnotnull attidentity initial has_sequence",
                invoice))
        .containsExactly(
            "id|20|-1|t|a|null|t",
            "customer_id|23|-1|f||null|null",
            "total|1700|524294|f||0|null",
            "tags|1009|-1|f||null|null",
            "note|25|-1|f||null|null");
    assertThat(rows(COLUMNS, "attname atttypmod initial description", customer))
        .startsWith("id|-1|nextval('customer_id_seq'::regclass)|null", "name|44|null|In full");
  }

  @Test
  void constraintsLeadToTheTablesOfOtherSchemas() throws SQLException {
    String constraints =
        """
        SELECT k.oid, k.*, parent.relnamespace,
          CASE WHEN k.contype = 'c' THEN "substring"(pg_get_constraintdef(k.oid), 7) END AS rule
        FROM pg_catalog.pg_constraint k LEFT JOIN pg_catalog.pg_class parent ON parent.oid = k.confrelid
        WHERE k.conrelid = ? ORDER BY k.conname\
        """;
    assertThat(rows(constraints, "conname contype conkey confkey confrelid relnamespace", invoice))
        .containsExactly(
            "invoice_customer_id_fkey|f|{2}|{1}|" + customer + "|" + publicSchema,
            "invoice_pkey|p|{1}|null|0|null",
            "invoice_total_check|c|{3}|null|0|null");
    assertThat(rows(constraints, "rule", invoice).get(2)).startsWith("(").contains("total >= ");
    assertThat(definition("pg_get_constraintdef", oid(constraints, invoice)))
        .isEqualTo("FOREIGN KEY (customer_id) REFERENCES customer(id) ON DELETE CASCADE");
  }

  @Test
  void indexesHaveTheirKeysAndDefinitions() throws SQLException {
    String indexes =
        """
        SELECT i.*, r.relname, r.relam, r.reltablespace,
          pg_catalog.pg_get_expr(i.indexprs, i.indrelid, true) AS computed,
          pg_catalog.pg_get_expr(i.indpred, i.indrelid) IS NOT NULL AS is_partial,
          pg_catalog.pg_relation_size(i.indexrelid), pg_catalog.pg_stat_get_numscans(i.indexrelid)
        FROM pg_catalog.pg_index i JOIN pg_catalog.pg_class r ON r.oid = i.indexrelid
        WHERE i.indrelid = ? ORDER BY r.relname\
        """;
    assertThat(rows(indexes, "relname indisprimary indkey computed is_partial", invoice))
        .containsExactly("by_note|f|2 0|lower(note)|t", "invoice_pkey|t|1|null|f");
    assertThat(definition("pg_get_indexdef", oid(indexes, invoice)))
        .startsWith(
            "CREATE INDEX by_note ON billing.invoice USING btree (customer_id, lower(note))");
  }

  @Test
  void triggersViewsAndRoutinesHaveTheirSources() throws SQLException {
    String triggers =
        """
        SELECT t.oid, t.*, p.proname FROM pg_catalog.pg_trigger t
          LEFT JOIN pg_catalog.pg_proc p ON p.oid = t.tgfoid
        WHERE t.tgrelid = ? AND NOT t.tgisinternal\
        """;
    assertThat(rows(triggers, "tgname tgtype proname", customer))
        .containsExactly("touched|19|touch");
    assertThat(definition("pg_get_triggerdef", oid(triggers, customer)))
        .startsWith("CREATE TRIGGER touched BEFORE UPDATE ON ");

    String view = "SELECT pg_get_viewdef(" + relation(publicSchema, "named") + ", true) AS source";
    assertThat(rows(view, "source").get(0)).containsSubsequence("SELECT", "name", "FROM customer");

    String routines =
        """
        SELECT p.oid, p.*, pg_catalog.pg_get_expr(p.proargdefaults, 0) AS defaults, l.lanname
        FROM pg_catalog.pg_proc p JOIN pg_catalog.pg_language l ON l.oid = p.prolang
        WHERE p.pronamespace = ?\
        """;
    assertThat(
            rows(routines, "proname proargtypes proargnames prorettype defaults lanname", billing))
        .containsExactly("gross|1700 23|{net,rate}|1700|20|sql");
    assertThat(definition("pg_get_functiondef", oid(routines, billing)))
        .containsSubsequence("FUNCTION billing.gross(", "SELECT net * (100 + rate) / 100");
  }

  @Test
  void theSourceOfARoutineCanBeEditedAndSavedInAnySchema() throws SQLException {
    execute("create function \"Answer\"() returns int language sql as $$ SELECT 41 $$");
    long answer = oid("SELECT oid FROM pg_proc WHERE proname = 'Answer'");

    connection.setSchema("billing");
    try {
      execute(definition("pg_get_functiondef", answer).replace("41", "42"));
    } finally {
      connection.setSchema("public");
    }

    assertThat(rows("SELECT \"Answer\"() AS answer", "answer")).containsExactly("42");
    assertThat(oid("SELECT oid FROM pg_proc WHERE proname = 'Answer'")).isEqualTo(answer);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pg_inherits",
        "pg_conversion",
        "pg_available_extensions",
        "pg_policies",
        "pg_default_acl",
        "pg_event_trigger",
        "pg_foreign_data_wrapper",
        "pg_foreign_server"
      })
  void theFoldersOfMissingFeaturesAreEmpty(String catalog) throws SQLException {
    assertThat(rows("SELECT 1 AS one, x.* FROM pg_catalog." + catalog + " x", "one")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "pg_roles, rolname",
    "pg_tablespace, spcname",
    "pg_collation, collname",
    "pg_am, amname"
  })
  void theTableEditorFindsItsChoices(String catalog, String name) throws SQLException {
    assertThat(rows("SELECT x.oid, x.* FROM pg_catalog." + catalog + " x", name)).isNotEmpty();
  }

  @Test
  void aTableKeepsItsOidWhileTheEditorChangesIt() throws SQLException {
    execute("CREATE SCHEMA work; CREATE TABLE work.draft (id int4 NOT NULL, code varchar NULL)");
    execute("INSERT INTO work.draft VALUES (1, '7')");
    long draft = oid("SELECT oid FROM pg_class WHERE relname = 'draft'");

    execute("ALTER TABLE work.draft ADD tags _text NULL");
    execute("ALTER TABLE work.draft RENAME COLUMN code TO \"size\"");
    execute("ALTER TABLE work.draft ALTER COLUMN \"size\" TYPE int2 USING \"size\"::int2");
    execute("ALTER TABLE work.draft ALTER COLUMN \"size\" SET NOT NULL");
    execute("ALTER TABLE work.draft ALTER COLUMN \"size\" SET DEFAULT 5");
    execute("ALTER TABLE work.draft RENAME TO paper");

    assertThat(rows(COLUMNS, "attname atttypid attnotnull initial", draft))
        .containsExactly("id|23|t|null", "size|21|t|5", "tags|1009|f|null");
    assertThat(rows("SELECT * FROM work.paper", "size")).containsExactly("7");
  }

  /** DBeaver finds a column's editor by the name of its type, and binds a text of no type. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          uuid      | uuid      | 00000000-0000-0001-0000-000000000002
          interval  | interval  | 2 days 01:00:00
          jsonb     | jsonb     | {"a": 1}
          json      | json      | [1,  2]
          inet      | inet      | 10.0.0.1/8
          int4range | int4range | [1,5)
          int[]     | _int4     | {1,NULL}
          text[]    | _text     | {a,"b c"}
          mood      | mood      | happy
          mood[]    | _mood     | {sad}
          """)
  void theGridWritesAValueAsItsText(String type, String name, String text) throws SQLException {
    execute("DROP TABLE IF EXISTS cell; CREATE TABLE cell (id int PRIMARY KEY, v " + type + ")");
    execute("INSERT INTO cell (id) VALUES (1)");
    try (PreparedStatement save =
            connection.prepareStatement("UPDATE public.cell SET v=? WHERE id=1");
        PreparedStatement read = connection.prepareStatement("SELECT c.v FROM public.cell AS c")) {
      save.setObject(1, text, Types.OTHER);
      assertThat(save.executeUpdate()).isOne();
      assertThat(read.getMetaData().getColumnTypeName(1)).isEqualTo(name);
    }
    assertThat(rows("SELECT v FROM cell", "v")).containsExactly(text);
    assertThat(rows("SELECT * FROM pg_type WHERE typname = ?", "typname", name)).hasSize(1);
  }

  @Test
  void theGridCopiesXmlAsAnObject() throws SQLException {
    execute("CREATE TABLE page (body xml); INSERT INTO page VALUES ('<a/>')");
    try (PreparedStatement read = connection.prepareStatement("SELECT body FROM page");
        PreparedStatement save = connection.prepareStatement("INSERT INTO page VALUES (?)");
        ResultSet rows = read.executeQuery()) {
      rows.next();
      save.setSQLXML(1, rows.getSQLXML(1));
      save.executeUpdate();
    }
    assertThat(rows("SELECT body FROM page", "body")).containsExactly("<a/>", "<a/>");
  }

  /** Without its schema, DBeaver would save an edited cell to the table of the default schema. */
  @Test
  void aResultNamesTheSchemaOfEachColumn() throws SQLException {
    String join = "SELECT a.note, b.note, 1 FROM billing.invoice a JOIN invoice b USING (id)";
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(join)) {
      ResultSetMetaData columns = rows.getMetaData();
      List<String> tables = new ArrayList<>();
      for (int i = 1; i <= columns.getColumnCount(); i++) {
        tables.add(columns.getSchemaName(i) + "." + columns.getTableName(i));
      }
      assertThat(tables).containsExactly("billing.invoice", "public.invoice", ".");
    }
  }

  @Test
  void thePlanIsReadInATransactionThatIsRolledBack() throws SQLException {
    connection.setAutoCommit(false);
    try (Statement statement = connection.createStatement();
        ResultSet plan =
            statement.executeQuery(
                "EXPLAIN (FORMAT XML,ANALYSE,TIMING FALSE) SELECT name FROM billing.invoice i"
                    + " JOIN customer c ON c.id = i.customer_id WHERE i.id = 1")) {
      plan.next();
      assertThat(plan.getSQLXML(1).getBinaryStream())
          .asString(StandardCharsets.UTF_8)
          .containsSubsequence(
              "<Node-Type>Nested Loop</Node-Type>",
              "<Index-Name>invoice_pkey</Index-Name>",
              "<Relation-Name>invoice</Relation-Name>",
              "<Schema>billing</Schema>",
              "<Relation-Name>customer</Relation-Name>");
    } finally {
      connection.rollback();
      connection.setAutoCommit(true);
    }
  }

  private static long relation(long schema, String name) throws SQLException {
    return oid("SELECT oid FROM pg_class WHERE relnamespace = ? AND relname = ?", schema, name);
  }

  private static String definition(String function, long oid) throws SQLException {
    return rows("SELECT pg_catalog." + function + "(?) AS source", "source", oid).get(0);
  }

  /** Returns the first column of the first row. */
  private static long oid(String query, Object... values) throws SQLException {
    try (PreparedStatement statement = prepared(query, values);
        ResultSet rows = statement.executeQuery()) {
      assertThat(rows.next()).as(query).isTrue();
      return rows.getLong(1);
    }
  }

  /** Returns some columns of each row, whose labels are separated by spaces. */
  private static List<String> rows(String query, String labels, Object... values)
      throws SQLException {
    List<String> lines = new ArrayList<>();
    try (PreparedStatement statement = prepared(query, values);
        ResultSet rows = statement.executeQuery()) {
      while (rows.next()) {
        StringJoiner line = new StringJoiner("|");
        for (String label : labels.split(" ", -1)) {
          line.add(rows.getString(label));
        }
        lines.add(line.toString());
      }
    }
    return lines;
  }

  private static PreparedStatement prepared(String query, Object... values) throws SQLException {
    PreparedStatement statement = connection.prepareStatement(query);
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
    return statement;
  }

  private static void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
