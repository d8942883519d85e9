package dev.lockstep.sql.pipeline.inference;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.Map;

/** A group of SQL types that type inference treats alike. */
public enum Family {
  /** The type of the NULL literal. */
  NULL,
  BOOLEAN,
  INTEGER,
  /** Numbers that SQLite stores as INTEGER or REAL, depending on the value. */
  NUMERIC,
  REAL,
  TEXT,
  BLOB,
  /** Dates and times, stored as TEXT unless the application chose otherwise. */
  TEMPORAL,
  /** An unknown type. */
  ANY;

  /**
   * The families of well-known type names, such as DATE. For other names, the family follows from
   * SQLite's type affinity rules. The driver's {@code DeclaredType} makes such exceptions too.
   */
  private static final Map<String, Family> NAMED =
      Map.ofEntries(
          Map.entry("BOOLEAN", BOOLEAN),
          Map.entry("BOOL", BOOLEAN),
          Map.entry("BIT", BOOLEAN),
          Map.entry("LONG", INTEGER),
          Map.entry("NUMBER", NUMERIC),
          Map.entry("MONEY", NUMERIC),
          Map.entry("DATE", TEMPORAL),
          Map.entry("TIME", TEMPORAL),
          Map.entry("DATETIME", TEMPORAL),
          Map.entry("TIMESTAMP", TEMPORAL),
          Map.entry("TIMESTAMP WITH TIME ZONE", TEMPORAL),
          Map.entry("TIMESTAMPTZ", TEMPORAL),
          Map.entry("BINARY", BLOB),
          Map.entry("VARBINARY", BLOB));

  /**
   * Returns the family of a declared type such as {@code DECIMAL(10,2)}; ANY for an empty
   * declaration.
   */
  public static Family of(String declaration) {
    int parenthesis = declaration.indexOf('(');
    String name = parenthesis < 0 ? declaration : declaration.substring(0, parenthesis);
    String upper = SqlNames.upper(name.strip().replaceAll("\\s+", " "));
    Family named = NAMED.get(upper);
    return named != null ? named : byAffinity(upper);
  }

  /**
   * Returns the family of a type name by SQLite's affinity rules (sqlite.org/datatype3.html,
   * section 3.1).
   */
  private static Family byAffinity(String upper) {
    if (upper.contains("INT")) {
      return INTEGER;
    }
    if (upper.contains("CHAR") || upper.contains("CLOB") || upper.contains("TEXT")) {
      return TEXT;
    }
    if (upper.contains("BLOB")) {
      return BLOB;
    }
    if (upper.contains("REAL") || upper.contains("FLOA") || upper.contains("DOUB")) {
      return REAL;
    }
    // SQLite gives all remaining type names numeric affinity. But a column declared as UUID or
    // JSON, for example, can hold both strings and numbers, because SQLite converts only text that
    // looks numeric. Such types are therefore ANY.
    return upper.startsWith("NUM") || upper.startsWith("DEC") ? NUMERIC : ANY;
  }

  public boolean isNumber() {
    return this == BOOLEAN || this == INTEGER || this == NUMERIC || this == REAL;
  }

  boolean isInteger() {
    return this == BOOLEAN || this == INTEGER;
  }
}
