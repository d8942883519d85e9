package dev.lockstep.testkit.migrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import liquibase.Liquibase;
import liquibase.database.Database;
import liquibase.database.DatabaseFactory;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.ClassLoaderResourceAccessor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Change logs that were written for other databases, as JHipster generates them. */
@Tag("slow")
final class LiquibaseChangesIT {
  /** The constraint that Lockstep adds to a VARCHAR. */
  private static final String LENGTH_CHECK = "CHECK \\(/\\* lockstep VARCHAR.*? <= \\d+\\)";

  @TempDir Path directory;

  @Test
  void sequencesTimestampsAndForeignKeysAreWhatTheChangeLogSays() throws Exception {
    try (LocalCluster node = LocalCluster.start(directory, 1);
        Connection connection = DriverManager.getConnection(node.jdbcUrl());
        Statement statement = connection.createStatement()) {
      Database database =
          DatabaseFactory.getInstance()
              .findCorrectDatabaseImplementation(
                  new JdbcConnection(DriverManager.getConnection(node.jdbcUrl())));
      new Liquibase("liquibase/as-written.xml", new ClassLoaderResourceAccessor(), database)
          .update();
      database.close();

      try (ResultSet row = statement.executeQuery("SELECT NEXT VALUE FOR sequence_generator")) {
        assertThat(row.next()).isTrue();
        assertThat(row.getLong(1)).isEqualTo(1050);
      }
      try (ResultSet row = statement.executeQuery("SELECT group_concat(id) FROM ticket")) {
        assertThat(row.next()).isTrue();
        assertThat(row.getString(1)).isEqualTo("7,8");
      }
      statement.execute(
          "INSERT INTO job (id, began, ended) VALUES (1, '2026-01-31 10:00:00',"
              + " CURRENT_TIMESTAMP)");
      try (ResultSet row = statement.executeQuery("SELECT began, ended FROM job")) {
        assertThat(row.next()).isTrue();
        assertThat(row.getObject(1)).isEqualTo(Timestamp.valueOf("2026-01-31 10:00:00"));
        assertThat(row.getObject(2)).isInstanceOf(Timestamp.class);
      }
      SQLException orphan =
          catchThrowableOfType(
              SQLException.class,
              () -> statement.execute("INSERT INTO job (id, region_id) VALUES (2, 7)"));
      assertThat(orphan.getSQLState()).isEqualTo("23503");

      try (ResultSet row =
          statement.executeQuery("SELECT sql FROM sqlite_schema WHERE name = 'worker'")) {
        assertThat(row.next()).isTrue();
        assertThat(row.getString(1).replaceAll(LENGTH_CHECK, "").replaceAll("\\s+", " "))
            .contains(
                "badge VARCHAR(9) NOT NULL",
                "state VARCHAR(9) DEFAULT 'idle'",
                "CONSTRAINT pk_worker PRIMARY KEY (job_id, name)");
      }
      statement.execute("INSERT INTO worker (job_id, name, badge) VALUES (1, 'Ann', 'a')");
      SQLException twice =
          catchThrowableOfType(
              SQLException.class,
              () -> statement.execute("INSERT INTO worker VALUES (1, 'Ben', 'a', NULL)"));
      assertThat(twice.getSQLState()).isEqualTo("23505");

      // The row violates all three dropped keys.
      statement.execute("INSERT INTO shift VALUES (1, 8, 77)");
      try (ResultSet row = statement.executeQuery("SELECT group_concat(quote(hours)) FROM shift")) {
        assertThat(row.next()).isTrue();
        assertThat(row.getString(1)).isEqualTo("8,8");
      }
    }
  }
}
