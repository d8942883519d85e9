package dev.lockstep.jdbc.metadata;

import java.util.ArrayList;
import java.util.List;

/**
 * The details of a CREATE INDEX statement that SQLite's pragmas do not report.
 *
 * @param terms the indexed columns or expressions as written, without ASC or DESC
 * @param condition the WHERE clause of a partial index, otherwise null
 * @param isInverted whether the index is one {@code USING gin}, which has no order
 */
record IndexDeclaration(List<String> terms, String condition, boolean isInverted) {
  private static final IndexDeclaration NONE = new IndexDeclaration(List.of(), null, false);

  /** The function that a node writes around each key of an inverted index. */
  private static final String INVERTED_KEY = "lockstep_gin";

  /**
   * Parses a CREATE INDEX statement.
   *
   * @param sql the statement, or null for the implicit index of a constraint
   */
  static IndexDeclaration of(String sql) {
    if (sql == null) {
      return NONE;
    }
    List<DriverSqlToken> tokens = DriverSqlToken.of(sql);
    DeclarationParts parts = DeclarationParts.of(tokens, 0);
    List<DriverSqlToken> first = parts.parts().get(0);
    if (first.size() > 1 && first.get(0).is(INVERTED_KEY) && first.get(1).is("(")) {
      return ofInverted(sql, tokens, parts);
    }
    List<String> terms = new ArrayList<>();
    for (List<DriverSqlToken> part : parts.parts()) {
      int end = part.size();
      if (end > 1 && (part.get(end - 1).is("ASC") || part.get(end - 1).is("DESC"))) {
        end--;
      }
      if (end > 0) {
        terms.add(text(sql, part.subList(0, end)));
      }
    }
    boolean partial = parts.end() + 1 < tokens.size() && tokens.get(parts.end()).is("WHERE");
    return new IndexDeclaration(
        List.copyOf(terms),
        partial ? text(sql, tokens.subList(parts.end() + 1, tokens.size())) : null,
        false);
  }

  /** Reads {@code (lockstep_gin('gin', key), …) WHERE 0 = 1 [AND (condition)]}. */
  private static IndexDeclaration ofInverted(
      String sql, List<DriverSqlToken> tokens, DeclarationParts parts) {
    List<String> terms = new ArrayList<>();
    for (List<DriverSqlToken> call : parts.parts()) {
      List<DriverSqlToken> key = DeclarationParts.of(call, 0).parts().get(1);
      terms.add(key.size() == 1 ? key.get(0).text() : text(sql, key));
    }
    List<DriverSqlToken> condition = DeclarationParts.of(tokens, parts.end()).parts().get(0);
    return new IndexDeclaration(
        List.copyOf(terms), condition.isEmpty() ? null : text(sql, condition), true);
  }

  private static String text(String sql, List<DriverSqlToken> tokens) {
    return sql.substring(tokens.get(0).start(), tokens.get(tokens.size() - 1).end());
  }

  /** Returns the indexed column or expression at a one-based position, or null if there is none. */
  String term(int position) {
    return position <= terms.size() ? terms.get(position - 1) : null;
  }
}
