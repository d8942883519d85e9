package dev.lockstep.sql.ddl.mode;

import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.util.EnumSet;
import java.util.Set;

/** A way in which SQLite's mode silently gives another result than the standard mode. */
enum ModeDifference {
  LENGTH("declared lengths are not checked"),
  NUMBER("numeric columns accept any value"),
  BOOLEAN("BOOLEAN columns accept any value"),
  UUID("UUID columns are neither checked nor normalised"),
  TIME("TIME columns are neither checked nor normalised"),
  NULL_KEY("a primary key without NOT NULL accepts NULL"),
  LETTER_CASE("upper(), lower() and ILIKE know only A to Z"),
  LIKE("LIKE ignores the case of A to Z"),
  EXTREME("greatest() and least() give NULL if any argument is NULL"),
  DIVISION("division by zero gives NULL, and whole decimals divide as integers"),
  DECIMAL("decimals are computed in floating point"),
  CAST("CAST neither rounds nor checks its value"),
  NULL_ORDER("NULL sorts first"),
  GROUPING("a column that is missing from GROUP BY comes from any row"),
  SUBQUERY("a scalar subquery ignores all rows but the first"),
  SUBSTRING("substr() counts negative positions from the end"),
  DOMAIN("a math function gives NULL for an invalid argument"),
  RANDOM("random() is an integer"),
  FORMAT("format() is printf()"),
  STATISTICS("variance() of one row is 0, and percentile_disc() rounds its position down"),
  JSON("->> can give a number");

  final String message;

  ModeDifference(String message) {
    this.message = message;
  }

  /**
   * Returns the differences that may affect a statement, judging by its tokens alone. A statement
   * with a name like {@code sqlite_schema} has none. It is taken for a query of the schema or of a
   * system table, and these mean the same in both modes.
   */
  static Set<ModeDifference> of(StatementShape shape) {
    Set<ModeDifference> found = EnumSet.noneOf(ModeDifference.class);
    Words words = new Words(shape.sql(), shape.tokens());
    for (int i = 0; i < words.size(); i++) {
      String word = shape.word(i);
      if (word.startsWith("SQLITE_")
          || word.startsWith("PRAGMA_")
          || (word.equals("LOCKSTEP") && words.isSymbol(i + 1, '.'))) {
        return Set.of();
      }
      ModeDifference difference = word.isEmpty() ? ofOperator(shape, i) : ofWord(word, words, i);
      if (difference != null) {
        found.add(difference);
      }
    }
    found.addAll(ColumnDeclarations.differences(shape));
    return found;
  }

  private static ModeDifference ofWord(String word, Words words, int index) {
    return switch (word) {
      case "LIKE" -> LIKE;
      case "ORDER" -> NULL_ORDER;
      case "GROUP" -> GROUPING;
      case "SELECT" ->
          index > 1
                  && words.isSymbol(index - 1, '(')
                  && !words.isOneOf(index - 2, "IN", "EXISTS", "FROM", "JOIN", "AS", "MATERIALIZED")
              ? SUBQUERY
              : null;
      default -> words.isSymbol(index + 1, '(') ? ofCall(word, words, index + 1) : null;
    };
  }

  private static ModeDifference ofCall(String function, Words words, int open) {
    return switch (function) {
      case "UPPER", "LOWER" -> LETTER_CASE;
      // The translator has already turned greatest() and least() into max() and min().
      case "MAX", "MIN" -> words.items(open + 1, words.close(open)).size() > 1 ? EXTREME : null;
      case "CAST" -> CAST;
      case "ROUND" -> DECIMAL;
      case "MOD" -> DIVISION;
      case "SUBSTR", "SUBSTRING" -> SUBSTRING;
      case "SQRT", "LN", "LOG", "LOG10", "POW", "POWER", "ASIN", "ACOS", "ACOSH", "ATANH" -> DOMAIN;
      case "RANDOM" -> RANDOM;
      case "FORMAT" -> FORMAT;
      case "VARIANCE", "PERCENTILE_DISC" -> STATISTICS;
      default -> null;
    };
  }

  private static ModeDifference ofOperator(StatementShape shape, int index) {
    int start = shape.tokens().get(index).start();
    if (shape.sql().startsWith("->>", start)) {
      return JSON;
    }
    return switch (shape.sql().charAt(start)) {
      case '/', '%' -> DIVISION;
      case '+', '-', '*' ->
          isFraction(shape, index - 1) || isFraction(shape, index + 1) ? DECIMAL : null;
      default -> null;
    };
  }

  private static boolean isFraction(StatementShape shape, int index) {
    return index >= 0
        && index < shape.tokens().size()
        && shape.tokens().get(index).type() == SqlToken.Type.NUMBER
        && shape.text(index).contains(".");
  }
}
