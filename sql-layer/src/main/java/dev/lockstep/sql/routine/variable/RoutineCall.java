package dev.lockstep.sql.routine.variable;

import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.ParameterNumbers;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.Routine.Parameter;
import dev.lockstep.sql.syntax.routine.RoutineText;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.function.StoredCall;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Matches the arguments of a call with a routine's parameters. */
public final class RoutineCall {

  private RoutineCall() {}

  /** Puts the arguments of a call in the order of the parameters, with null for missing ones. */
  public static List<String> arranged(StoredCall call, List<String> arguments) {
    List<String> all = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      int position = call.positions().get(i);
      while (all.size() <= position) {
        all.add(null);
      }
      all.set(position, withoutName(arguments.get(i)));
    }
    return all;
  }

  private static String withoutName(String argument) {
    if (!argument.stripLeading().startsWith(StoredCall.NAMED + "(")) {
      return argument;
    }
    Words words = new Words(argument, ClientTokens.of(argument));
    return words.size() > 5 ? words.text(4, words.size() - 1) : argument;
  }

  /** Returns an argument for each parameter, with defaults for those that are missing or null. */
  public static List<String> withDefaults(Routine routine, List<String> given)
      throws StatementException {
    List<String> all = new ArrayList<>();
    for (Parameter parameter : routine.arguments()) {
      String argument = all.size() < given.size() ? given.get(all.size()) : null;
      all.add(argument == null ? parameter.defaultValue() : argument);
    }
    if (given.size() > all.size() || all.contains(null)) {
      throw mismatch(routine);
    }
    return all;
  }

  public static void requireKind(Routine routine, Routine.Kind kind) throws StatementException {
    if (routine.kind() != kind) {
      throw Refusal.of(
          SqlState.WRONG_OBJECT_TYPE,
          routine.name()
              + (kind == Routine.Kind.FUNCTION
                  ? " is a procedure; use CALL"
                  : " is not a procedure; use SELECT"));
    }
  }

  public static StatementException mismatch(Routine routine) {
    return Refusal.of(
        SqlState.UNDEFINED_FUNCTION,
        "%s %s does not exist for these arguments; it takes (%s)"
            .formatted(
                SqlNames.lower(routine.kind().name()),
                routine.name(),
                routine.arguments().stream()
                    .map(
                        each -> (each.name() == null ? "" : each.name() + " ") + each.type().text())
                    .collect(Collectors.joining(", "))));
  }

  /**
   * Rewrites the calls that name their arguments, as in {@code f(b => 2)}, by position. If the
   * routine is overloaded, the names stay for the binder, as {@link StoredCall#NAMED}.
   */
  public static String withPositionalArguments(String sql, Routines routines)
      throws StatementException {
    String written = withQuotedNames(sql, routines);
    if (routines.isEmpty() || !(written.contains("=>") || written.contains(":="))) {
      return written;
    }
    Words words = new Words(written, ClientTokens.of(written));
    EditedText text = new EditedText(written);
    if (written.contains("?")) {
      // Bound values keep their numbers, wherever their arguments move.
      numberParameters(words, text, "?");
    }
    boolean hasNames = false;
    for (int i = words.size() - 2; i >= 0; i--) {
      if (words.isSymbol(i + 1, '(') && routines.has(words.unquoted(i))) {
        List<Routine> named = routines.named(words.unquoted(i));
        List<Words.Range> arguments = arguments(words, i + 1);
        if (arguments.stream().anyMatch(argument -> isNamed(words, argument))) {
          hasNames = true;
          text.replace(
              span(words, i + 2, arguments.get(arguments.size() - 1).end()),
              String.join(
                  ", ",
                  named.size() == 1
                      ? inOrder(named.get(0), words, arguments, text)
                      : withNames(words, arguments, text)));
        }
      }
    }
    return hasNames ? text.current() : written;
  }

  /** Quotes the names of called routines that only SQLite reserves, such as {@code add}. */
  private static String withQuotedNames(String sql, Routines routines) {
    String[] reserved =
        RoutineText.SQLITE_KEYWORDS.stream().filter(routines::has).toArray(String[]::new);
    if (reserved.length == 0 || sql.regionMatches(true, 0, "ALTER", 0, "ALTER".length())) {
      return sql;
    }
    Words words = new Words(sql, ClientTokens.of(sql));
    return words.replaceEach(i ->
        words.isOneOf(i, reserved) && words.isSymbol(i + 1, '(')
            ? Words.name(words.unquoted(i))
            : null);
  }

  /** Writes the bind parameters that have a prefix as {@code ?n}, and returns how many all are. */
  public static int numberParameters(Words words, EditedText text, String prefix) {
    ParameterNumbers numbers = new ParameterNumbers();
    for (int i = 0; i < words.size(); i++) {
      String token = words.text(i, i + 1);
      if (words.is(i, SqlToken.Type.VARIABLE) && !token.equals(":")) {
        int number = numbers.next(token);
        text.replace(span(words, i, i + 1), token.startsWith(prefix) ? "?" + number : token);
      }
    }
    return numbers.count();
  }

  private static List<String> inOrder(
      Routine routine, Words words, List<Words.Range> arguments, EditedText text)
      throws StatementException {
    List<String> names =
        routine.arguments().stream()
            .map(each -> SqlNames.lower(Objects.toString(each.name(), "")))
            .toList();
    String[] given = new String[names.size()];
    for (int i = 0; i < arguments.size(); i++) {
      Words.Range argument = arguments.get(i);
      boolean isNamed = isNamed(words, argument);
      checkOrder(words, arguments, i);
      int position = isNamed ? names.indexOf(SqlNames.lower(words.unquoted(argument.begin()))) : i;
      if (position < 0
          || position >= given.length
          || given[position] != null
          || argument.size() == 0) {
        throw mismatch(routine);
      }
      given[position] =
          text.current(span(words, argument.begin() + (isNamed ? 3 : 0), argument.end()));
    }
    return withDefaults(routine, Arrays.asList(given));
  }

  private static List<String> withNames(Words words, List<Words.Range> arguments, EditedText text)
      throws StatementException {
    List<String> all = new ArrayList<>();
    for (Words.Range argument : arguments) {
      checkOrder(words, arguments, all.size());
      if (argument.size() == 0) {
        throw Refusal.of(Refusal.SYNTAX, "syntax error: an argument is missing");
      }
      boolean isNamed = isNamed(words, argument);
      String value =
          text.current(span(words, argument.begin() + (isNamed ? 3 : 0), argument.end()));
      String name = Words.string(words.unquoted(argument.begin()));
      all.add(isNamed ? "%s(%s, %s)".formatted(StoredCall.NAMED, name, value) : value);
    }
    return all;
  }

  private static void checkOrder(Words words, List<Words.Range> arguments, int index)
      throws StatementException {
    if (index > 0
        && !isNamed(words, arguments.get(index))
        && isNamed(words, arguments.get(index - 1))) {
      throw Refusal.of(Refusal.SYNTAX, "a positional argument cannot follow a named one");
    }
  }

  private static boolean isNamed(Words words, Words.Range argument) {
    return argument.size() > 3
        && words.text(argument.begin() + 1, argument.begin() + 3).matches("=>|:=");
  }

  /** Splits at the commas outside parentheses and brackets. */
  private static List<Words.Range> arguments(Words words, int open) {
    List<Words.Range> arguments = new ArrayList<>();
    int first = open + 1;
    int depth = 1;
    for (int i = first; i < words.size() && depth > 0; i++) {
      depth += words.isSymbol(i, '(') || words.isSymbol(i, '[') ? 1 : 0;
      depth -= words.isSymbol(i, ')') || words.isSymbol(i, ']') ? 1 : 0;
      if (depth == 0 || (depth == 1 && words.isSymbol(i, ','))) {
        arguments.add(new Words.Range(first, i));
        first = i + 1;
      }
    }
    return arguments;
  }

  private static Span span(Words words, int begin, int end) {
    return new Span(words.tokens().get(begin).start(), words.tokens().get(end - 1).end());
  }
}
