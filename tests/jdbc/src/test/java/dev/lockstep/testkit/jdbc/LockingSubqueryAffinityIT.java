package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** FOR UPDATE in a subquery keeps SQLite's affinities and collations. */
@Tag("slow")
final class LockingSubqueryAffinityIT {
  @RegisterExtension
  static final LockstepExtension NODE = LockstepExtension.oneNode().inSqliteMode();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE job SET state = 'x' WHERE id || '' IN (SELECT id FROM tag %s)",
        "UPDATE job SET state = 'x' WHERE id || '' = (SELECT id FROM tag %s)",
        "UPDATE job SET state = 'x' WHERE id + 0 IN (SELECT code FROM tag %s)",
        "DELETE FROM job WHERE (id, id) = (SELECT id, id FROM tag %s)",
        "DELETE FROM job WHERE id < 3 AND id || '' NOT IN (SELECT id FROM tag %s)",
        "DELETE FROM job WHERE id = 1 AND state NOT IN (SELECT name FROM tag %s)",
        "WITH x AS (SELECT name FROM tag %s)"
            + " UPDATE job SET state = 'x' FROM x WHERE x.name = state AND id = 1"
      })
  void lockingSubqueryComparesLikeAPlainOne(String write) throws SQLException {
    try (Connection connection = DriverManager.getConnection(NODE.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          DROP TABLE IF EXISTS job; DROP TABLE IF EXISTS tag;
          CREATE TABLE job (id INTEGER PRIMARY KEY, state TEXT DEFAULT 'new');
          CREATE TABLE tag (id INT, code TEXT, name TEXT COLLATE NOCASE);
          INSERT INTO job (id) VALUES (1), (2), (3); INSERT INTO tag VALUES (1, '1', 'NEW')
          """);
      connection.setAutoCommit(false);
      assertThat(statement.executeUpdate(write.formatted(""))).isOne();
      connection.rollback();
      assertThat(statement.executeUpdate(write.formatted("FOR UPDATE"))).isOne();
    }
  }
}
