package dev.lockstep.testkit.soak;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;

/**
 * Rebuilds a table with Flyway. Each migration raises the version in every row, so a migration that
 * was lost, repeated or applied in part shows.
 */
final class Migrator {
  static final int ROWS = 100;
  private static final String REBUILD =
      """
      CREATE TABLE new_item (id INTEGER PRIMARY KEY, version INTEGER NOT NULL);
      INSERT INTO new_item SELECT id, version + 1 FROM item;
      DROP TABLE item;
      ALTER TABLE new_item RENAME TO item;
      CREATE INDEX item_version ON item (version);
      """;

  private final String url;
  private final Path scripts;
  private final SoakReport report;
  private int version;
  private CompletableFuture<Boolean> running;

  Migrator(String url, Path scripts, SoakReport report) {
    this.url = url;
    this.scripts = scripts;
    this.report = report;
  }

  /** Starts the next migration on another thread, and returns when Flyway reaches its script. */
  void begin() throws IOException {
    version++;
    Files.writeString(
        Files.createDirectories(scripts).resolve("V" + version + "__rebuild.sql"), REBUILD);
    CompletableFuture<Void> reached = new CompletableFuture<>();
    Callback signal =
        new BaseCallback() {
          @Override
          public boolean supports(Event event, Context context) {
            return event == Event.BEFORE_EACH_MIGRATE;
          }

          @Override
          public void handle(Event event, Context context) {
            reached.complete(null);
          }
        };
    running = CompletableFuture.supplyAsync(() -> migrate(signal));
    CompletableFuture.anyOf(reached, running).join();
  }

  /** Waits for the migration, repeats it if the fault made it fail, and checks the table. */
  void finish() throws SQLException {
    if (!running.join()) {
      Soak.await("migration " + version, () -> migrate());
    }
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery("SELECT count(*) FROM item WHERE version = " + version)) {
      row.next();
      if (row.getInt(1) != ROWS) {
        report.violation("migration " + version, row.getInt(1) + " of " + ROWS + " rows are right");
      }
    }
    report.count("Checked", "Flyway migrations");
  }

  private boolean migrate(Callback... callbacks) {
    try {
      Flyway.configure()
          .dataSource(url, null, null)
          .locations("filesystem:" + scripts)
          .baselineOnMigrate(true)
          .baselineVersion("0")
          .callbacks(callbacks)
          .load()
          .migrate();
      return true;
    } catch (FlywayException e) {
      report.exception(
          Throwables.getCausalChain(e).stream()
              .filter(SQLException.class::isInstance)
              .map(SQLException.class::cast)
              .findFirst()
              .orElseThrow(() -> e));
      return false;
    }
  }
}
