package dev.lockstep.jdbc.metadata;

import java.util.ArrayList;
import java.util.List;

/**
 * The details of a CREATE INDEX statement that SQLite's pragmas do not report.
 *
 * @param terms the indexed columns or expressions as written, without ASC or DESC
 * @param condition the WHERE clause of a partial index, otherwise null
 */
record IndexDeclaration(List<String> terms, String condition) {
  private static final IndexDeclaration NONE = new IndexDeclaration(List.of(), null);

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
    List<String> terms = new ArrayList<>();
    for (List<DriverSqlToken> part : parts.parts()) {
      int end = part.size();
      if (end > 1 && (part.get(end - 1).is("ASC") || part.get(end - 1).is("DESC"))) {
        end--;
      }
      if (end > 0) {
        terms.add(sql.substring(part.get(0).start(), part.get(end - 1).end()));
      }
    }
    boolean partial = parts.end() + 1 < tokens.size() && tokens.get(parts.end()).is("WHERE");
    return new IndexDeclaration(
        List.copyOf(terms),
        partial
            ? sql.substring(
                tokens.get(parts.end() + 1).start(), tokens.get(tokens.size() - 1).end())
            : null);
  }

  /** Returns the indexed column or expression at a one-based position, or null if there is none. */
  String term(int position) {
    return position <= terms.size() ? terms.get(position - 1) : null;
  }
}
