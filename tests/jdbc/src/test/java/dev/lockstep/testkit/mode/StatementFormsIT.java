package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL's forms with parameters, and beside SQLite's own spellings. */
@Tag("slow")
final class StatementFormsIT {
  private static LocalCluster cluster;
  private static TypedSession sql;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1);
    cluster.awaitLeader(Duration.ofMinutes(5));
    sql = TypedSession.open(cluster.jdbcUrl());
    sql.run("CREATE TABLE item (id INT PRIMARY KEY, name TEXT, tags TEXT[])");
    sql.run("INSERT INTO item VALUES (1, 'pen'), (2, 'ink'), (3, 'pen')");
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
  void driverAndServerFindTheSameParameters() throws SQLException {
    assertThat(sql.run("SELECT $a$?{;$a$, E'\\'?' FROM item WHERE id = ANY (ARRAY[?, ?])", 2, 9))
        .containsExactly("?{; '?");
    assertThat(
            sql.run("SELECT '{\"a\":1}'::jsonb ?? ?, cardinality((ARRAY[4, 5, 6])[?:3])", "a", 2))
        .containsExactly("true 2");
    assertThat(sql.run("SELECT[name]FROM[item]WHERE id<@most AND id>$least AND id=$id$", 3, 1, 2))
        .containsExactly("ink");
  }

  @Test
  void bracketsThatAreNoSubscriptQuoteAName() throws SQLException {
    sql.run("CREATE TABLE boxed(a[int], [b c][text])");
    assertThat(sql.run("SELECT count(*)[total], max(id)[id] FROM item[i]")).containsExactly("3 3");
    sql.assertRefused("42703", "SELECT tags[nope] FROM item");
  }

  @Test
  void movedParametersKeepTheirValues() throws SQLException {
    assertThat(
            sql.run(
                "SELECT DISTINCT ON (id % ?) id + ? FROM item WHERE id > ? ORDER BY id DESC",
                2, 10, 0))
        .containsExactly("13", "12");
    assertThat(sql.run("SELECT generate_series(?, ?) * ?", 2, 3, 10)).containsExactly("20", "30");
    LocalDate day = LocalDate.of(2026, 2, 28);
    assertThat(
            sql.run("SELECT d::date FROM generate_series(?, ?, '1 day') d", day, day.plusDays(1)))
        .containsExactly("2026-02-28", "2026-03-01");
  }

  @Test
  void boundStepIsNotRoundedToAnInteger() throws SQLException {
    for (Object step : new Object[] {new BigDecimal("1.5"), 1.5}) {
      assertThat(sql.run("SELECT generate_series(1, 4, ?)", step).stream().map(Double::valueOf))
          .containsExactly(1.0, 2.5, 4.0);
    }
  }

  @Test
  void triggerJoinsATableWithoutRowid() throws SQLException {
    sql.run("CREATE TABLE seat (n INT PRIMARY KEY) WITHOUT ROWID");
    sql.run("CREATE TABLE hall (size INT)");
    sql.run(
        """
        CREATE TRIGGER fill AFTER INSERT ON hall BEGIN
          INSERT INTO seat SELECT generate_series(1, new.size);
          DELETE FROM seat USING item WHERE id = n;
        END
        """);
    sql.run("INSERT INTO hall VALUES (4)");
    assertThat(sql.run("SELECT n FROM seat")).containsExactly("4");
  }
}
