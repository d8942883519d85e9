package dev.lockstep.sql.pipeline;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An unknown name, parsed from an SQLite error message.
 *
 * @param kind the kind of object that was not found
 * @param message SQLite's message
 * @param start the name's start offset in the message
 * @param end the name's end offset in the message
 * @param table the table of an unknown column, or null if the message names none
 */
record UnknownName(Kind kind, String message, int start, int end, String table) {
  enum Kind {
    TABLE,
    COLUMN,
    FUNCTION,
    INDEX,
    TRIGGER,
    COLLATION,
    OTHER
  }

  private record Wording(Kind kind, Pattern pattern) {}

  private static final List<Wording> WORDINGS =
      List.of(
          wording(Kind.TABLE, "no such (?:table|view): (?<name>.+)"),
          wording(Kind.COLUMN, "no such column: \"(?<name>.+)\"(?: - should this be .*)?"),
          wording(Kind.COLUMN, "no such column: (?<name>.+)"),
          wording(Kind.COLUMN, "table (?<table>.+) has no column named (?<name>.+)"),
          wording(Kind.COLUMN, "unknown column \"(?<name>.+)\" in foreign key definition"),
          wording(Kind.COLUMN, "cannot join using column (?<name>.+) - column not present in .*"),
          wording(Kind.FUNCTION, "no such function: (?<name>.+)"),
          wording(Kind.INDEX, "no such index: (?<name>.+)"),
          wording(Kind.TRIGGER, "no such trigger: (?<name>.+)"),
          wording(Kind.COLLATION, "no such collation sequence: (?<name>.+)"),
          wording(Kind.OTHER, "no such (?:module|window|savepoint): (?<name>.+)"),
          wording(Kind.OTHER, "unknown database (?<name>.+)"));

  private static Wording wording(Kind kind, String pattern) {
    return new Wording(kind, Pattern.compile(pattern, Pattern.DOTALL));
  }

  /** Parses an error message; returns null if it does not report an unknown name. */
  static UnknownName of(String message) {
    for (Wording wording : WORDINGS) {
      Matcher matcher = wording.pattern().matcher(message);
      if (matcher.matches()) {
        boolean hasTable = wording.pattern().pattern().contains("<table>");
        return new UnknownName(
            wording.kind(),
            message,
            matcher.start("name"),
            matcher.end("name"),
            hasTable ? matcher.group("table") : null);
      }
    }
    return null;
  }

  /**
   * Returns the unknown name as spelled in the error message, including any table or schema
   * qualifier.
   */
  String name() {
    return message.substring(start, end);
  }

  /**
   * Returns the name without its qualifier. The result may be wrong if the name itself contains a
   * dot.
   */
  String lastPart() {
    return name().substring(name().lastIndexOf('.') + 1);
  }

  /**
   * Returns the error message as it would read if {@code part} were renamed to {@code other}.
   *
   * @param part the end of the unknown name, such as the column in {@code table.column}
   */
  String messageWith(String part, String other) {
    return message.substring(0, end - part.length()) + other + message.substring(end);
  }

  /** Whether {@code part} equals the name, with or without its qualifier. */
  boolean endsWith(String part) {
    String name = name();
    int before = name.length() - part.length();
    return !part.isEmpty()
        && before >= 0
        && name.regionMatches(true, before, part, 0, part.length())
        && (before == 0 || name.charAt(before - 1) == '.');
  }
}
