package dev.lockstep.server.backup;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/**
 * Carries the settings of {@code ALTER DATABASE} through a plain backup, which lacks their table.
 * They travel in the manifest, so that the file holds only the user's tables.
 */
public final class BackupSettings {
  private BackupSettings() {}

  /** Reads the settings from a copy of the database, before it is made a plain file. */
  public static Map<String, String> read(Path file) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file)) {
      Map<String, String> settings = new HashMap<>(DatabaseSettings.read(connection).values());
      // The plain file records its SQL mode itself.
      settings.remove("sql_mode");
      settings.remove(DatabaseSettings.REPLACE_COPIES_AFTER);
      return settings;
    }
  }

  /**
   * Stores the settings in the file from which a new cluster is made.
   *
   * @throws BackupException if this version does not know a setting or its value
   */
  static void restore(Map<String, String> settings, Path file)
      throws BackupException, SQLException {
    if (settings.isEmpty()) {
      return;
    }
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      DatabaseSettings.createTable(writer);
      for (Map.Entry<String, String> setting : settings.entrySet()) {
        writer.execute(
            DatabaseSettings.change(
                SqlNames.lower(setting.getKey()), SqlNames.lower(setting.getValue())));
      }
    } catch (StatementException e) {
      throw new BackupException(
          "correct or remove a setting in the backup's manifest: " + e.error().message(), e);
    }
  }
}
