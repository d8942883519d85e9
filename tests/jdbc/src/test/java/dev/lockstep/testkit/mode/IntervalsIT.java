package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Period;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the script for intervals cannot ask PostgreSQL, such as older columns. */
@Tag("slow")
final class IntervalsIT {
  private static LocalCluster cluster;
  private static TypedSession sql;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory, 1);
    sql = TypedSession.open(cluster.jdbcUrl());
    // SQLite's mode declares this column as 0.2.0 did.
    sql.run("CREATE TABLE old (id INT, d INTERVAL)");
    sql.run("INSERT INTO old VALUES (1, '9 min'), (2, '10 min')");
    sql.run("ALTER DATABASE SET sql_mode = standard");
    sql.close();
    sql = TypedSession.open(cluster.jdbcUrl());
    sql.run("CREATE TABLE job (a TIMESTAMP, b TIMESTAMP, d INTERVAL)");
  }

  @AfterAll
  static void stop() throws SQLException {
    try {
      sql.close();
    } finally {
      cluster.close();
    }
  }

  @Test
  void olderColumnKeepsItsMeaningUntilItIsConverted() throws SQLException {
    sql.run("INSERT INTO old VALUES (3, 'soon')");
    sql.run("ALTER TABLE old ALTER id TYPE BIGINT");
    assertThat(sql.run("SELECT d::text AS written FROM old ORDER BY d"))
        .containsExactly("10 min", "9 min", "soon");
    sql.assertRefused("22007", "ALTER TABLE old ALTER d TYPE INTERVAL")
        .hasMessageContaining("soon");

    sql.run("DELETE FROM old WHERE id = 3");
    sql.run("ALTER TABLE old ALTER d TYPE INTERVAL");

    assertThat(sql.run("SELECT d::text AS written FROM old ORDER BY d"))
        .containsExactly("00:09:00", "00:10:00");
  }

  @Test
  void indexesServeComparisonsAndOrder() throws SQLException {
    sql.run("CREATE INDEX job_d ON job (d)");
    sql.run("CREATE INDEX job_took ON job ((b - a))");
    sql.run("CREATE INDEX job_half ON job ((d / 2))");

    assertThat(plan("SELECT * FROM job WHERE d > '1 day'")).contains("SEARCH", "job_d_interval");
    assertThat(plan("SELECT * FROM job WHERE d > INTERVAL '1 day'"))
        .contains("SEARCH", "job_d_interval");
    assertThat(plan("SELECT * FROM job ORDER BY d DESC")).doesNotContain("B-TREE");
    assertThat(plan("SELECT * FROM job WHERE b - a > INTERVAL '1 day'"))
        .contains("SEARCH", "job_took");
    assertThat(plan("SELECT * FROM job WHERE b - a > '1 day'")).contains("SEARCH", "job_took");
    assertThat(plan("SELECT * FROM job WHERE d / 2 = '1 day'")).contains("SEARCH", "job_half");
  }

  @Test
  void durationsAndPeriodsAreBoundAndRead() throws SQLException {
    Duration duration = Duration.ofHours(-49).plusNanos(1000);
    Period period = Period.of(1, 2, -3);
    try (PreparedStatement query =
        sql.connection().prepareStatement("SELECT ?::interval, ?::interval")) {
      query.setObject(1, duration);
      query.setObject(2, period);
      ResultSet row = query.executeQuery();
      row.next();

      assertThat(row.getString(1)).isEqualTo("-48:59:59.999999");
      assertThat(row.getObject(1, Duration.class)).isEqualTo(duration);
      assertThat(row.getObject(2, Period.class)).isEqualTo(period);
      assertThatThrownBy(() -> row.getObject(2, Duration.class)).isInstanceOf(SQLException.class);
      assertThatThrownBy(() -> row.getObject(1, Period.class)).isInstanceOf(SQLException.class);
    }
  }

  @Test
  void metadataNamesTheType() throws SQLException {
    try (PreparedStatement query =
            sql.connection().prepareStatement("SELECT b - a FROM job WHERE d = ?");
        ResultSet column = sql.connection().getMetaData().getColumns(null, null, "job", "d")) {
      column.next();

      assertThat(column.getString("TYPE_NAME")).isEqualTo("interval");
      assertThat(column.getInt("DATA_TYPE")).isEqualTo(Types.OTHER);
      assertThat(query.getMetaData().getColumnTypeName(1)).isEqualTo("interval");
      assertThat(query.getParameterMetaData().getParameterTypeName(1)).isEqualTo("INTERVAL");
    }
  }

  private static String plan(String query) throws SQLException {
    return sql.run("EXPLAIN QUERY PLAN " + query).toString();
  }
}
