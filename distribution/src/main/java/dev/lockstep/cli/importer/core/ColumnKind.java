package dev.lockstep.cli.importer.core;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** What the declared type of a column says of the texts in a file. */
public enum ColumnKind {
  /** Also fractions, which SQLite stores there as well. */
  WHOLE("number"),
  NUMBER("number"),
  /** Always the nearest number of 64 bits, as in the program that wrote it. */
  REAL("number"),
  BOOLEAN("truth value"),
  DATE("date"),
  TIMESTAMP("date with a time"),
  TIME("time"),
  BLOB("blob in hexadecimal"),
  /** Whatever has no type of these, too: SQLite decides what becomes of it. */
  TEXT("text");

  private static final List<String> NUMBERS = List.of("NUMERIC", "DEC", "NUMBER", "MONEY", "FIXED");

  private final String noun;

  ColumnKind(String noun) {
    this.noun = noun;
  }

  /**
   * The kind of a column.
   *
   * @param declaredType as it stands in CREATE TABLE; may be empty
   */
  public static ColumnKind of(String declaredType) {
    String type = declaredType.toUpperCase(Locale.ROOT).strip();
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

  /** What a value is called. */
  public String noun() {
    return noun;
  }

  public boolean isNumber() {
    return this == WHOLE || this == NUMBER || this == REAL;
  }

  /**
   * Whether SQLite has the same number afterwards.
   *
   * @param number as SQLite writes it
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
