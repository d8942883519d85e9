package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Prints a routine's definition in one uniform layout, with the body as it was written.
 *
 * @param types gives the text for each type of the signature
 */
public record RoutineText(Routine routine, Function<RoutineType, String> types) {
  /**
   * The words that a definition would misread as keywords, and the reserved ones that are common as
   * names.
   */
  private static final Set<String> KEYWORDS =
      Set.of(
          "in",
          "out",
          "inout",
          "variadic",
          "table",
          "default",
          "all",
          "only",
          "if",
          "user",
          "order",
          "group",
          "from",
          "to",
          "end",
          "limit",
          "offset");

  /** The likely names of routines that only SQLite reserves. */
  public static final List<String> SQLITE_KEYWORDS =
      List.of("add", "nothing", "index", "transaction", "commit", "delete");

  public RoutineText(Routine routine) {
    this(routine, RoutineType::text);
  }

  /** Quotes a name if it needs quotes. */
  public static String name(String name) {
    return QualifiedName.inMessage(name).matches("([a-z_][a-z0-9_]*\\.)?[a-z_][a-z0-9_]*")
            && name.indexOf('.') < 0
            && !KEYWORDS.contains(name)
        ? name
        : SqlNames.quoted(name);
  }

  /** Returns the CREATE statement for a routine of this name. */
  public String definition(String name) {
    String quote = "$$";
    for (int i = 1; (routine.source() + "$").contains(quote); i++) {
      quote = "$body" + i + "$";
    }
    return "CREATE %s %s(%s)".formatted(routine.kind(), name(name), parameters())
        + (result().isEmpty() ? "" : " RETURNS " + result())
        + "\nLANGUAGE "
        + SqlNames.lower(routine.language().name())
        + (routine.volatility() == Routine.Volatility.VOLATILE ? "" : " " + routine.volatility())
        + (routine.isStrict() ? " STRICT" : "")
        + (routine.isSecurityDefiner() ? " SECURITY DEFINER" : "")
        + searchPath(routine.searchPath())
        + " AS "
        + quote
        + routine.source()
        + quote;
  }

  /** Returns a blank and the clause that sets a path, or nothing for null. */
  public static String searchPath(List<String> path) {
    return path == null
        ? ""
        : path.stream()
            .map(Words::string)
            .collect(Collectors.joining(", ", " SET search_path TO ", ""));
  }

  public String parameters() {
    return list(each -> each.mode() != Routine.Mode.TABLE);
  }

  /** Returns what follows RETURNS; empty for a procedure. */
  public String result() {
    String columns = list(each -> each.mode() == Routine.Mode.TABLE);
    if (!columns.isEmpty()) {
      return "TABLE(" + columns + ")";
    }
    return routine.kind() == Routine.Kind.FUNCTION
        ? (routine.returnsSet() ? "SETOF " : "") + types.apply(routine.returns())
        : "";
  }

  private String list(Predicate<Routine.Parameter> test) {
    return routine.parameters().stream()
        .filter(test)
        .map(this::parameter)
        .collect(Collectors.joining(", "));
  }

  private String parameter(Routine.Parameter parameter) {
    return (parameter.isOutput() && parameter.mode() != Routine.Mode.TABLE
            ? parameter.mode() + " "
            : "")
        + (parameter.name() == null ? "" : name(parameter.name()) + " ")
        + types.apply(parameter.type())
        + (parameter.defaultValue() == null ? "" : " DEFAULT " + parameter.defaultValue());
  }
}
