package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the calls of date functions that depend on the clock or on the time zone. */
public final class DateCalls {
  private static final Set<String> PRESENT = Set.of("now", "subsec", "subsecond");

  private static final Set<String> PLACE = Set.of("localtime", "utc");

  private static final Map<String, DateFunction> FUNCTIONS = new HashMap<>();

  static {
    for (DateFunction function : DateFunction.values()) {
      FUNCTIONS.put(function.sqlName(), function);
    }
  }

  private DateCalls() {}

  /** Returns the first function that makes a definition depend on the clock or zone, or null. */
  public static DateFunction firstUnstable(StatementShape definition) {
    return firstStored(definition, DateCalls::dependsOnNow);
  }

  /**
   * Whether the definition of a table or index may depend on the time zone. It may if it calls a
   * date function with the modifier {@code 'localtime'} or {@code 'utc'}, or with a modifier that
   * is not a literal, such as a column.
   */
  public static boolean mayStorePlace(StatementShape definition) {
    return firstStored(definition, DateCalls::mayTakePlace) != null;
  }

  /** Whether a definition calls one of the {@link ZoneFunctions} outside its defaults. */
  public static boolean storesSessionZone(StatementShape definition) {
    return storedCalls(definition).stream()
        .anyMatch(name -> ZoneFunctions.NAMES.contains(SqlNames.lower(definition.text(name))));
  }

  /** Whether lowered SQL calls one of the {@link ZoneFunctions} anywhere. */
  public static boolean readsSessionZone(String sql) {
    return ZoneFunctions.NAMES.stream().anyMatch(name -> sql.contains(name + "("));
  }

  /** Whether a text makes a date function depend on the clock or time zone. */
  public static boolean isEnvironment(String text) {
    return isPlace(text) || PRESENT.contains(SqlNames.lower(text));
  }

  /** Whether a text is a modifier that depends on the time zone. */
  public static boolean isPlace(String text) {
    return text != null && PLACE.contains(SqlNames.lower(text));
  }

  private interface Test {
    /**
     * Returns whether a call of a date function in the statement meets this test's condition.
     *
     * @param start the token index at which the call's arguments begin
     * @param ends for each opening parenthesis, the token index of the matching closing one
     */
    boolean test(StatementShape shape, DateFunction function, int start, int[] ends);
  }

  /**
   * Searches a DDL statement for a date function call that satisfies {@code test}, skipping DEFAULT
   * clauses. Returns the function of the first such call, or null.
   */
  private static DateFunction firstStored(StatementShape shape, Test test) {
    int[] ends = shape.endsOfParentheses();
    for (int name : storedCalls(shape)) {
      DateFunction function = FUNCTIONS.get(SqlNames.lower(shape.text(name)));
      if (function != null && test.test(shape, function, name + 2, ends)) {
        return function;
      }
    }
    return null;
  }

  /** Returns the token index of each name before a parenthesis, except in DEFAULT clauses. */
  private static List<Integer> storedCalls(StatementShape shape) {
    List<Integer> names = new ArrayList<>();
    int[] ends = shape.endsOfParentheses();
    for (int i = 0; i < shape.tokens().size(); i++) {
      if (shape.word(i).equals("DEFAULT") && shape.isSymbol(i + 1, '(')) {
        i = ends[i + 1];
      } else if (shape.tokens().get(i).isName() && shape.isSymbol(i + 1, '(')) {
        names.add(i);
      }
    }
    return names;
  }

  /** Whether a call depends on the clock or time zone, judging only by its literal arguments. */
  private static boolean dependsOnNow(
      StatementShape shape, DateFunction function, int start, int[] ends) {
    int argument = 0;
    int end = ends[start - 1];
    boolean empty = start >= end;
    for (int i = start; i < end; i++) {
      if (shape.isSymbol(i, '(')) {
        i = ends[i];
      } else if (shape.isSymbol(i, ',')) {
        argument++;
      } else if (isWholeArgument(shape, i, end)
          && function.dependsOnEnvironment(
              argument, SqlNames.lower(shape.text(i)), PRESENT, PLACE)) {
        return true;
      }
    }
    return function.isImplicitlyNow(empty ? 0 : argument + 1);
  }

  /**
   * Whether a date function call may depend on the time zone. It may if a modifier argument is
   * {@code 'localtime'} or {@code 'utc'}, or is not a literal.
   */
  private static boolean mayTakePlace(
      StatementShape shape, DateFunction function, int start, int[] ends) {
    int argument = 0;
    int end = ends[start - 1];
    for (int i = start; i < end; i++) {
      if (shape.isSymbol(i, ',')) {
        argument++;
      } else if (function.takesModifier(argument)
          && (!isWholeArgument(shape, i, end) || isPlace(shape.text(i)))) {
        return true;
      } else if (shape.isSymbol(i, '(')) {
        i = ends[i];
      }
    }
    return false;
  }

  private static boolean isWholeArgument(StatementShape shape, int index, int end) {
    boolean first = shape.isSymbol(index - 1, '(') || shape.isSymbol(index - 1, ',');
    boolean last = index + 1 == end || shape.isSymbol(index + 1, ',');
    return first && last && shape.tokens().get(index).type() == SqlToken.Type.STRING;
  }
}
