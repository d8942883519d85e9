package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A database whose texts sort as in German. The script {@code collations} tests COLLATE. */
final class DefaultCollationIT {
  private static LocalCluster cluster;
  private static TypedSession sql;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1, node -> node.withCollation("de-x-icu"));
    sql = open("");
    // With statistics, the planner would know that three rows are quickly sorted.
    sql.run("ALTER DATABASE SET auto_analyze = off");
    sql.run(
        "CREATE TABLE guest (id INT PRIMARY KEY, name TEXT NOT NULL UNIQUE, town VARCHAR(9), code"
            + " TEXT COLLATE \"C\", doc JSONB)");
    sql.run("CREATE INDEX ON guest (town, name)");
    sql.run("CREATE INDEX ON guest (lower(name))");
    sql.run(
        "INSERT INTO guest SELECT id, name, name, name, jsonb_build_object('n', name) FROM (VALUES"
            + " (3, 'Zimmer'), (1, 'adler'), (2, 'Özdemir')) AS v (id, name)");
    sql.run("CREATE VIEW shown AS SELECT id, upper(name) AS name, code || '' AS code FROM guest");
  }

  private static TypedSession open(String properties) throws SQLException {
    return TypedSession.open(cluster.jdbcUrl() + "?loginTimeout=3m" + properties);
  }

  @AfterAll
  static void stop() throws SQLException {
    sql.close();
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          guest ORDER BY name; 1 2 3
          guest ORDER BY doc ->> 'n'; 1 2 3
          guest ORDER BY coalesce(town, name); 1 2 3
          guest WHERE name BETWEEN 'A' AND 'p' ORDER BY id; 1 2
          guest WHERE name = (SELECT max(name) FROM guest); 3
          shown ORDER BY name; 1 2 3
          guest ORDER BY code; 3 1 2
          guest ORDER BY name COLLATE "C"; 3 1 2
          guest ORDER BY code COLLATE "default"; 1 2 3
          shown ORDER BY code; 3 1 2
          """)
  void textsWithoutACollationTakeTheDefault(String query, String ids) throws SQLException {
    assertThat(sql.run("SELECT id FROM " + query)).containsExactly(ids.split(" "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "name > 'a' AND name < 'b' ORDER BY name",
        "(name, id) > ('a', 1) ORDER BY name LIMIT 9",
        "name > 'a' OR (name = 'a' AND id > 1) ORDER BY name LIMIT 9",
        "town = 'a' ORDER BY name LIMIT 9",
        "town >= 'a' ORDER BY town, name LIMIT 9",
        "lower(name) > 'a' ORDER BY lower(name) LIMIT 9",
        "lower(name) = 'a'",
        "name LIKE 'a%'"
      })
  void indexServesRangesAndPages(String condition) throws SQLException {
    assertThat(String.join("\n", sql.run("EXPLAIN SELECT * FROM guest WHERE " + condition)))
        .contains("Index Cond")
        .doesNotContain("Sort");
  }

  /** By code point, each new name lies outside the range that the other transaction has read. */
  @ParameterizedTest
  @ValueSource(strings = {"PRIMARY KEY", ""})
  void rangesThatTwoTransactionsReadSeeEachOthersRows(String key) throws SQLException {
    sql.run("DROP TABLE IF EXISTS taken");
    sql.run("CREATE TABLE taken (name TEXT " + key + ")");
    try (TypedSession one = open("&transactionMode=optimistic");
        TypedSession other = open("&transactionMode=optimistic")) {
      for (TypedSession each : new TypedSession[] {one, other}) {
        each.connection().setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        each.connection().setAutoCommit(false);
        assertThat(each.run("SELECT name FROM taken WHERE name > ? AND name < ?", "a", "c"))
            .isEmpty();
      }
      one.run("INSERT INTO taken VALUES ('Ärger')");
      one.connection().commit();

      assertThatThrownBy(
              () -> {
                other.run("INSERT INTO taken VALUES ('Berg')");
                other.connection().commit();
              })
          .hasFieldOrPropertyWithValue("SQLState", "40001");
    }
  }

  @Test
  void catalogListsOnlyTheUsersIndexesAndSortsByCodePoint() throws SQLException {
    sql.run("CREATE TABLE tag (name VARCHAR(9) CONSTRAINT \"Z\" UNIQUE)");
    sql.run("CREATE UNIQUE INDEX a ON tag (lower(name::text))");
    sql.run("INSERT INTO tag VALUES ('a'), ('A') ON CONFLICT (lower(name)) DO NOTHING");

    assertThat(sql.run("SELECT indexname FROM pg_indexes WHERE tablename = 'tag' ORDER BY 1"))
        .containsExactly("Z", "a");
    try (ResultSet indexes =
        sql.connection().getMetaData().getIndexInfo(null, null, "tag", false, true)) {
      assertThat(List.of(indexes.next(), indexes.next(), indexes.next()))
          .containsExactly(true, true, false);
    }
  }

  @Test
  void defaultIsFixedOnceThereAreTables() throws SQLException {
    assertThatThrownBy(() -> sql.run("ALTER DATABASE SET default_collation = 'C'"))
        .hasFieldOrPropertyWithValue("SQLState", "55000");
    assertThat(sql.run("SELECT datlocprovider, daticulocale FROM pg_database"))
        .containsExactly("i de");
  }
}
