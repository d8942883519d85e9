package dev.lockstep.sql.syntax.routine;

import java.util.List;

/**
 * The declared type of a parameter, a variable or a result. Nothing has been looked up.
 *
 * @param text the type as CAST takes it, without a schema. Modifiers are kept, although PostgreSQL
 *     ignores them for parameters and results
 * @param path the names before %TYPE or %ROWTYPE; otherwise one element, the type's name without
 *     modifiers and brackets
 */
public record RoutineType(Kind kind, String text, List<String> path) {
  public static final RoutineType VOID = new RoutineType(Kind.VOID, "void", List.of("void"));
  public static final RoutineType RECORD =
      new RoutineType(Kind.RECORD, "record", List.of("record"));

  public enum Kind {
    /** A built-in type, an enum, a domain, an array of these, or the name of a table. */
    NAMED,
    /** {@code table.column%TYPE} or {@code variable%TYPE}. */
    TYPE_OF,
    /** {@code table%ROWTYPE}. */
    ROW_OF,
    RECORD,
    VOID,
    TRIGGER
  }

  /** Returns the last name of the path. */
  public String name() {
    return path.get(path.size() - 1);
  }
}
