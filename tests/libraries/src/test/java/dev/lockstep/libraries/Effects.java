package dev.lockstep.libraries;

import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * What jobs have done, in a table in which it could stand twice. Public, since some libraries call
 * it by its name.
 */
public final class Effects {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private static volatile JdbcTemplate jdbc;

  private Effects() {}

  static void keepIn(DataSource dataSource) {
    jdbc = new JdbcTemplate(dataSource);
    jdbc.execute("CREATE TABLE IF NOT EXISTS effect (name TEXT)");
  }

  public static void add(String name) {
    jdbc.update("INSERT INTO effect VALUES (?)", name);
  }

  /** The names that begin so, sorted. */
  static List<String> of(String beginning) {
    return jdbc.queryForList(
        "SELECT name FROM effect WHERE name LIKE ? ORDER BY name", String.class, beginning + "%");
  }

  static void await(String beginning, int count) {
    org.awaitility.Awaitility.await().atMost(PATIENCE).until(() -> of(beginning).size() >= count);
  }
}
