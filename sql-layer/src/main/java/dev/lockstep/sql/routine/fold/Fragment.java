package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.runtime.compute.RaisedError;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.function.FunctionTable;
import dev.lockstep.sql.type.function.SqlFunction;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The tokens of an SQL expression, in the client's dialect or in SQLite's. */
record Fragment(Words words) {

  static Fragment of(String sql) {
    return new Fragment(new Words(sql, ClientTokens.of(sql)));
  }

  /** Returns an expression for a value that first evaluates others, for their errors. */
  static String after(Collection<String> others, String value) {
    return others.isEmpty()
        ? value
        : others.stream()
            .map(other -> " WHEN typeof(" + other + ") IS NULL THEN NULL")
            .collect(Collectors.joining("", "CASE", " ELSE " + value + " END"));
  }

  /** Returns all names and keywords in lower case. */
  Set<String> names() {
    return words.tokens().stream()
        .filter(SqlToken::isName)
        .map(token -> SqlNames.lower(token.unquoted(words.sql())))
        .collect(Collectors.toSet());
  }

  /** Returns a token without quotes if it is a name, or else an empty string. */
  String nameAt(int token) {
    return words.tokens().get(token).isName() ? words.unquoted(token) : "";
  }

  boolean hasQuery() {
    return IntStream.range(0, words.size()).anyMatch(this::opensQuery);
  }

  boolean hasParameter() {
    return words.tokens().stream().anyMatch(token -> token.type() == SqlToken.Type.VARIABLE);
  }

  /** Whether evaluating it twice may give two values. */
  boolean isVolatile() {
    return IntStream.range(0, words.size()).anyMatch(this::isVolatileCall);
  }

  /** Whether it would be noticed if the expression were not evaluated. */
  boolean hasEffect() {
    return isVolatile() || names().contains(RaisedError.FUNCTION);
  }

  /** Tells for each token whether it stands in a subquery. */
  boolean[] inSubquery() {
    boolean[] inside = new boolean[words.size()];
    int end = 0;
    for (int i = 0; i < inside.length; i++) {
      if (i >= end && opensQuery(i)) {
        end = words.close(i);
      }
      inside[i] = i < end;
    }
    return inside;
  }

  /**
   * Makes the volatile calls in subqueries depend on a value of the current row. SQLite runs an
   * uncorrelated subquery only once for all rows.
   */
  String correlatedWith(String row) {
    EditedText text = new EditedText(words.sql());
    boolean[] inside = inSubquery();
    for (int i = inside.length - 1; i >= 0; i--) {
      if (inside[i] && isVolatileCall(i)) {
        Span call = span(i, words.close(i + 1));
        text.replace(call, after(List.of(row), text.current(call)));
      }
    }
    return text.current();
  }

  /** Returns the text's part from one token through another. */
  Span span(int first, int last) {
    return new Span(words.tokens().get(first).start(), words.tokens().get(last).end());
  }

  private boolean opensQuery(int token) {
    return words.isSymbol(token, '(') && words.isOneOf(token + 1, "SELECT", "WITH", "VALUES");
  }

  private boolean isVolatileCall(int token) {
    if (!words.isSymbol(token + 1, '(')) {
      return false;
    }
    SqlFunction function = FunctionTable.find(SqlNames.lower(words.unquoted(token)));
    return function != null && function.isVolatile();
  }
}
