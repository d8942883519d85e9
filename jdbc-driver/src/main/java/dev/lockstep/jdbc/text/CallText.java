package dev.lockstep.jdbc.text;

import dev.lockstep.jdbc.metadata.DriverSqlToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The parts of the text that {@code prepareCall} was given.
 *
 * @param routine the routine's name as written, with its schema if it has one
 */
public record CallText(Form form, String routine, List<Argument> arguments) {
  public enum Form {
    /** {@code CALL p(?)} names a procedure. */
    STATEMENT,
    /** <code>{call p(?)}</code> names a procedure or a function. */
    ESCAPE,
    /** <code>{? = call f(?)}</code> names a function. The first marker stands for its result. */
    ESCAPE_WITH_RESULT
  }

  /**
   * An argument of the call.
   *
   * @param name the name in {@code name => value}, or null
   * @param firstMarker the index that the value's first {@code ?} has in the whole call
   */
  public record Argument(String name, String value, int firstMarker) {
    public boolean isMarker() {
      return value.equals("?");
    }

    public IntStream markers() {
      return IntStream.range(firstMarker, firstMarker + SqlText.countParameters(value));
    }
  }

  /** Returns the parts of a call, or null for any other text and for named or numbered markers. */
  public static CallText parse(String sql) {
    if (sql == null || SqlText.parameterNames(sql).stream().anyMatch(Objects::nonNull)) {
      return null;
    }
    List<DriverSqlToken> tokens = DriverSqlToken.of(sql);
    if (endsWith(tokens, ";")) {
      tokens = tokens.subList(0, tokens.size() - 1);
    }
    if (startsWith(tokens, "call")) {
      return parse(sql, Form.STATEMENT, tokens.subList(1, tokens.size()));
    }
    if (startsWith(tokens, "{", "call") && endsWith(tokens, "}")) {
      return parse(sql, Form.ESCAPE, tokens.subList(2, tokens.size() - 1));
    }
    if (startsWith(tokens, "{", "?", "=", "call") && endsWith(tokens, "}")) {
      return parse(sql, Form.ESCAPE_WITH_RESULT, tokens.subList(4, tokens.size() - 1));
    }
    return null;
  }

  private static CallText parse(String sql, Form form, List<DriverSqlToken> tokens) {
    int open = 0;
    while (open < tokens.size() && (tokens.get(open).isName() || tokens.get(open).is("."))) {
      open++;
    }
    if (open == 0
        || (open < tokens.size() && !(tokens.get(open).is("(") && endsWith(tokens, ")")))) {
      return null;
    }
    List<Argument> arguments = new ArrayList<>();
    int marker = form == Form.ESCAPE_WITH_RESULT ? 2 : 1;
    int start = open + 1;
    int depth = 0;
    boolean hasArguments = tokens.size() > open + 2;
    for (int i = start; hasArguments && i < tokens.size(); i++) {
      DriverSqlToken token = tokens.get(i);
      if (i == tokens.size() - 1 || (depth == 0 && token.is(","))) {
        if (i == start) {
          return null;
        }
        Argument argument = argument(sql, tokens.subList(start, i), marker);
        arguments.add(argument);
        marker += SqlText.countParameters(argument.value());
        start = i + 1;
      } else if (token.is("(") || token.is("[")) {
        depth++;
      } else if ((token.is(")") || token.is("]")) && --depth < 0) {
        return null;
      }
    }
    return new CallText(form, text(sql, tokens.subList(0, open)), arguments);
  }

  private static Argument argument(String sql, List<DriverSqlToken> tokens, int marker) {
    List<DriverSqlToken> rest = tokens.subList(1, tokens.size());
    return rest.size() > 2 && (startsWith(rest, "=", ">") || startsWith(rest, ":", "="))
        ? new Argument(tokens.get(0).text(), text(sql, rest.subList(2, rest.size())), marker)
        : new Argument(null, text(sql, tokens), marker);
  }

  /** Returns the routine's name without schema and quotes. */
  public String simpleName() {
    List<DriverSqlToken> parts = DriverSqlToken.of(routine);
    return parts.get(parts.size() - 1).text();
  }

  /** Returns a statement that has all markers of the call, that of the result included. */
  public String withAllMarkers() {
    String start = form == Form.ESCAPE_WITH_RESULT ? "SELECT ?, " : "CALL ";
    return start
        + routine
        + arguments.stream().map(Argument::value).collect(Collectors.joining(", ", "(", ")"));
  }

  private static String text(String sql, List<DriverSqlToken> tokens) {
    return sql.substring(tokens.get(0).start(), tokens.get(tokens.size() - 1).end());
  }

  private static boolean startsWith(List<DriverSqlToken> tokens, String... words) {
    return tokens.size() >= words.length
        && IntStream.range(0, words.length).allMatch(i -> tokens.get(i).is(words[i]));
  }

  private static boolean endsWith(List<DriverSqlToken> tokens, String symbol) {
    return !tokens.isEmpty() && tokens.get(tokens.size() - 1).is(symbol);
  }
}
