package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.bytecode.Instruction;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A parameter that is the pattern of LIKE or GLOB. SQLite searches an index for the pattern's
 * prefix only once the parameter is bound. So the statement is compiled with a sample pattern, and
 * the bounds of the sample's prefix in the bytecode stand for those of the actual prefix.
 *
 * @param number the parameter's number, counted from 0
 * @param special the wildcards and the escape character; the first matches any text
 */
record PatternParameter(int number, String special) {
  private static final String LIKE_WILDCARDS = "%_";
  private static final String GLOB_WILDCARDS = "*?[";

  /**
   * The start of every sample. For a prefix of digits, SQLite uses only indexes of TEXT columns. In
   * other columns a pattern can also match numbers, which lie outside the prefix's range.
   */
  private static final String SAMPLE_DIGITS = "7305918264019";

  /** Finds the patterns of a statement, except parameters that are used with different syntaxes. */
  static List<PatternParameter> allIn(List<Instruction> code, DataFlow data) throws SQLException {
    List<PatternParameter> uses = new ArrayList<>();
    for (Instruction op : code) {
      if ((op.calls("like") || op.calls("glob"))
          && argument(op, 0, data) instanceof Term.Parameter parameter) {
        uses.add(new PatternParameter(parameter.number(), specialOf(op, data)));
      }
    }
    return uses.stream()
        .distinct()
        .filter(use -> use.special.chars().noneMatch(Character::isDigit))
        .filter(use -> uses.stream().allMatch(o -> o.number != use.number || o.equals(use)))
        .toList();
  }

  private static Term argument(Instruction call, int index, DataFlow data) throws SQLException {
    List<Term> values = data.values(call.p2() + index, call, SqliteValues.BLOB);
    return values.size() == 1 ? values.get(0) : Term.Computed.UNKNOWN;
  }

  private static String specialOf(Instruction call, DataFlow data) throws SQLException {
    if (call.calls("glob")) {
      return GLOB_WILDCARDS;
    }
    // An escape character that is not a literal does not matter, because SQLite then uses no index.
    return call.p4().equals("like(3)") && argument(call, 2, data) instanceof Term.Literal escape
        ? LIKE_WILDCARDS + escape.constant()
        : LIKE_WILDCARDS;
  }

  /** Returns the sample. Its last character keeps SQLite from omitting the test of each row. */
  String sample() {
    return SAMPLE_DIGITS + number + "0" + special.charAt(0) + "0";
  }

  /** Returns the terms that the bounds of the sample's prefix stand for. */
  Map<String, Term> boundsOfSample() {
    return Map.of(
        SAMPLE_DIGITS + number + "0", new Term.PatternBound(this, false),
        SAMPLE_DIGITS + number + "1", new Term.PatternBound(this, true));
  }

  /** Returns a text with which all matches of the bound pattern begin. It may be empty. */
  String prefix(Object[] parameters) {
    if (number >= parameters.length || !(parameters[number] instanceof String pattern)) {
      return "";
    }
    int end = 0;
    while (end < pattern.length() && isPlain(pattern.charAt(end))) {
      end++;
    }
    return pattern.substring(0, end);
  }

  /** Whether the character matches only itself, and its successor is a character too. */
  private boolean isPlain(char c) {
    return c != 0 && c + 1 < Character.MIN_SURROGATE && special.indexOf(c) < 0;
  }

  /** Returns the inclusive lower or exclusive upper bound of the matches. Needs a prefix. */
  String bound(Object[] parameters, boolean upper) {
    String prefix = prefix(parameters);
    if (special.startsWith(LIKE_WILDCARDS)) {
      // LIKE ignores case in blobs too, among which capitals sort first.
      prefix = upper ? SqlNames.lower(prefix) : SqlNames.upper(prefix);
    }
    int last = prefix.length() - 1;
    return upper ? prefix.substring(0, last) + (char) (prefix.charAt(last) + 1) : prefix;
  }
}
