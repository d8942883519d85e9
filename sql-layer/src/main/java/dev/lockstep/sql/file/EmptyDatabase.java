package dev.lockstep.sql.file;

import dev.lockstep.sql.catalog.CollationView;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.stored.InitialContent;
import dev.lockstep.sql.runtime.value.Collation;
import java.nio.file.Path;
import java.sql.SQLException;

/**
 * The choices that are made when a database is founded.
 *
 * @param standardMode whether it is of PostgreSQL's kind, and not of SQLite's
 * @param collation the default order of its texts
 */
public record EmptyDatabase(boolean standardMode, Collation collation) {
  public InitialContent content() {
    return new InitialContent(
        standardMode,
        collation.isIcu() ? new CollationView(CollationView.DEFAULT, collation).sql() : "");
  }

  /** Creates a file with the {@link #content} that a new database has in this format. */
  public void writeTo(Path file, int format) throws SQLException {
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      content().writeTo(writer, format);
    }
  }
}
