package dev.lockstep.cli.importer.sqlite;

import dev.lockstep.cli.importer.core.Import;
import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.ImportOptions;
import dev.lockstep.cli.importer.core.ImportReport;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;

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
      return new DatabaseCopy(source, file.toString(), options, report)
              .into(connection, Map.of(), progress)
          + report.text();
    }
  }
}
