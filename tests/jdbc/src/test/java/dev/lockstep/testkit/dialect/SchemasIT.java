package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.sql.legacy.schema.SchemaNameView;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What several schemas mean for connections. The script {@code schemas.sql} tests their SQL. */
final class SchemasIT {
  private static final String PATIENCE = "?failoverTimeout=5m";

  private static final String TENANTS =
      """
      DROP SCHEMA IF EXISTS public, north, south CASCADE;
      CREATE SCHEMA north;
      CREATE SCHEMA south;
      CREATE TABLE item (id int PRIMARY KEY, name text);
      CREATE TABLE north.item (id int PRIMARY KEY, name text);
      CREATE TABLE south.item (id int PRIMARY KEY, name text, price int);
      INSERT INTO item VALUES (1, 'public');
      INSERT INTO north.item VALUES (1, 'north');
      INSERT INTO south.item VALUES (1, 'south', 5);
      """;

  private static final String NAME = "SELECT name FROM item WHERE id = 1";

  private static LocalCluster node;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    node = LocalCluster.start(directory, 1);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void createTenants() throws SQLException {
    try (Connection connection = open(PATIENCE)) {
      run(connection, TENANTS);
    }
  }

  @Test
  void preparedStatementFollowsTheSearchPath() throws SQLException {
    try (Connection connection = open(PATIENCE + "&currentSchema=missing,north");
        PreparedStatement items = connection.prepareStatement("SELECT * FROM item WHERE id = ?")) {
      items.setInt(1, 1);
      assertThat(connection.getSchema()).isEqualTo("north");
      assertThat(column(items.executeQuery(), 2)).containsExactly("north");

      connection.setSchema("south");
      assertThat(connection.getSchema()).isEqualTo("south");
      assertThat(items.getMetaData().getColumnCount()).isEqualTo(3);
      assertThat(column(items.executeQuery(), 2)).containsExactly("south");

      connection.setSchema(null);
      assertThat(column(items.executeQuery(), 2)).containsExactly("north");
      connection.setSchema("missing");
      assertThat(connection.getSchema()).isNull();
    }
  }

  @Test
  void newTableHidesOneThatIsLaterOnThePath() throws SQLException {
    try (Connection connection = open(PATIENCE + "&currentSchema=west,public")) {
      assertThat(query(connection, NAME)).containsExactly("public");
      run(connection, "CREATE SCHEMA west; CREATE TABLE item AS SELECT 1 AS id, 'west' AS name");
      assertThat(query(connection, NAME)).containsExactly("west");
      run(connection, "DROP SCHEMA west CASCADE");
      assertThat(query(connection, NAME)).containsExactly("public");
    }
  }

  @Test
  void rollbackUndoesSchemasAndThePath() throws SQLException {
    try (Connection connection = open(PATIENCE)) {
      connection.setAutoCommit(false);
      run(connection, "CREATE SCHEMA east");
      run(connection, "ALTER TABLE north.item SET SCHEMA east");
      run(connection, "SET search_path = east");
      assertThat(query(connection, NAME)).containsExactly("north");
      connection.rollback();

      assertThat(query(connection, NAME)).containsExactly("public");
      assertThat(query(connection, "SELECT name FROM north.item")).containsExactly("north");
      fails("3F000", connection, "DROP SCHEMA east");
    }
  }

  @Test
  void rowLockHoldsUnderEveryNameOfItsTableAndForNoOther() throws SQLException {
    try (Connection holder = open(PATIENCE + "&currentSchema=north");
        Connection other = open(PATIENCE)) {
      holder.setAutoCommit(false);
      other.setAutoCommit(false);
      run(holder, "UPDATE item SET name = 'held' WHERE id = 1");

      assertThat(query(other, "SELECT name FROM south.item WHERE id = 1 FOR UPDATE NOWAIT"))
          .containsExactly("south");
      assertThat(query(other, NAME + " FOR UPDATE NOWAIT")).containsExactly("public");
      fails("55P03", other, "SELECT * FROM north.item WHERE id = 1 FOR UPDATE NOWAIT");
    }
  }

  @Test
  void tableCannotBeCreatedInSchemaThatIsDroppedMeanwhile() throws SQLException {
    try (Connection creator =
            open(PATIENCE + "&isolation=serializable&transactionMode=optimistic");
        Connection dropper = open(PATIENCE)) {
      run(dropper, "CREATE SCHEMA brief");
      creator.setAutoCommit(false);
      run(creator, "CREATE TABLE brief.orphan (id int)");
      run(dropper, "DROP SCHEMA brief");

      assertThatExceptionOfType(SQLException.class)
          .isThrownBy(creator::commit)
          .extracting(SQLException::getSQLState)
          .isEqualTo("40001");
    }
  }

  @Test
  void callersPathDoesNotRedirectRoutinesWithTheirOwn() throws SQLException {
    try (Connection connection = open(PATIENCE)) {
      run(
          connection,
          """
          CREATE FUNCTION defined() RETURNS text LANGUAGE sql SECURITY DEFINER
            SET search_path = public AS $$ SELECT name FROM item WHERE id = 1 $$;
          CREATE FUNCTION copy_name() RETURNS trigger LANGUAGE plpgsql
            SET search_path = "$table" AS $$
            BEGIN NEW.name := (SELECT name FROM item WHERE id = 1); RETURN NEW; END $$;
          CREATE FUNCTION add_item() RETURNS trigger LANGUAGE plpgsql
            SET search_path = "$table" AS $$
            BEGIN INSERT INTO item (id, name) VALUES (2, NEW.name); RETURN NULL; END $$;
          CREATE TABLE north.note (name text);
          CREATE TRIGGER a BEFORE INSERT ON north.note FOR EACH ROW EXECUTE FUNCTION copy_name();
          CREATE TRIGGER b AFTER INSERT ON north.note FOR EACH ROW EXECUTE FUNCTION add_item();
          """);
      connection.setSchema("south");
      run(connection, "INSERT INTO north.note VALUES (NULL)");

      assertThat(query(connection, "SELECT public.defined()")).containsExactly("public");
      assertThat(query(connection, "SELECT name FROM north.item WHERE id = 2"))
          .containsExactly("north");
      assertThat(query(connection, "SELECT count(*) FROM item")).containsExactly("1");
    }
  }

  @Test
  void triggerWithBeginAndEndRefusesAPathThatItCannotFollow() throws SQLException {
    try (Connection connection = open(PATIENCE)) {
      run(
          connection,
          """
          CREATE FUNCTION named() RETURNS text LANGUAGE sql AS 'SELECT name FROM item';
          CREATE TABLE source (n int);
          CREATE TABLE copy (name text);
          CREATE TRIGGER copying AFTER INSERT ON source BEGIN INSERT INTO copy VALUES (named()); END;
          INSERT INTO source VALUES (1)
          """);
      run(connection, "SET search_path = north, public");

      assertThat(fails("0AL01", connection, "INSERT INTO source VALUES (2)")).contains("copying");
      run(connection, "DELETE FROM source");
      assertThat(query(connection, "TABLE copy")).containsExactly("public");
    }
  }

  @Test
  void errorsHaveTheUsersNames() throws SQLException {
    try (Connection connection = open(PATIENCE)) {
      assertThat(fails("23505", connection, "INSERT INTO north.item VALUES (1, 'again')"))
          .contains("north.item.id", "unique constraint \"item_pkey\"");
      assertThat(fails("42703", connection, "SELECT item.nmae FROM north.item"))
          .contains("north.item.nmae", "column 13")
          .doesNotContain("∷");
      assertThat(fails("42P01", connection, "SELECT 1 FROM north.gone"))
          .contains("no such table: north.gone", "column 21");
    }
  }

  @Test
  void secondNameStaysBesideRealSchemas() throws SQLException {
    String url = node.createDatabase("named");
    try (Connection real =
        DriverManager.getConnection(url + PATIENCE + "&currentSchema=app,public")) {
      run(real, SchemaNameView.sql("app"));
      run(real, "CREATE TABLE app.item (id int, name text)");
      run(real, "CREATE SCHEMA audit; CREATE TABLE audit.item AS SELECT 1 AS id, 'audit' AS name");
      run(real, "INSERT INTO app.item VALUES (1, 'app')");

      assertThat(real.getSchema()).isEqualTo("app");
      assertThat(query(real, NAME)).containsExactly("app");
      assertThat(query(real, "SELECT name FROM public.item")).containsExactly("app");
    }
  }

  @Test
  @Tag("slow")
  void grantAndFeedOnAllTablesOpenNoOtherSchema(@TempDir Path directory) throws Exception {
    try (LocalCluster guarded = LocalCluster.start(directory, 1)) {
      String url = guarded.jdbcUrl() + PATIENCE;
      try (Connection first = DriverManager.getConnection(url)) {
        run(first, TENANTS);
        run(first, "CREATE USER boss SUPERUSER PASSWORD 'long-enough'");
      }
      url += "&password=long-enough&user=";
      try (Connection boss = DriverManager.getConnection(url + "boss")) {
        run(boss, "CREATE SEQUENCE south.number; CREATE FEED everything ON ALL TABLES KEEP 1 DAYS");
        run(boss, "CREATE USER north PASSWORD 'long-enough'");
        run(boss, "GRANT USAGE ON SCHEMA north, south TO north");
        run(boss, "GRANT ALL ON ALL TABLES IN SCHEMA public TO north");
        run(boss, "GRANT USAGE ON ALL SEQUENCES IN SCHEMA public TO north");
        run(boss, "GRANT SELECT ON north.item TO north");
        run(boss, "UPDATE south.item SET price = 6");
        run(boss, "INSERT INTO item VALUES (2, 'new')");
      }
      try (Connection user = DriverManager.getConnection(url + "north")) {
        assertThat(query(user, NAME)).as("the schema of $user").containsExactly("north");
        assertThat(query(user, "SELECT count(*) FROM public.item")).containsExactly("2");
        assertThat(fails("42501", user, "SELECT * FROM south.item")).contains("south.item");
        fails("42501", user, "SELECT * FROM \"south∷item\"");
        fails("42501", user, "DELETE FROM north.item");
        fails("42501", user, "SELECT nextval('south.number')");
        fails("42501", user, "CREATE SCHEMA mine");
        fails("42501", user, "ALTER SEQUENCE south.number SET SCHEMA north");
        assertThat(query(user, "SELECT table_name FROM everything WHERE table_name IS NOT NULL"))
            .containsExactly("item");
      }
    }
  }

  @Test
  void tablesNamedAfterLockstepBelongToTheirSchemas() throws SQLException {
    try (Connection connection = open(PATIENCE)) {
      for (String schema : List.of("north", "south")) {
        connection.setSchema(schema);
        run(connection, "CREATE TABLE IF NOT EXISTS lockstep_event (name text)");
        run(connection, "INSERT INTO lockstep_event VALUES (current_schema())");

        assertThat(query(connection, "SELECT name FROM lockstep_event")).containsExactly(schema);
      }
    }
  }

  @Test
  void sequenceMayBeInASchemaWithAnApostrophe() throws SQLException {
    try (Connection connection = open(PATIENCE)) {
      run(connection, "CREATE SCHEMA \"it's\"; CREATE SEQUENCE \"it's\".s START 7");

      assertThat(query(connection, "SELECT nextval('\"it''s\".s')")).containsExactly("7");
      run(connection, "DROP SCHEMA \"it's\" CASCADE");
    }
  }

  @Test
  void routinesPathFollowsARenamedSchema() throws SQLException {
    try (Connection connection = open(PATIENCE)) {
      connection.setSchema("north");
      run(connection, "CREATE FUNCTION public.first() RETURNS text STABLE RETURN (" + NAME + ")");
      run(connection, "CREATE VIEW public.shown AS SELECT public.first() AS name");
      run(connection, "DROP SCHEMA south CASCADE; ALTER SCHEMA north RENAME TO south");

      assertThat(query(connection, "SELECT public.first() UNION ALL SELECT * FROM public.shown"))
          .containsExactly("north", "north");
    }
  }

  @Test
  void schemaNeitherAdoptsAnObjectNorIsReplacedByAView() throws SQLException {
    try (Connection connection = open(PATIENCE)) {
      run(connection, "CREATE TABLE \"east∷item\" (id int)");
      fails("42710", connection, "CREATE SCHEMA east");
      run(connection, "DROP TABLE \"east∷item\"");

      fails("2BP01", connection, "CREATE OR REPLACE VIEW lockstep_schema_north AS SELECT 1 name");
    }
  }

  @Test
  void indexOfAGeneratedKeyCountsTheColumnsOfTheRightTable() throws SQLException {
    try (Connection connection = open(PATIENCE)) {
      run(connection, "CREATE TABLE sale (a int DEFAULT 1, b int DEFAULT 2)");
      run(connection, "CREATE TABLE south.sale (b int DEFAULT 3, a int DEFAULT 4)");
      for (boolean autoCommit : new boolean[] {true, false}) {
        connection.setAutoCommit(autoCommit);
        connection.setSchema("public");
        run(connection, "DELETE FROM sale");
        assertThat(firstKey(connection, "south.sale")).containsExactly("3");
        connection.setSchema("south");
        assertThat(firstKey(connection, "sale")).containsExactly("3");
        assertThat(firstKey(connection, "public.sale")).containsExactly("1");
      }
    }
  }

  private static List<String> firstKey(Connection connection, String table) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate("INSERT INTO " + table + " DEFAULT VALUES", new int[] {1});
      return column(statement.getGeneratedKeys(), 1);
    }
  }

  @Test
  void newTableIsItsOwnParentOnlyIfThePathFindsItFirst() throws SQLException {
    try (Connection connection = open(PATIENCE)) {
      run(connection, "DROP TABLE public.item, south.item; SET search_path = north, south");
      for (String table : List.of("public.item", "south.item")) {
        run(connection, "CREATE TABLE " + table + " (id int PRIMARY KEY, up int REFERENCES item)");

        run(connection, "INSERT INTO " + table + " VALUES (2, 1)");
        fails("23503", connection, "INSERT INTO " + table + " VALUES (3, 2)");
      }
    }
  }

  @Test
  void computedNameOfASequenceIsRefused() throws SQLException {
    try (Connection connection = open(PATIENCE)) {
      run(connection, "CREATE SEQUENCE s START 10; CREATE SEQUENCE north.s START 20");

      fails("0AL01", connection, "INSERT INTO item VALUES (nextval('north.' || 's'))");
      connection.setSchema("north");
      fails(
          "0AL01",
          connection,
          "DO $$ DECLARE n text := 's'; BEGIN INSERT INTO item VALUES (nextval(n)); END $$");
    }
  }

  @Test
  @Tag("slow")
  void transactionKeepsEachStatementsPathThroughFailover(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3);
        Connection connection = DriverManager.getConnection(cluster.jdbcUrl() + PATIENCE)) {
      run(connection, TENANTS);
      connection.setAutoCommit(false);
      for (String schema : List.of("north", "south")) {
        run(connection, "SET LOCAL search_path = " + schema);
        run(connection, "UPDATE item SET name = upper(name)");
      }

      cluster.kill(cluster.awaitLeader(Duration.ofMinutes(1)));
      assertThat(query(connection, NAME)).containsExactly("SOUTH");
      connection.commit();

      assertThat(query(connection, NAME + " UNION ALL SELECT name FROM north.item"))
          .containsExactly("public", "NORTH");
    }
  }

  private static Connection open(String properties) throws SQLException {
    return DriverManager.getConnection(node.jdbcUrl() + properties);
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static List<String> query(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return column(statement.executeQuery(sql), 1);
    }
  }

  private static List<String> column(ResultSet rows, int column) throws SQLException {
    try (rows) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.getString(column));
      }
      return values;
    }
  }

  /** Returns the message of the expected error. */
  private static String fails(String state, Connection connection, String sql) {
    SQLException error =
        assertThatExceptionOfType(SQLException.class)
            .isThrownBy(() -> run(connection, sql))
            .actual();
    assertThat(error.getSQLState()).as(error.getMessage()).isEqualTo(state);
    return error.getMessage();
  }
}
