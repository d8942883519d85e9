package dev.lockstep.importer.api;

/** An import ended early; the message says where in the source, why, and what has taken effect. */
public final class ImportException extends Exception {
  private static final long serialVersionUID = 1L;

  public ImportException(String message) {
    super(message);
  }

  public ImportException(String message, Throwable cause) {
    super(message, cause);
  }

  /**
   * Returns an exception whose message adds the file position and says that nothing was imported.
   */
  public ImportException at(SourcePosition place) {
    return new ImportException(place + ": " + getMessage() + "; nothing was imported", this);
  }

  /** Returns the message for an object that an import would create, and that the target has. */
  public static String exists(String kind, String name) {
    return "the database already has the %s %s; nothing was imported. Import into a new database, or drop the %1$s first"
        .formatted(kind, name);
  }

  /** Returns the refusal of a dump or backup of PostgreSQL's kind by a database of SQLite's. */
  public static ImportException needsPostgresKind(String file) {
    return new ImportException(
        file
            + " is of PostgreSQL's kind, and the database of SQLite's; import it after 'CREATE"
            + " DATABASE name sql_mode = standard'. Nothing was imported");
  }
}
