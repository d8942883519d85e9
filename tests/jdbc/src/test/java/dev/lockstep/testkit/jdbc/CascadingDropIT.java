package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A DROP TABLE that would change other tables, as a JDBC client sees it. */
@Tag("slow")
final class CascadingDropIT extends FreshNodeFixture {
  private static final String STANDARD = "ALTER DATABASE SET sql_mode = standard";
  private static final String TABLES =
      """
      CREATE TABLE shelf (id INTEGER PRIMARY KEY);
      CREATE TABLE book (shelf INTEGER REFERENCES shelf ON DELETE CASCADE);
      INSERT INTO shelf VALUES (1); INSERT INTO book VALUES (1), (1)
      """;
  private static final String REBUILD =
      """
      CREATE TABLE newer (id INTEGER PRIMARY KEY); INSERT INTO newer SELECT * FROM shelf;
      DROP TABLE shelf; ALTER TABLE newer RENAME TO shelf
      """;

  @Test
  void rebuildWithForeignKeysOnFailsAndKeepsTheChildren() throws SQLException {
    sql.run(TABLES, "CREATE FEED changes ON ALL TABLES KEEP 1 DAY");

    sql.assertRefused(REBUILD, "23503", "rows of book");
    sql.run("BEGIN");
    sql.run(REBUILD.split(";"));
    sql.assertRefused("COMMIT", "23503", "rows of book");

    assertThat(sql.query("SELECT count(*) FROM book")).isEqualTo("2");
    assertThat(sql.query("SELECT count(*) FROM changes WHERE op = 'delete'")).isEqualTo("0");
  }

  @Test
  void dropWarnsInTransactionsBatchesAndScripts() throws SQLException {
    sql.run(TABLES, "BEGIN");
    assertWarns("DROP TABLE shelf");
    sql.run("ROLLBACK");
    assertWarns(
        "SELECT 1; PRAGMA foreign_keys = OFF; PRAGMA foreign_keys = ON; DROP TABLE shelf; DROP"
            + " TABLE book");

    sql.run(TABLES);
    try (Statement statement = sql.connection().createStatement()) {
      statement.addBatch("DROP TABLE shelf");
      statement.addBatch("DROP TABLE book");
      statement.executeBatch();
      assertThat((Throwable) statement.getWarnings()).hasMessageContaining("rows of book");
    }
  }

  @Test
  void newDatabaseInTheStandardModeRefusesTheDropUntilItIsAllowed() throws SQLException {
    switchToStandardMode();
    sql.run(TABLES);

    sql.assertRefused("DROP TABLE shelf", "2BP01", "ALTER DATABASE SET cascading_drop = on");
    sql.run("PRAGMA foreign_keys = OFF", REBUILD, "PRAGMA foreign_keys = ON");
    assertThat(sql.query("SELECT count(*) FROM book")).isEqualTo("2");

    sql.run("ALTER DATABASE SET cascading_drop = on", STANDARD);
    assertWarns("DROP TABLE shelf");
  }

  @Test
  void switchedDatabaseKeepsAllowingTheDrop() throws SQLException {
    sql.run(TABLES);
    switchToStandardMode();
    assertWarns("DROP TABLE shelf");

    sql.run("DROP TABLE book", STANDARD, TABLES);
    assertWarns("DROP TABLE shelf");
  }

  private void assertWarns(String text) throws SQLException {
    try (Statement statement = sql.connection().createStatement()) {
      statement.execute(text);
      assertThat((Throwable) statement.getWarnings()).hasMessageContaining("rows of book");
    }
  }
}
