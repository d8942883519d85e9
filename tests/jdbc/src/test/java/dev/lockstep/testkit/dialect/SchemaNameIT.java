package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.sql.legacy.schema.SchemaNameView;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A second name of {@code public}, which releases up to 0.5.0 could create. */
@Tag("slow")
final class SchemaNameIT {
  private static final String PATIENCE = "?failoverTimeout=5m";

  private static final String MIGRATION =
      """
      CREATE TABLE flyway_schema_history (version text);
      CREATE SCHEMA Stock;
      CREATE TYPE stock.size AS ENUM ('s', 'l');
      CREATE SEQUENCE stock.numbers;
      CREATE TABLE stock.stock (id bigint PRIMARY KEY DEFAULT nextval('stock.numbers'::regclass),
        size stock.size, note text DEFAULT 'stock.numbers');
      CREATE TABLE "stock"."move" (item bigint REFERENCES stock.stock (id), id int);
      CREATE INDEX move_item ON stock.move (item);
      CREATE VIEW stock.large AS SELECT stock.id FROM stock.stock WHERE stock.stock.size = 'l';
      CREATE FUNCTION stock.moves(wanted bigint) RETURNS bigint LANGUAGE plpgsql AS $$
        BEGIN
          RETURN (SELECT sum(stock.id) FROM stock.move JOIN stock.stock ON stock.id = move.item
            WHERE stock.id = wanted);
        END $$;
      DO $$ BEGIN
        IF to_regclass('stock.log') IS NULL THEN CREATE TABLE stock.log (line text); END IF;
      END $$;
      COMMENT ON TABLE stock.move IS 'in and out';
      INSERT INTO stock.stock (size) VALUES ('l');
      INSERT INTO public.move VALUES (1, 50), (1, 60);
      """;

  private static LocalCluster node;

  @BeforeAll
  static void startNode(@TempDir Path data) throws Exception {
    node = LocalCluster.start(data, 1);
  }

  @AfterAll
  static void stopNode() {
    node.close();
  }

  @Test
  void migrationNamesTheSchema() throws SQLException {
    try (Connection connection = DriverManager.getConnection(node.jdbcUrl() + PATIENCE);
        Statement sql = connection.createStatement()) {
      sql.execute(SchemaNameView.sql("stock"));
      sql.execute(MIGRATION);

      assertThat(texts(sql.executeQuery("SELECT stock.moves(id) FROM stock.large"), 1))
          .containsExactly("2");
      assertThat(texts(sql.executeQuery("SELECT stock.note FROM stock"), 1))
          .containsExactly("stock.numbers");
      assertThat(
              texts(
                  sql.executeQuery(
                      "SELECT table_name FROM information_schema.tables WHERE table_schema ="
                          + " 'stock' AND table_schema = current_schema() ORDER BY 1"),
                  1))
          .containsExactly("flyway_schema_history", "large", "log", "move", "stock");
      assertThat(texts(connection.getMetaData().getSchemas(), 1)).contains("public", "stock");
      for (String name : List.of("stock", "public")) {
        assertThat(texts(connection.getMetaData().getTables(null, name, "move", null), 2))
            .containsExactly(name);
      }

      sql.execute("CREATE SCHEMA IF NOT EXISTS stock");
      fails("42P06", "exists", () -> sql.execute("CREATE SCHEMA stock"));

      fails("2BP01", "still has", () -> sql.execute("DROP SCHEMA stock"));
      fails("0AL01", "by name", () -> sql.execute("DROP SCHEMA IF EXISTS stock CASCADE"));
      fails("3F000", "audit", () -> sql.execute("DROP SCHEMA audit"));
      assertThat(texts(sql.executeQuery("SELECT count(*) FROM move"), 1)).containsExactly("2");
    }
  }

  @Test
  void nameOfAnEmptyDatabaseCanBeDropped() throws Exception {
    String url = node.createDatabase("other") + PATIENCE;
    try (Connection connection = DriverManager.getConnection(url + "&currentSchema=app,public");
        Statement sql = connection.createStatement()) {
      sql.execute(SchemaNameView.sql("app"));
      assertThat(connection.getSchema()).isEqualTo("app");
      sql.execute("CREATE SCHEMA app; CREATE TABLE t (n int)");
      assertThat(texts(connection.getMetaData().getTables(null, null, "t", null), 2))
          .containsExactly("app");

      sql.execute("DROP TABLE app.t; DROP SCHEMA app; CREATE TABLE theirs (n int)");
      assertThat(connection.getSchema()).isEqualTo("public");
      sql.execute("CREATE SCHEMA app");
      fails("42P01", "theirs", () -> sql.execute("SELECT * FROM app.theirs"));
    }
  }

  private static void fails(String sqlState, String words, ThrowingCallable call) {
    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(call)
        .withMessageContaining(words)
        .extracting(SQLException::getSQLState)
        .isEqualTo(sqlState);
  }

  private static List<String> texts(ResultSet rows, int column) throws SQLException {
    try (rows) {
      List<String> texts = new ArrayList<>();
      while (rows.next()) {
        texts.add(rows.getString(column));
      }
      return texts;
    }
  }
}
