package dev.lockstep.importer.sqlite;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.ImportOptions;
import dev.lockstep.importer.api.Progress;
import dev.lockstep.importer.core.Import;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.dumpformat.GuardSettings;
import dev.lockstep.importer.shared.TargetSettings;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;

/** Imports a whole SQLite file into a database in which the file's tables do not exist yet. */
public final class TableImport implements Import {
  private static final String OTHER_KIND =
      "\n"
          + "The database speaks PostgreSQL's SQL, and enforces the declared types. To keep"
          + " SQLite's SQL, import into a database that was founded with --sql-mode sqlite, or with"
          + " 'CREATE DATABASE name sql_mode = sqlite'.";

  private final Path file;
  private final ImportOptions options;
  private final Map<String, String> manifest;

  /** Takes the settings in the file's manifest, which only a backup has. */
  public TableImport(Path file, ImportOptions options, Map<String, String> manifest) {
    this.manifest = manifest;
    this.file = file;
    this.options = options;
  }

  @Override
  public String run(Connection connection, Progress progress) throws SQLException, ImportException {
    try (Connection source = DriverManager.getConnection("jdbc:sqlite:" + file)) {
      // One read transaction gives a snapshot, even while an application writes the file.
      source.setAutoCommit(false);
      ImportReport report = new ImportReport();
      String advice =
          TargetSettings.of(connection).isStandardMode() && !SqlMode.hasMarkerView(source)
              ? OTHER_KIND
              : "";
      try {
        return new DatabaseCopy(source, file.toString(), options, report)
                .into(connection, GuardSettings.ofBackup(source, manifest), progress)
            + report.text()
            + advice;
      } catch (ImportException e) {
        throw new ImportException(e.getMessage() + advice, e);
      }
    }
  }
}
