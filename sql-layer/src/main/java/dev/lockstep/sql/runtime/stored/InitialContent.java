package dev.lockstep.sql.runtime.stored;

import java.sql.SQLException;

/**
 * What a new database begins with. Replicas write it, so it is part of the data format.
 *
 * @param standardMode whether the database is of PostgreSQL's kind, and not of SQLite's
 * @param collationView the stored form of the view of its default collation; empty for none
 */
public record InitialContent(boolean standardMode, String collationView) {
  /** Stores the kind, the collation and the settings that a new database has in this format. */
  public void writeTo(InternalTables.Writer writer, int format) throws SQLException {
    if (standardMode) {
      SqlMode.markStandard(writer.connection());
      DatabaseSettings.storeDefaultsIfNew(writer, format);
    }
    if (!collationView.isEmpty()) {
      writer.execute(collationView);
    }
  }
}
