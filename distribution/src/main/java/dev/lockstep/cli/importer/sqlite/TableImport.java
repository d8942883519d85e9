package dev.lockstep.cli.importer.sqlite;

import dev.lockstep.cli.importer.core.Import;
import dev.lockstep.cli.importer.core.ImportException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** Copies everything in a SQLite file into a database that has none of its tables. */
public final class TableImport implements Import {
  private final Path file;
  private final StoredText texts;
  private final boolean acceptDanglingRows;

  /**
   * @param charset of texts that are not in UTF-8, as SQLite expects them
   * @param acceptDanglingRows whether rows may refer to others that are not there
   */
  public TableImport(Path file, Charset charset, boolean acceptDanglingRows) {
    this.file = file;
    this.texts = new StoredText(charset);
    this.acceptDanglingRows = acceptDanglingRows;
  }

  @Override
  public String run(Connection connection, Progress progress) throws SQLException, ImportException {
    try (Connection source = DriverManager.getConnection("jdbc:sqlite:" + file)) {
      // What others write into the file meanwhile is not seen.
      source.setAutoCommit(false);
      return new DatabaseCopy(source, file.toString(), texts, acceptDanglingRows)
          .into(connection, progress);
    }
  }
}
