package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.Function;

/**
 * Hands out the serial keys that the leader has reserved for a step. A call gives NULL if none is
 * left, and SQLite then numbers the row above all reserved keys.
 *
 * <ul>
 *   <li>{@code lockstep_key(table)} returns the next key.
 *   <li>{@code lockstep_key(table, given)} returns the given key, or the next one if that is NULL.
 *   <li>{@code lockstep_statement_key(table)} returns one next key to all calls in a statement.
 * </ul>
 */
public final class SerialKeyFunction extends JavaFunction {
  public static final String NAME = "lockstep_key";
  static final String OF_STATEMENT = "lockstep_statement_key";

  private final StatementContext context;
  private final boolean isOfStatement;

  private SerialKeyFunction(StatementContext context, boolean isOfStatement) {
    this.context = context;
    this.isOfStatement = isOfStatement;
  }

  public static void register(Connection connection, StatementContext context) throws SQLException {
    Function.create(connection, NAME, new SerialKeyFunction(context, false), 1, 0);
    Function.create(connection, NAME, new SerialKeyFunction(context, false), 2, 0);
    Function.create(connection, OF_STATEMENT, new SerialKeyFunction(context, true), 1, 0);
  }

  /** Returns the SQL for the next key of a table, whose name is in lower case. */
  public static String next(String table) {
    return NAME + "(" + Words.string(table) + ")";
  }

  public static String givenOrNext(String table, String given) {
    return given.strip().equalsIgnoreCase("NULL")
        ? next(table)
        : NAME + "(" + Words.string(table) + ", " + given + ")";
  }

  public static String ofStatement(String table) {
    return OF_STATEMENT + "(" + Words.string(table) + ")";
  }

  /** Wraps a call whose key is used before a row is stored, so that SQLite cannot stand in. */
  public static String required(String call) {
    return "ifnull(" + call + ", " + ErrorFunction.NAME + "('no serial key is reserved'))";
  }

  @Override
  void call() throws SQLException {
    String table = String.valueOf(value_text(0));
    if (isOfStatement) {
      returnValue(context.keyOfStatement(table));
      return;
    }
    Object given = args() == 1 ? null : valueAt(1);
    if (given instanceof Long key) {
      context.numbers().skipKeysThrough(table, key);
    }
    returnValue(given == null ? context.numbers().nextKey(table) : given);
  }
}
