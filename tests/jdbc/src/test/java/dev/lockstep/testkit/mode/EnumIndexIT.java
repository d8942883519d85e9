package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An index on an enum serves the order of its labels, also after they have changed. */
final class EnumIndexIT {
  private static final String COMPANIONS =
      "SELECT name FROM sqlite_schema WHERE type = 'index' AND name LIKE '%lockstep_key%'";

  private static LocalCluster cluster;
  private static TypedSession sql;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1);
    sql = TypedSession.open(cluster.jdbcUrl() + "?loginTimeout=3m");
    // With statistics, the planner would know that three rows are quickly sorted.
    sql.run("ALTER DATABASE SET auto_analyze = off");
  }

  @AfterAll
  static void stop() throws SQLException {
    sql.close();
    cluster.close();
  }

  @BeforeEach
  void createTickets() throws SQLException {
    sql.run("CREATE TYPE priority AS ENUM ('low', 'medium', 'high')");
    sql.run("CREATE TABLE ticket (id INT PRIMARY KEY, level priority NOT NULL, team INT NOT NULL)");
    sql.run("INSERT INTO ticket VALUES (3, 'high', 1), (1, 'low', 1), (2, 'medium', 1)");
    sql.run("CREATE INDEX by_level ON ticket (level)");
    sql.run("CREATE INDEX by_team ON ticket (team, level DESC)");
  }

  @AfterEach
  void dropTickets() throws SQLException {
    sql.run("DROP TYPE priority CASCADE");
    assertThat(sql.run(COMPANIONS)).isEmpty();
    sql.run("DROP TABLE ticket");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 1",
        "ALTER TYPE priority ADD VALUE 'urgent'",
        "ALTER TYPE priority ADD VALUE 'none' BEFORE 'low'",
        "ALTER TYPE priority ADD VALUE 'fair' AFTER 'low'",
        "DO $$ BEGIN ALTER TYPE priority ADD VALUE 'none' BEFORE 'low'; END $$",
        "BEGIN; ALTER TYPE priority ADD VALUE 'none' BEFORE 'low'; COMMIT",
        "BEGIN; ALTER TYPE priority ADD VALUE 'none' BEFORE 'low'; ROLLBACK",
        "ALTER TYPE priority RENAME VALUE 'high' TO 'acute'",
        "ALTER TYPE priority RENAME TO rank; ALTER TYPE rank RENAME TO priority",
        "ALTER TABLE ticket RENAME TO old; ALTER TABLE old RENAME TO ticket",
        "ALTER TABLE ticket RENAME level TO old; ALTER TABLE ticket RENAME old TO level",
        "ALTER TABLE ticket ALTER team TYPE BIGINT",
        "ALTER TABLE ticket ALTER level TYPE TEXT;"
            + " ALTER TABLE ticket ALTER level TYPE priority USING level::priority"
      })
  void indexServesTheOrderAfter(String change) throws SQLException {
    sql.run(change);

    assertServed("ORDER BY level", "1", "2", "3");
    assertServed("WHERE level > 'low' ORDER BY level", "2", "3");
    assertServed("WHERE level BETWEEN 'medium' AND 'medium'", "2");
    assertServed("WHERE team = 1 ORDER BY level DESC", "3", "2", "1");
    assertThat(sql.run(COMPANIONS)).hasSize(2);
    assertThat(sql.run("PRAGMA integrity_check")).containsExactly("ok");
  }

  @Test
  void labelAtTheEndRebuildsNothingAndIsIndexed() throws SQLException {
    List<String> before = sql.run(COMPANIONS);

    sql.run("ALTER TYPE priority ADD VALUE 'urgent'");
    sql.run("INSERT INTO ticket VALUES (4, 'urgent', 1)");

    assertThat(sql.run(COMPANIONS)).isEqualTo(before);
    assertServed("WHERE level >= 'high' ORDER BY level", "3", "4");
  }

  @Test
  void companionGoesWithItsIndex() throws SQLException {
    sql.run("DROP INDEX by_team");

    assertThat(sql.run(COMPANIONS)).hasSize(1);
  }

  private static void assertServed(String clauses, String... ids) throws SQLException {
    String query = "SELECT id FROM ticket " + clauses;
    assertThat(sql.run(query)).containsExactly(ids);
    assertThat(String.join("\n", sql.run("EXPLAIN QUERY PLAN " + query)))
        .contains("lockstep_key")
        .doesNotContain("TEMP B-TREE");
  }
}
