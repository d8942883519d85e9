package dev.lockstep.jdbc.metadata;

import java.util.Locale;

/**
 * What SQLite makes of the values in a column, by the type in its declaration
 * (https://sqlite.org/datatype3.html, section 3.1).
 */
public enum Affinity {
  INTEGER,
  TEXT,
  /** Values stay as they are; SQLite calls it BLOB. */
  NONE,
  REAL,
  NUMERIC;

  /** SQLite's own rules, in their order. */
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
