package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import java.util.List;
import java.util.Set;

/**
 * Parses the names in queries. The extended dialect accepts some words as names that only SQLite
 * reserves, and notes that they need quotes.
 */
final class NameParser {
  /** The reserved words that have no role in a query. */
  private static final Set<String> FREE_IN_QUERIES =
      Keywords.setOf(
          "ADD ALTER AUTOINCREMENT CHECK COMMIT DEFERRABLE FOREIGN INDEX NOTHING REFERENCES"
              + " TRANSACTION");

  private final TokenCursor tokens;

  NameParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  boolean atName() {
    return tokens.isName(0) || (tokens.isExtended() && FREE_IN_QUERIES.contains(tokens.peek()));
  }

  String name() throws StatementException {
    return atName() ? anyName() : tokens.name();
  }

  /** Reads a name after AS or a dot, where the extended dialect reserves no word. */
  String anyName() throws StatementException {
    if (!tokens.isExtended() || tokens.isName(0)) {
      return tokens.name();
    }
    int start = tokens.start();
    String name = tokens.anyName();
    tokens.respell(start, "`" + name + "`");
    return name;
  }

  /** Reads {@code (a, b)}. Returns an empty list unless a parenthesis comes next. */
  List<String> list() throws StatementException {
    return tokens.at("(") ? tokens.listInParentheses(this::name) : List.of();
  }
}
