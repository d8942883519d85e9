package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;

/**
 * The declared type of a parameter, a variable or a result. Nothing has been looked up.
 *
 * @param text the type as CAST takes it, without a schema. Modifiers are kept, although PostgreSQL
 *     ignores them for parameters and results
 * @param path the names before %TYPE or %ROWTYPE; otherwise one element, the type's name without
 *     modifiers and brackets
 * @param schema what qualifies the type of a variable, or null
 */
public record RoutineType(Kind kind, String text, List<String> path, String schema) {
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

  public RoutineType(Kind kind, String text, List<String> path) {
    this(kind, text, path, null);
  }

  /** Returns the type with a stored name in place of its schema and its first name. */
  public RoutineType withStoredName(String stored) {
    List<String> names = new ArrayList<>(path);
    names.set(0, stored);
    String rest = text.substring(Words.of(text).tokens().get(0).end());
    return SqlNames.same(stored, path.get(0))
        ? new RoutineType(kind, text, path)
        : new RoutineType(kind, SqlNames.quoted(stored) + rest, List.copyOf(names));
  }

  /** Whether it is {@code refcursor}. */
  public boolean isCursor() {
    return kind == Kind.NAMED && SqlNames.same(text, "refcursor");
  }

  /** Returns the last name of the path. */
  public String name() {
    return path.get(path.size() - 1);
  }
}
