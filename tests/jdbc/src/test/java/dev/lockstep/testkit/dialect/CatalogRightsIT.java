package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.PostgresServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The catalog and JDBC show each user the owners and rights that PostgreSQL shows. */
final class CatalogRightsIT {
  private static final String PASSWORD = "long-enough";
  private static final List<String> USERS = List.of("test", "maker", "reader", "Odd \"one\"");

  private static final String ROLES =
      """
      CREATE ROLE staff; CREATE ROLE maker LOGIN PASSWORD 'long-enough';
      CREATE ROLE reader LOGIN PASSWORD 'long-enough' IN ROLE staff;
      CREATE ROLE "Odd ""one\"\"\" LOGIN PASSWORD 'long-enough';
      CREATE SCHEMA app AUTHORIZATION maker; CREATE SCHEMA closed;
      CREATE TABLE closed.token (secret text); CREATE SEQUENCE closed.tick;
      SELECT nextval('closed.tick');
      GRANT USAGE ON SCHEMA app TO "Odd ""one\"\"\", staff\
      """;

  private static final String OBJECTS =
      """
      CREATE TYPE app.mood AS ENUM ('good');
      CREATE TABLE app.item (id int PRIMARY KEY, name text CHECK (name <> ''));
      CREATE TABLE app."Line" (item int REFERENCES app.item, twice int GENERATED ALWAYS AS (item * 2) STORED);
      CREATE TABLE app.own (id serial PRIMARY KEY); INSERT INTO app.own DEFAULT VALUES;
      CREATE VIEW app.names AS SELECT name FROM app.item;
      CREATE MATERIALIZED VIEW app.kept AS SELECT id FROM app.item;
      CREATE SEQUENCE app.number; SELECT nextval('app.number');
      CREATE FUNCTION app.open(n int DEFAULT 1) RETURNS int LANGUAGE sql AS 'SELECT 1';
      CREATE FUNCTION app.shut(n int, t text) RETURNS int LANGUAGE sql AS 'SELECT 2';
      CREATE FUNCTION app.fire() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
      CREATE TRIGGER fired BEFORE INSERT ON app.item FOR EACH ROW WHEN (NEW.id > 0)
        EXECUTE FUNCTION app.fire();
      REVOKE EXECUTE ON FUNCTION app.shut FROM PUBLIC; GRANT EXECUTE ON FUNCTION app.shut TO staff;
      GRANT INSERT, UPDATE ON app.item TO "Odd ""one\"\"\";
      GRANT SELECT ON app.item, app.kept TO staff; GRANT SELECT ON app.names TO PUBLIC;
      GRANT DELETE ON app."Line" TO reader; REVOKE TRUNCATE ON app."Line" FROM maker;
      GRANT USAGE ON SEQUENCE app.number TO reader;
      ALTER DEFAULT PRIVILEGES IN SCHEMA app GRANT SELECT ON TABLES TO staff;
      ALTER DEFAULT PRIVILEGES GRANT USAGE ON SEQUENCES TO reader\
      """;

  /** One in each paragraph. OURS stands for the schemas of the test. */
  private static final String QUERIES =
      """
      SELECT relname, pg_get_userbyid(relowner), relowner::regrole, ARRAY(SELECT a::text FROM unnest(relacl) a
        ORDER BY 1) FROM pg_class JOIN pg_namespace n ON n.oid = relnamespace WHERE nspname IN OURS

      SELECT relacl FROM pg_class WHERE relname IN ('names', 'number', 'own') AND relowner = 'maker'::regrole

      SELECT nspname, rolname, nspacl FROM pg_namespace JOIN pg_roles r ON r.oid = nspowner
        WHERE nspname IN ('app', 'closed', 'public')

      SELECT proname, proowner::regrole, proacl FROM pg_proc WHERE pronamespace = 'app'::regnamespace

      SELECT typname, typowner::regrole, typacl FROM pg_type WHERE typname IN ('mood', '_mood', 'item')

      SELECT datacl FROM pg_database WHERE datname = current_database()

      SELECT tablename, tableowner FROM pg_tables WHERE schemaname IN OURS
        UNION ALL SELECT viewname, viewowner FROM pg_views WHERE schemaname IN OURS
        UNION ALL SELECT matviewname, matviewowner FROM pg_matviews

      SELECT sequencename, sequenceowner, last_value, increment_by FROM pg_sequences

      SELECT pg_sequence_last_value('app.number')

      SELECT pg_sequence_last_value(oid) FROM pg_class WHERE relname = 'tick'

      SELECT defaclrole::regrole, defaclnamespace::regnamespace, defaclobjtype, defaclacl FROM pg_default_acl

      SELECT c.relname, a.grantor::regrole, r.rolname, privilege_type, is_grantable FROM pg_class c
        CROSS JOIN LATERAL pg_catalog.aclexplode(coalesce(relacl, acldefault('r', relowner))) a
        LEFT JOIN pg_roles r ON r.oid = a.grantee WHERE relname IN ('item', 'own', 'names')

      SELECT acldefault('f', oid), acldefault('n', oid), acldefault('d', oid), acldefault('s', oid)
        FROM pg_roles WHERE rolname = 'maker'

      SELECT relname, relkind FROM (SELECT DISTINCT relname, relacl, relkind, (aclexplode(relacl)).grantee AS who
        FROM pg_class UNION ALL SELECT DISTINCT nspname, nspacl, CAST('C' AS "char"), (aclexplode(nspacl)).grantee
        FROM pg_namespace) AS t WHERE pg_get_userbyid(who) = 'staff'

      SELECT privilege_type, grantor::regrole FROM (SELECT (aclexplode(relacl)).privilege_type,
        (pg_catalog.aclexplode(relacl)).grantor FROM pg_class WHERE relname = 'number') AS t

      SELECT defaclobjtype FROM (SELECT DISTINCT g.* FROM (SELECT *, (aclexplode(defaclacl)).grantee AS who
        FROM pg_default_acl a WHERE a.defaclnamespace <> 0) AS g WHERE pg_get_userbyid(g.who) = 'staff') AS t

      SELECT relname, p, has_table_privilege(c.oid, p), has_table_privilege('staff', c.oid, p),
        has_table_privilege('public', c.oid, p) FROM pg_class c,
        unnest(ARRAY['select', 'INSERT, delete', 'TRUNCATE', 'UPDATE WITH GRANT OPTION']) p
        WHERE relname IN ('item', 'Line', 'names', 'kept', 'token', 'item_pkey')

      SELECT rolname, has_any_column_privilege(r.oid, 'app.item', 'UPDATE'),
        has_column_privilege(rolname, 'app.item', 'name', 'SELECT'),
        has_column_privilege(rolname, 'app.item'::regclass, 1::smallint, 'INSERT'),
        has_column_privilege(rolname, 'app.item', 9::smallint, 'INSERT'),
        has_sequence_privilege(rolname, 'app.number', 'USAGE'),
        has_sequence_privilege(rolname, 'app.number', 'SELECT, UPDATE'),
        has_function_privilege(rolname, 'app.shut(int, text)', 'EXECUTE'),
        has_function_privilege(rolname, 'app.open(int)'::regprocedure, 'EXECUTE'),
        has_schema_privilege(rolname, 'app', 'USAGE'), has_schema_privilege(rolname, 'public', 'CREATE'),
        has_database_privilege(rolname, current_database(), 'TEMP'),
        has_database_privilege(rolname, current_database(), 'CREATE'),
        pg_has_role(rolname, 'staff', 'MEMBER'), pg_has_role(r.oid, 'USAGE')
        FROM pg_roles r WHERE rolname NOT LIKE 'pg%'

      SELECT tablename, has_table_privilege(format('%I.%I', schemaname, tablename), 'SELECT')
        FROM pg_tables WHERE schemaname = 'app' AND has_schema_privilege(schemaname, 'USAGE')

      SELECT proname, has_function_privilege(oid, 'EXECUTE') FROM pg_proc WHERE proname IN ('open', 'shut')

      SELECT has_table_privilege('pg_class', 'SELECT'), has_schema_privilege('pg_catalog', 'USAGE'),
        has_table_privilege(7::oid, 'SELECT'), has_table_privilege(NULL, 'SELECT')

      SELECT has_table_privilege('nothing', 'SELECT')

      SELECT has_table_privilege('nobody', 'pg_class', 'SELECT')

      SELECT has_table_privilege('pg_class', 'EXECUTE')

      SELECT has_sequence_privilege('pg_class', 'USAGE')

      SELECT has_function_privilege('nothing()', 'EXECUTE')

      SELECT has_column_privilege(oid, 'nothing', 'SELECT') FROM pg_class WHERE relname = 'item'

      SELECT has_database_privilege('nothing', 'CONNECT')

      SELECT pg_has_role('nobody', 'MEMBER')

      SELECT schema_name, schema_owner FROM information_schema.schemata WHERE schema_name IN OURS

      SELECT table_name FROM information_schema.tables WHERE table_schema IN OURS OR table_name = 'pg_class'

      SELECT count(*) FROM information_schema.columns WHERE table_schema IN OURS

      SELECT table_name, view_definition IS NULL FROM information_schema.views WHERE table_schema IN OURS

      SELECT sequence_name, increment FROM information_schema.sequences

      SELECT routine_name, routine_definition FROM information_schema.routines WHERE routine_schema IN OURS

      SELECT parameter_name, parameter_default FROM information_schema.parameters WHERE specific_schema IN OURS

      SELECT trigger_name, action_condition IS NULL FROM information_schema.triggers

      SELECT constraint_name FROM information_schema.table_constraints
        WHERE table_schema IN OURS AND constraint_name NOT LIKE '%not_null'

      SELECT constraint_name FROM information_schema.check_constraints
        WHERE constraint_schema IN OURS AND constraint_name NOT LIKE '%not_null'

      SELECT constraint_name FROM information_schema.referential_constraints

      SELECT constraint_name FROM information_schema.key_column_usage WHERE table_schema IN OURS

      SELECT constraint_name FROM information_schema.constraint_column_usage WHERE table_schema IN OURS

      SELECT dependent_column FROM information_schema.column_column_usage

      SELECT grantor, grantee, table_name, privilege_type, is_grantable, with_hierarchy
        FROM information_schema.table_privileges WHERE table_schema IN OURS

      SELECT grantee, table_name, privilege_type FROM information_schema.role_table_grants WHERE table_schema IN OURS

      SELECT grantee, column_name, privilege_type, is_grantable FROM information_schema.column_privileges
        WHERE table_schema IN OURS

      SELECT grantee, column_name FROM information_schema.role_column_grants WHERE table_name = 'names'

      SELECT grantor, grantee, routine_name, is_grantable FROM information_schema.routine_privileges
        WHERE routine_schema IN OURS

      SELECT grantee, routine_name FROM information_schema.role_routine_grants WHERE routine_schema IN OURS

      SELECT grantee, object_name, object_type FROM information_schema.usage_privileges
        WHERE object_name = 'number'

      SELECT grantee, object_name FROM information_schema.role_usage_grants WHERE object_name = 'number'

      SELECT role_name FROM information_schema.enabled_roles WHERE role_name NOT LIKE 'pg%'

      SELECT * FROM information_schema.applicable_roles WHERE role_name NOT LIKE 'pg%'
      """;

  private static final Map<String, Connection> ours = new LinkedHashMap<>();
  private static final Map<String, Connection> theirs = new LinkedHashMap<>();
  private static LocalCluster cluster;
  private static PostgresServer postgres;

  private interface Question {
    ResultSet ask(Connection connection) throws SQLException;
  }

  @BeforeAll
  static void start(@TempDir Path data, @TempDir Path postgresData) throws Exception {
    postgres = PostgresServer.start(postgresData);
    cluster = LocalCluster.start(data, 1);
    String url = cluster.jdbcUrl() + "?failoverTimeout=5m";
    try (Connection first = DriverManager.getConnection(url)) {
      run(first, "CREATE ROLE test LOGIN SUPERUSER PASSWORD 'long-enough'");
    }
    fill(url, ours);
    fill(postgres.jdbcUrl().replace("user=test&", ""), theirs);
  }

  private static void fill(String url, Map<String, Connection> connections) throws SQLException {
    for (String user : USERS) {
      connections.put(user, DriverManager.getConnection(url, user, PASSWORD));
      if (user.equals("test") || user.equals("maker")) {
        for (String sql : (user.equals("test") ? ROLES : OBJECTS).split(";\\s+(?!END)", -1)) {
          run(connections.get(user), sql);
        }
      }
    }
  }

  @AfterAll
  static void stop() throws Exception {
    for (Connection each :
        Stream.concat(ours.values().stream(), theirs.values().stream()).toList()) {
      each.close();
    }
    if (postgres != null) {
      postgres.close();
      cluster.close();
    }
  }

  static Stream<String> queries() {
    return Stream.of(QUERIES.replace("OURS", "('app', 'closed')").split("\n\n", -1));
  }

  @ParameterizedTest
  @MethodSource("queries")
  void queryHasPostgresAnswerForEachUser(String query) {
    compare(query, connection -> query(connection, query));
  }

  @Test
  void metaDataHasPgjdbcsAnswerForEachUser() {
    // The rights on item are left out, because pgjdbc garbles a grantee with quotes.
    for (String table : List.of("Li%", "kept", "names", "own")) {
      compare(
          table, on -> on.getMetaData().getTablePrivileges(null, "app", table), 2, 3, 4, 5, 6, 7);
    }
    for (String table : List.of("own", "names")) {
      compare(
          table,
          on -> on.getMetaData().getColumnPrivileges(null, "app", table, "%"),
          2,
          3,
          4,
          5,
          6,
          7,
          8);
    }
    assertThat(
            answer(
                ours.get("test"),
                on -> on.getMetaData().getTablePrivileges(null, "app", "item"),
                5,
                6))
        .contains("Odd \"one\" INSERT");
    // pgjdbc lists only the owner here, whatever is granted.
    assertThat(
            answer(
                ours.get("test"),
                on -> on.getMetaData().getColumnPrivileges(null, "app", "item", "na%"),
                4,
                6,
                7))
        .contains("name staff SELECT");
    compare("schemas", on -> on.getMetaData().getSchemas(null, "clos%"), 1);
    compare("tables", on -> on.getMetaData().getTables(null, "closed", "%", null), 3, 4);
    compare("columns", on -> on.getMetaData().getColumns(null, "closed", "token", "%"), 4);
    compare("keys", on -> on.getMetaData().getPrimaryKeys(null, "app", "own"), 4, 6);
    compare("parents", on -> on.getMetaData().getImportedKeys(null, "app", "Line"), 3, 12);
    compare("functions", on -> on.getMetaData().getFunctions(null, "app", "%"), 3);
    compare("inputs", on -> on.getMetaData().getFunctionColumns(null, "app", "shut", "%"), 4);
  }

  @Test
  void sameQueryFollowsRightsThatItsTransactionChanges() throws SQLException {
    String query =
        "SELECT relowner::regrole, has_table_privilege('reader', oid, 'SELECT') FROM pg_class"
            + " WHERE relname = 'token'";
    Connection admin = ours.get("test");
    admin.setAutoCommit(false);
    try {
      assertThat(rows(admin, query)).containsExactly("test f");
      run(admin, "GRANT SELECT ON closed.token TO staff");
      assertThat(rows(admin, query)).containsExactly("test t");
      run(admin, "ALTER TABLE closed.token OWNER TO maker");
      assertThat(rows(admin, query)).containsExactly("maker t");
    } finally {
      admin.rollback();
      admin.setAutoCommit(true);
    }
    assertThat(rows(admin, query)).containsExactly("test f");
  }

  @Test
  void blockWithDefinitionsCanAskForRights() throws SQLException {
    String block =
        """
        DO $$ BEGIN
          IF NOT EXISTS (SELECT FROM information_schema.tables WHERE table_name = 'later') THEN
            CREATE TABLE app.later (owner text);
          END IF;
          IF (SELECT tableowner FROM pg_tables WHERE tablename = 'later') = 'maker' THEN
            INSERT INTO app.later SELECT tableowner FROM pg_tables WHERE tablename = 'later';
          END IF;
        END $$\
        """;
    Connection maker = ours.get("maker");
    run(maker, block);
    run(maker, block);

    assertThat(rows(maker, "SELECT owner FROM app.later")).containsExactly("maker", "maker");
    run(maker, "DROP TABLE app.later");
  }

  @Test
  void plansShowNoValueOfATableBehindAView() throws SQLException {
    Connection admin = ours.get("test");
    Connection reader = ours.get("reader");
    run(
        admin,
        """
        CREATE TABLE hidden (n int, secret text); CREATE INDEX ON hidden (secret);
        INSERT INTO hidden SELECT n, 'sesame' || n % 3 FROM generate_series(1, 1200) AS n;
        CREATE VIEW shown AS SELECT a.n FROM hidden a JOIN hidden b USING (n) WHERE b.secret > 'a';
        GRANT SELECT ON shown TO reader\
        """);
    run(admin, "ANALYZE");

    for (String form : List.of("", "(ANALYZE, VERBOSE)", "QUERY PLAN", "LOCKSTEP")) {
      String explain = "EXPLAIN " + form + " SELECT * FROM ";
      assertThat(rows(reader, explain + "shown WHERE n < 9"))
          .hasSizeGreaterThan(1)
          .noneMatch(line -> line.contains("sesame"));
      assertThat(rows(reader, explain + "hidden")).containsExactly("42501");
    }
    run(admin, "DROP TABLE hidden CASCADE");
  }

  @Test
  void catalogWorksInAWritingTransactionBeforeTheFormatHasOwners(@TempDir Path data)
      throws Exception {
    try (LocalCluster old = LocalCluster.start(data, 1, config -> config.withFormatMax(6))) {
      String url = old.jdbcUrl() + "?failoverTimeout=5m";
      try (Connection first = DriverManager.getConnection(url)) {
        run(first, "CREATE TABLE t (name text)");
        run(first, "CREATE USER test SUPERUSER PASSWORD 'long-enough'");
      }
      try (Connection admin = DriverManager.getConnection(url, "test", PASSWORD)) {
        run(admin, "CREATE USER app PASSWORD 'long-enough'; GRANT SELECT, INSERT ON t TO app");
      }
      try (Connection app = DriverManager.getConnection(url, "app", PASSWORD)) {
        assertThat(rows(app, "SELECT has_table_privilege('t', 'INSERT'), relacl FROM pg_class"))
            .containsExactly(
                "t {pg_database_owner=arwdDxt/pg_database_owner,app=ar/pg_database_owner}");
        app.setAutoCommit(false);
        app.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        run(app, "INSERT INTO t SELECT tableowner FROM pg_tables");
        assertThat(
                rows(
                    app,
                    "SELECT column_name FROM information_schema.columns WHERE table_name = 't'"))
            .containsExactly("name");
        assertThat(answer(app, on -> on.getMetaData().getColumns(null, null, "t", "%"), 4))
            .containsExactly("name");
        assertThat(rows(app, "SELECT * FROM pg_class")).singleElement().asString().contains(" t ");
        app.commit();
        assertThat(rows(app, "SELECT * FROM t")).containsExactly("pg_database_owner");
      }
    }
  }

  @Test
  void functionBehindLastValueReadsNothingThatTheUserMayNot() {
    String forged =
        "SELECT lockstep_acl_last_value('sclosed∷tick', 9), lockstep_acl_last_value('capp∷own', 9),"
            + " lockstep_acl_last_value('vclosed∷tick', 9), lockstep_acl_last_value('capp∷item',"
            + " 9)";

    assertThat(rows(ours.get("Odd \"one\""), forged)).containsExactly("null null null null");
    assertThat(rows(ours.get("test"), forged)).containsExactly("1 1 null null");
  }

  private static void compare(String what, Question question, int... columns) {
    SoftAssertions.assertSoftly(softly -> {
      for (String user : USERS) {
        softly
            .assertThat(answer(ours.get(user), question, columns))
            .as(user + ": " + what)
            .containsExactlyInAnyOrderElementsOf(answer(theirs.get(user), question, columns));
      }
    });
  }

  private static List<String> rows(Connection connection, String query) {
    return answer(connection, on -> query(on, query));
  }

  private static ResultSet query(Connection connection, String query) throws SQLException {
    Statement statement = connection.createStatement();
    statement.closeOnCompletion();
    return statement.executeQuery(query);
  }

  /** Returns some or all columns of each row, or else the SQLSTATE. */
  private static List<String> answer(Connection connection, Question question, int... columns) {
    try (ResultSet result = question.ask(connection)) {
      List<String> rows = new ArrayList<>();
      while (result.next()) {
        StringJoiner row = new StringJoiner(" ");
        int count = columns.length == 0 ? result.getMetaData().getColumnCount() : columns.length;
        for (int i = 0; i < count; i++) {
          row.add(result.getString(columns.length == 0 ? i + 1 : columns[i]));
        }
        rows.add(row.toString());
      }
      return rows;
    } catch (SQLException e) {
      return List.of(e.getSQLState());
    }
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
