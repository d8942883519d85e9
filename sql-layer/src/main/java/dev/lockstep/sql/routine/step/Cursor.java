package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A cursor variable. Its rows are read when it is opened. */
final class Cursor implements Variable {
  private static final String INVALID_NAME = "34000";
  private static final String DUPLICATE = "42P03";

  private final String name;

  /** Null for a {@code refcursor}, which gets its query from OPEN. */
  private final PlStatement.Cursor declaration;

  /** The variables that the declared query sees. */
  private final Scope declaredIn;

  /** Null while the cursor is closed. */
  private Table result;

  /** The number of the current row: 0 before the first, and one more than the last after it. */
  private long position;

  Cursor(String name, PlStatement.Cursor declaration, Scope declaredIn) {
    this.name = name;
    this.declaration = declaration;
    this.declaredIn = declaredIn;
  }

  /** Returns the cursor that a token names. */
  static Cursor at(Words words, int index, Scope scope) throws StatementException {
    if (index < words.size()
        && scope.namedBy(words.text(index, index + 1)) instanceof Cursor cursor) {
      return cursor;
    }
    throw Refusal.of(Refusal.SYNTAX, "syntax error: no cursor variable in " + words.sql());
  }

  /** Opens the cursor, given what follows its name: its arguments, or FOR and a query. */
  void open(Words words, int next, Evaluator evaluator, Scope scope) throws StatementException {
    if (result != null) {
      throw Refusal.of(DUPLICATE, "cursor \"" + name + "\" already in use");
    }
    int at = next + (words.are(next, "NO") ? 2 : words.are(next, "SCROLL") ? 1 : 0);
    if (words.are(at, "FOR") != (declaration == null) || at == words.size() - 1) {
      throw Refusal.of(
          Refusal.SYNTAX, "syntax error: OPEN needs FOR unless its cursor has a query");
    }
    result =
        declaration == null
            ? evaluator.rows(words.text(at + 1, words.size()), scope)
            : evaluator.rows(declaration.query(), withArguments(words, at, evaluator, scope));
    position = 0;
  }

  private Scope withArguments(Words words, int open, Evaluator evaluator, Scope scope)
      throws StatementException {
    List<PlStatement.Variable> parameters = declaration.parameters();
    List<Words.Range> items =
        words.isSymbol(open, '(') ? words.items(open + 1, words.close(open)) : List.of();
    if (items.size() != parameters.size()) {
      throw Refusal.of(
          Refusal.SYNTAX, "cursor \"%s\" takes %s arguments".formatted(name, parameters.size()));
    }
    Scope inner = new Scope(declaredIn, name);
    Assignments assignments = new Assignments(evaluator);
    for (PlStatement.Variable parameter : parameters) {
      inner.declare(parameter.name(), assignments.create(parameter, declaredIn));
    }
    for (int i = 0; i < items.size(); i++) {
      Matcher named =
          Pattern.compile("(?s)(\\w+)\\s*(?::=|=>)(.*)").matcher(words.text(items.get(i)));
      boolean isNamed = named.matches();
      String parameter = isNamed ? named.group(1) : parameters.get(i).name();
      String argument = isNamed ? named.group(2) : words.text(items.get(i));
      if (parameters.stream().noneMatch(each -> SqlNames.same(each.name(), parameter))
          || !(inner.find(List.of(parameter)) instanceof Variable.Scalar scalar)) {
        throw Refusal.of(Refusal.SYNTAX, "cursor \"" + name + "\" has no argument " + parameter);
      }
      scalar.value = evaluator.value(argument, scalar.type, scope);
    }
    return inner;
  }

  /** Closes the cursor, and returns all its rows. */
  Table close() throws StatementException {
    Table rows = opened();
    result = null;
    return rows;
  }

  /** Carries out a FETCH or MOVE. The result has the row on which it ends, if there is one. */
  Table move(Words words, Evaluator evaluator, Scope scope) throws StatementException {
    Table rows = opened();
    int size = rows.rows().size();
    int end = words.size() - (words.isOneOf(words.size() - 2, "FROM", "IN") ? 2 : 1);
    boolean hasDirection =
        end > 1
            && words.isOneOf(
                1, "NEXT", "PRIOR", "FIRST", "LAST", "ABSOLUTE", "RELATIVE", "FORWARD", "BACKWARD");
    int begin = hasDirection ? 2 : 1;
    long amount = 1;
    if (words.are(begin, "ALL")) {
      amount = size + 1L;
    } else if (begin < end) {
      String count = words.text(begin, end);
      amount = (Long) evaluator.required("a cursor's position", count, VariableType.INTEGER, scope);
    }
    String direction = hasDirection ? SqlNames.upper(words.text(1, 2)) : "FORWARD";
    long target =
        switch (direction) {
          case "FIRST" -> 1;
          case "LAST" -> size;
          case "ABSOLUTE" -> amount < 0 ? size + 1 + amount : amount;
          case "PRIOR", "BACKWARD" -> position - amount;
          default -> position + amount;
        };
    long from = position;
    position = Math.max(0, Math.min(size + 1L, target));
    List<List<Value>> current =
        position < 1 || position > size ? List.of() : List.of(rows.rows().get((int) position - 1));
    if (begin == end || !direction.matches("FORWARD|BACKWARD")) {
      return new Table(rows.columns(), current);
    } else if (words.are(0, "FETCH")) {
      throw Refusal.unsupported("FETCH cannot return several rows; use a loop");
    }
    long passed = Math.max(0, Math.abs(position - from) - (current.isEmpty() ? 1 : 0));
    return new Table(rows.columns(), current, passed);
  }

  private Table opened() throws StatementException {
    if (result == null) {
      throw Refusal.of(INVALID_NAME, "cursor \"" + name + "\" does not exist");
    }
    return result;
  }
}
