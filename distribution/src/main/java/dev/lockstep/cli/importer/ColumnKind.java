package dev.lockstep.cli.importer;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** What the declared type of a column says of the texts in a file. */
enum ColumnKind {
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
  static ColumnKind of(String declaredType) {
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
  String noun() {
    return noun;
  }

  boolean isNumber() {
    return this == WHOLE || this == NUMBER || this == REAL;
  }

  /**
   * Whether SQLite has the same number afterwards.
   *
   * @param number as SQLite writes it
   */
  boolean keeps(String number) {
    return this != WHOLE && this != NUMBER || ExactNumber.isKept(number);
  }

  boolean isDate() {
    return this == DATE || this == TIMESTAMP;
  }

  /** All ways in which its values may be written; the usual one of programs first. */
  List<Spelling> spellings(CsvFlags flags) {
    return switch (this) {
      case WHOLE, NUMBER, REAL ->
          Arrays.stream(NumberSpelling.values())
              .filter(s -> flags.decimal == null || s.option().endsWith(" " + flags.decimal))
              .map(Spelling.class::cast)
              .toList();
      case BOOLEAN -> List.of(new BooleanSpelling());
      case DATE, TIMESTAMP ->
          flags.dateFormat != null
              ? List.of(new GivenDates(flags.dateFormat, this == DATE))
              : List.of(
                  new DateSpelling(false, this == DATE), new DateSpelling(true, this == DATE));
      case TIME -> List.of(new TimeSpelling());
      case BLOB -> List.of(new HexSpelling());
      case TEXT -> List.of(Spelling.AS_WRITTEN);
    };
  }
}
