package dev.lockstep.importer.core;

import dev.lockstep.sql.runtime.value.BytesType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.CustomType;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The kind of values that a column's declared type expects from a file. */
public enum ColumnKind {
  /** Integers. SQLite also stores fractions in such columns. */
  WHOLE("number"),
  NUMBER("number"),
  /**
   * Floating-point numbers. For such a column, the import does not count rounding to the nearest
   * double as data loss.
   */
  REAL("number"),
  BOOLEAN("truth value"),
  DATE("date"),
  TIMESTAMP("date with a time"),
  TIME("time"),
  BLOB("blob in hexadecimal"),
  /** Text, and all unknown types, whose values SQLite converts by its own rules. */
  TEXT("text");

  private static final List<String> NUMBERS = List.of("NUMERIC", "DEC", "NUMBER", "MONEY", "FIXED");

  private final String noun;

  ColumnKind(String noun) {
    this.noun = noun;
  }

  /**
   * Returns the kind of a column with the given type.
   *
   * @param declaredType the type as written in CREATE TABLE; may be empty
   */
  public static ColumnKind of(String declaredType) {
    CustomType custom = ColumnType.of(declaredType).custom();
    if (custom != null) {
      return custom instanceof BytesType ? BLOB : TEXT;
    }
    String type = StoredTypeName.shown(declaredType).toUpperCase(Locale.ROOT).strip();
    String word = type.split("[ (]", 2)[0];
    if (Stream.of("CHAR", "CLOB", "TEXT", "POINT", "INTERVAL").anyMatch(type::contains)) {
      return TEXT;
    }
    if (type.contains("INT")) {
      return WHOLE;
    }
    if (type.contains("BLOB")) {
      return BLOB;
    }
    if (Stream.of("REAL", "FLOA", "DOUB").anyMatch(type::contains)) {
      return REAL;
    }
    return switch (word) {
      case "BOOL", "BOOLEAN" -> BOOLEAN;
      case "DATE" -> DATE;
      case "DATETIME", "TIMESTAMP", "TIMESTAMPTZ" -> TIMESTAMP;
      case "TIME" -> TIME;
      default -> NUMBERS.stream().anyMatch(word::startsWith) ? NUMBER : TEXT;
    };
  }

  /** Returns the noun that error messages use for a value of this kind. */
  public String noun() {
    return noun;
  }

  public boolean isNumber() {
    return this == WHOLE || this == NUMBER || this == REAL;
  }

  /**
   * Whether a column of this kind stores the number without losing digits.
   *
   * @param number an SQL literal
   */
  public boolean keeps(String number) {
    return this != WHOLE && this != NUMBER || ExactNumber.isKept(number);
  }

  public boolean isDate() {
    return this == DATE || this == TIMESTAMP;
  }

  public boolean isTemporal() {
    return isDate() || this == TIME;
  }
}
