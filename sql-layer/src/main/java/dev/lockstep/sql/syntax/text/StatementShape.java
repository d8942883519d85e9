package dev.lockstep.sql.syntax.text;

import java.util.List;

/**
 * A statement's kind and main verb, derived from its tokens without validating it.
 *
 * @param sql one statement, from its first to its last token
 * @param tokens the statement's tokens
 * @param kind the kind, assuming the statement is valid; {@code PragmaRules} decides for a PRAGMA
 * @param verb the token index of the main verb after a WITH clause, otherwise 0
 */
public record StatementShape(String sql, List<SqlToken> tokens, StatementKind kind, int verb) {

  public static StatementShape of(String sql) {
    List<SqlToken> tokens = SqlTokens.of(sql);
    String first = word(sql, tokens, 0);
    int verb = first.equals("WITH") ? verbAfterWith(sql, tokens) : 0;
    return new StatementShape(sql, tokens, kind(word(sql, tokens, verb), sql, tokens), verb);
  }

  private static StatementKind kind(String verb, String sql, List<SqlToken> tokens) {
    return switch (verb) {
      case "INSERT", "REPLACE", "UPDATE", "DELETE" -> StatementKind.DML;
      case "CREATE", "ALTER", "DROP", "COMMENT" -> StatementKind.DDL;
      case "PRAGMA" -> StatementKind.PRAGMA_READ;
      case "SAVEPOINT", "RELEASE" -> StatementKind.SAVEPOINT_CONTROL;
      case "BEGIN", "COMMIT", "END" -> StatementKind.TRANSACTION_CONTROL;
      case "ROLLBACK" ->
          tokens.stream().anyMatch(token -> token.isWord(sql, "TO"))
              ? StatementKind.SAVEPOINT_CONTROL
              : StatementKind.TRANSACTION_CONTROL;
      case "VACUUM", "ANALYZE", "REINDEX" -> StatementKind.MAINTENANCE;
      case "EXPLAIN" -> StatementKind.EXPLAIN;
      default -> StatementKind.QUERY;
    };
  }

  /**
   * Returns the token index of the main verb, such as SELECT, after a WITH clause, or 0 if there is
   * none.
   */
  private static int verbAfterWith(String sql, List<SqlToken> tokens) {
    int depth = 0;
    for (int i = 1; i < tokens.size(); i++) {
      SqlToken token = tokens.get(i);
      if (token.isSymbol(sql, '(')) {
        depth++;
      } else if (token.isSymbol(sql, ')')) {
        depth--;
      } else if (depth == 0) {
        String word = word(sql, tokens, i);
        switch (word) {
          case "SELECT", "VALUES", "INSERT", "UPDATE", "DELETE" -> {
            return i;
          }
          case "REPLACE" -> {
            // Without INTO, REPLACE is the name of a common table expression.
            if (word(sql, tokens, i + 1).equals("INTO")) {
              return i;
            }
          }
          default -> {}
        }
      }
    }
    return 0;
  }

  /**
   * Returns the token at the index in upper case if it is an unquoted word, or else an empty
   * string.
   */
  public String word(int index) {
    return word(sql, tokens, index);
  }

  private static String word(String sql, List<SqlToken> tokens, int index) {
    if (index >= tokens.size() || tokens.get(index).type() != SqlToken.Type.WORD) {
      return "";
    }
    SqlToken token = tokens.get(index);
    return SqlNames.upper(sql.substring(token.start(), token.end()));
  }

  public boolean isSymbol(int index, char symbol) {
    return index < tokens.size() && tokens.get(index).isSymbol(sql, symbol);
  }

  /**
   * Returns the unquoted text of the token at the index, or an empty string if the index is past
   * the end.
   */
  public String text(int index) {
    return index < tokens.size() ? tokens.get(index).unquoted(sql) : "";
  }

  /**
   * Returns an array that maps the token index of each opening parenthesis to the index of its
   * closing parenthesis, or of the last token if it is unclosed.
   */
  public int[] endsOfParentheses() {
    int[] ends = new int[tokens.size()];
    int[] open = new int[tokens.size()];
    int depth = 0;
    for (int i = 0; i < ends.length; i++) {
      if (isSymbol(i, '(')) {
        ends[i] = ends.length - 1;
        open[depth++] = i;
      } else if (isSymbol(i, ')') && depth > 0) {
        ends[open[--depth]] = i;
      }
    }
    return ends;
  }

  /**
   * Counts the rows of the VALUES clause that begins at the given token.
   *
   * @param ends the result of {@link #endsOfParentheses}
   */
  public int rowsOfValues(int keyword, int[] ends) {
    int rows = 0;
    for (int i = keyword;
        (i == keyword || isSymbol(i, ',')) && isSymbol(i + 1, '(');
        i = ends[i + 1] + 1) {
      rows++;
    }
    return rows;
  }
}
