package dev.lockstep.jdbc.metadata;

import java.util.Locale;

/**
 * SQLite's type affinity, which follows from a column's declared type and determines how values are
 * converted when stored (https://sqlite.org/datatype3.html, section 3.1).
 */
public enum Affinity {
  INTEGER,
  TEXT,
  /** Stores values unchanged. SQLite calls this affinity BLOB. */
  NONE,
  REAL,
  NUMERIC;

  /** Returns the affinity of a declared type, applying SQLite's rules in order. */
  public static Affinity of(String declaration) {
    String upper = declaration.toUpperCase(Locale.ROOT);
    if (upper.contains("INT")) {
      return INTEGER;
    }
    if (upper.contains("CHAR") || upper.contains("CLOB") || upper.contains("TEXT")) {
      return TEXT;
    }
    if (upper.isBlank() || upper.contains("BLOB")) {
      return NONE;
    }
    return upper.contains("REAL") || upper.contains("FLOA") || upper.contains("DOUB")
        ? REAL
        : NUMERIC;
  }
}
