package dev.lockstep.testkit.jdbc;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a node of its own in SQLite's mode, for SQL that could stop it. */
abstract class FreshNodeFixture {
  private LocalCluster cluster;
  SqlSession sql;

  @BeforeEach
  final void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory, 1);
    cluster.awaitLeader(Duration.ofMinutes(5));
    sql = SqlSession.open(cluster.jdbcUrl());
  }

  final SqlSession anotherSession() throws SQLException {
    return SqlSession.open(cluster.jdbcUrl());
  }

  /** Switches the database to PostgreSQL's kind, which needs a new connection. */
  final void switchToStandardMode() throws SQLException {
    sql.run("ALTER DATABASE SET sql_mode = standard");
    sql.close();
    sql = SqlSession.open(cluster.jdbcUrl());
  }

  @AfterEach
  final void stop() throws SQLException {
    try {
      sql.close();
    } finally {
      cluster.close();
    }
  }
}
