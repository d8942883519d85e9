package dev.lockstep.liquibase;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The tokens of a stored definition, without its comments. Comparisons ignore case. */
record SqlTokens(List<MatchResult> tokens) {
  private static final Pattern TOKEN =
      Pattern.compile(
          "--[^\\n]*|/\\*.*?\\*/|(?:'[^']*')++|(?:\"[^\"]*\")++|(?:`[^`]*`)++|\\[[^]]*]"
              + "|[\\w$\\P{ASCII}]+|\\S",
          Pattern.DOTALL);

  static SqlTokens of(String sql) {
    return new SqlTokens(
        TOKEN
            .matcher(sql)
            .results()
            .filter(token -> !token.group().startsWith("--") && !token.group().startsWith("/*"))
            .toList());
  }

  static String quoted(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }

  int size() {
    return tokens.size();
  }

  /** Whether there is a token at the index that is one of these keywords or symbols. */
  boolean is(int index, String... words) {
    return index >= 0
        && index < size()
        && Stream.of(words).anyMatch(tokens.get(index).group()::equalsIgnoreCase);
  }

  /** Returns a token without its quotes. */
  String name(int index) {
    String token = tokens.get(index).group();
    String first = token.substring(0, 1);
    return switch (first) {
      case "\"", "`", "'" -> token.substring(1, token.length() - 1).replace(first + first, first);
      case "[" -> token.substring(1, token.length() - 1);
      default -> token;
    };
  }

  /**
   * Returns the tokens of an expression that can name columns: no strings, functions or keywords.
   */
  List<String> operands() {
    return IntStream.range(0, size())
        .filter(i ->
            !tokens.get(i).group().startsWith("'")
                && !is(i + 1, "(", ".")
                && !is(i - 1, "AS", "COLLATE"))
        .filter(i -> !isKeyword(i))
        .mapToObj(this::name)
        .toList();
  }

  private boolean isKeyword(int index) {
    // SQLite takes these as names where an expression begins.
    if (is(index, "ASC", "DESC", "END", "LIKE", "GLOB")) {
      return index > 0 && !is(index - 1, "(", ",", "WHERE", "AND", "OR", "<", "=", ">");
    }
    return is(index, "WHERE", "AND", "OR", "NOT", "IS", "NULL", "BETWEEN", "ESCAPE", "FROM")
        || is(index, "CASE", "WHEN", "THEN", "ELSE", "AS", "COLLATE", "DISTINCT");
  }

  /** Returns the tokens from the first opening parenthesis at or after the index. */
  SqlTokens fromParenthesis(int index) {
    int open = index;
    while (open < size() && !is(open, "(")) {
      open++;
    }
    return new SqlTokens(tokens.subList(open, size()));
  }

  /** Returns the comma-separated items in the first parentheses at or after the index. */
  List<SqlTokens> items(int index) {
    SqlTokens list = fromParenthesis(index);
    List<SqlTokens> items = new ArrayList<>();
    int begin = 1;
    int depth = 1;
    for (int i = 1; i < list.size() && depth > 0; i++) {
      if (depth == 1 && list.is(i, ",", ")")) {
        items.add(new SqlTokens(list.tokens.subList(begin, i)));
        begin = i + 1;
      }
      if (list.is(i, "(")) {
        depth++;
      } else if (list.is(i, ")")) {
        depth--;
      }
    }
    return items;
  }

  /** Whether a FROM clause names this table or view. */
  boolean selectsFrom(String table) {
    Deque<Boolean> outer = new ArrayDeque<>();
    boolean inFrom = false;
    boolean found = false;
    for (int i = 0; i < size(); i++) {
      int before = is(i - 1, ".") && name(i - 2).equalsIgnoreCase("main") ? i - 3 : i - 1;
      boolean isSource =
          inFrom && is(before, "FROM", "JOIN", ",", "(") && !is(before - 1, "DISTINCT");
      if (is(i, "(")) {
        outer.push(inFrom);
        inFrom = isSource;
      } else if (is(i, ")")) {
        inFrom = outer.pop();
      } else if (is(i, "FROM") && !is(i - 1, "DISTINCT")) {
        inFrom = true;
      } else if (is(i, "SELECT", "VALUES", "WHERE", "GROUP", "WINDOW", "ORDER", "LIMIT")) {
        inFrom = false;
      } else if (name(i).equalsIgnoreCase(table)) {
        if (is(i - 1, "WITH", "RECURSIVE") || (is(i + 1, "AS") && is(i + 2, "("))) {
          // A common table expression hides the table from here on.
          return found;
        }
        found |= isSource;
      }
    }
    return found;
  }
}
