package dev.lockstep.sql.file;

import dev.lockstep.sql.catalog.CollationView;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.value.Collation;
import java.nio.file.Path;
import java.sql.SQLException;

/**
 * What a new database begins with. Replicas write it, so it is part of the data format.
 *
 * @param standardMode whether it is of PostgreSQL's kind, and not of SQLite's
 * @param collation the default order of its texts
 */
public record EmptyDatabase(boolean standardMode, Collation collation) {
  /** Stores the kind, the collation and the settings that a new database has in this format. */
  public void writeTo(SqliteWriter writer, int format) throws SQLException {
    if (standardMode) {
      SqlMode.markStandard(writer.connection());
      DatabaseSettings.storeDefaultsIfNew(writer, format);
    }
    if (collation.isIcu()) {
      writer.execute(new CollationView(CollationView.DEFAULT, collation).sql());
    }
  }

  /** Like {@link #writeTo(SqliteWriter, int)}, for a new file. */
  public void writeTo(Path file, int format) throws SQLException {
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writeTo(writer, format);
    }
  }
}
