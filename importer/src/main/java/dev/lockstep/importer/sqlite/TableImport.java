package dev.lockstep.importer.sqlite;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.ImportOptions;
import dev.lockstep.importer.api.Progress;
import dev.lockstep.importer.core.Import;
import dev.lockstep.importer.core.ImportReport;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** Imports a whole SQLite file into a database in which the file's tables do not exist yet. */
public final class TableImport implements Import {
  private final Path file;
  private final ImportOptions options;

  public TableImport(Path file, ImportOptions options) {
    this.file = file;
    this.options = options;
  }

  @Override
  public String run(Connection connection, Progress progress) throws SQLException, ImportException {
    try (Connection source = DriverManager.getConnection("jdbc:sqlite:" + file)) {
      // One read transaction gives a snapshot, even while an application writes the file.
      source.setAutoCommit(false);
      ImportReport report = new ImportReport();
      return new DatabaseCopy(source, file.toString(), options, report).into(connection, progress)
          + report.text();
    }
  }
}
