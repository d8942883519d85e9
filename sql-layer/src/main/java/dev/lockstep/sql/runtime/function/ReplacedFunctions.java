package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.Function;
import org.sqlite.SQLiteConnection;
import org.sqlite.core.DB;

/**
 * Replaces SQLite's time, random and C-library math functions on a connection with deterministic
 * ones driven by a {@link StatementContext}. The replacements also apply in defaults, triggers,
 * views, generated columns and indexes.
 *
 * <p>The native side of the functions is freed by SQLite when the connection is closed.
 */
public final class ReplacedFunctions implements AutoCloseable {
  /** SQLite's codes of types (sqlite.org/c3ref/c_blob.html). */
  private static final int INTEGER = 1;

  private static final int FLOAT = 2;
  private static final int TEXT = 3;
  private static final int BLOB = 4;

  /**
   * The flag that registers a function for all text encodings: together with the SQLITE_UTF16 that
   * sqlite-jdbc adds, it gives SQLITE_ANY. If an extension function were replaced only for UTF-16,
   * the original would still be called for UTF-8.
   */
  static final int ALL_ENCODINGS = 1;

  private final StatementContext context;
  private final PlainSqlite plain;

  private ReplacedFunctions(StatementContext context) throws SQLException {
    this.context = context;
    this.plain = new PlainSqlite();
  }

  /** The source of {@code last_insert_rowid()}, {@code changes()} and {@code total_changes()}. */
  public enum Session {
    /**
     * The mode of the writer connection. {@code last_insert_rowid()} and {@code changes()} keep
     * SQLite's implementation, so that they are correct inside triggers; {@code total_changes()} is
     * offset by the value in the {@link StatementContext}. Functions whose results may differ
     * between nodes are refused.
     */
    OF_THE_CONNECTION,
    /**
     * The mode of connections other than the writer. {@code last_insert_rowid()}, {@code changes()}
     * and {@code total_changes()} return the client session's values from the {@link
     * StatementContext}.
     */
    OF_THE_CLIENT
  }

  public static ReplacedFunctions register(
      Connection connection, StatementContext context, Session session) throws SQLException {
    ReplacedFunctions functions = new ReplacedFunctions(context);
    try {
      functions.registerTime(connection);
      functions.registerChance(connection);
      functions.registerMathematics(connection);
      functions.registerSession(connection, session);
      registerRefused(connection, session);

      LockFunction.register(connection, context);
      StatisticFunction.register(connection);
      ErrorFunction.register(connection);
      if (session == Session.OF_THE_CLIENT) {
        NextValueFunction.register(connection, context, false);
        ValueFunctions.register(connection, context);
        FunctionFamilies.register(connection, format -> true);
        CurrentValueFunctions.register(connection, context);
        SerialKeyFunction.register(connection, context);
        RolesFunction.register(connection, context);
        AccessFunctions.register(connection, context);
        SettingFunction.register(connection, context);
        HeldValues.register(connection, context);
        SkipsFunction.register(connection, context);
        ZoneFunctions.register(connection, context, format -> true);
        ForeignKeysFunction.register(connection, () -> true);
      }
      return functions;
    } catch (SQLException | RuntimeException | Error failure) {
      functions.close();
      throw failure;
    }
  }

  private void registerTime(Connection connection) throws SQLException {
    for (DateFunction function : DateFunction.values()) {
      Function.create(
          connection,
          function.sqlName(),
          new DateCall(function),
          function.argumentCount(),
          // Declare the date functions deterministic, as SQLite does for its own. Otherwise indexes
          // and generated columns could not use them.
          Function.FLAG_DETERMINISTIC);
    }
    create(connection, "current_date", new Call(call -> call.answer(context.currentDate())));
    create(connection, "current_time", new Call(call -> call.answer(context.currentTime())));
    create(
        connection, "current_timestamp", new Call(call -> call.answer(context.currentTimestamp())));
  }

  private void registerChance(Connection connection) throws SQLException {
    create(connection, "random", new Call(call -> call.answer(context.random().nextForSql())));
    Function.create(connection, "randomblob", new RandomBlob(), 1, 0);
  }

  private void registerMathematics(Connection connection) throws SQLException {
    for (MathFunction function : MathFunction.values()) {
      Function.create(
          connection,
          function.sqlName(),
          new MathCall(function),
          function.argumentCount(),
          Function.FLAG_DETERMINISTIC);
    }
  }

  private void registerSession(Connection connection, Session session) throws SQLException {
    if (session == Session.OF_THE_CONNECTION) {
      DB database = ((SQLiteConnection) connection).getDatabase();
      create(
          connection,
          "total_changes",
          new Call(call ->
              call.answer(
                  context.totalChanges() + database.total_changes() - context.capturedChanges())));
      return;
    }
    create(
        connection, "last_insert_rowid", new Call(call -> call.answer(context.lastInsertRowid())));
    create(connection, "changes", new Call(call -> call.answer(context.changes())));
    create(connection, "total_changes", new Call(call -> call.answer(context.totalChanges())));
  }

  /**
   * Replaces each forbidden SQL function with one that fails when called. This catches calls that
   * statement analysis cannot see. Such a call may be in a trigger created after the analysis, or
   * in a CHECK constraint that ALTER TABLE or an integrity check evaluates.
   */
  private static void registerRefused(Connection connection, Session session) throws SQLException {
    for (RefusedFunction function : RefusedFunction.values()) {
      boolean refused =
          function.scope() == RefusedFunction.Scope.UNSAFE
              || (function.scope() == RefusedFunction.Scope.OF_THE_NODE
                  && session == Session.OF_THE_CONNECTION);
      if (refused) {
        for (int argumentCount : function.argumentCounts()) {
          Function.create(
              connection,
              function.sqlName(),
              new RefusedCall(function),
              argumentCount,
              ALL_ENCODINGS);
        }
      }
    }
  }

  /**
   * Replaces the SQL functions that return SQLite's version with functions that fail when called.
   */
  public static void refuseVersions(Connection connection) throws SQLException {
    for (RefusedFunction function : RefusedFunction.values()) {
      if (function.scope() == RefusedFunction.Scope.OF_THE_VERSION) {
        // Declare the replacement as deterministic. An existing index may call fts5_source_id(),
        // and SQLite cannot load a schema in which an index calls a non-deterministic function.
        Function.create(
            connection,
            function.sqlName(),
            new RefusedCall(function),
            0,
            ALL_ENCODINGS | Function.FLAG_DETERMINISTIC);
      }
    }
  }

  private static void create(Connection connection, String name, Call call) throws SQLException {
    Function.create(connection, name, call, 0, 0);
  }

  @Override
  public void close() throws SQLException {
    plain.close();
  }

  private interface Answer {
    void to(Call call) throws SQLException;
  }

  /**
   * An SQL function without arguments, such as {@code random()}, whose result is supplied by a
   * callback.
   */
  private static final class Call extends JavaFunction {
    private final Answer answer;

    Call(Answer answer) {
      this.answer = answer;
    }

    void answer(long value) throws SQLException {
      result(value);
    }

    void answer(String value) throws SQLException {
      result(value);
    }

    @Override
    void call() throws SQLException {
      answer.to(this);
    }
  }

  private static final class RefusedCall extends JavaFunction {
    private final RefusedFunction function;

    RefusedCall(RefusedFunction function) {
      this.function = function;
    }

    @Override
    void call() throws SQLException {
      error(function.message());
    }
  }

  private final class RandomBlob extends JavaFunction {
    @Override
    void call() throws SQLException {
      long length = Math.max(1, value_long(0));
      if (length > context.valueBytesMax()) {
        error(SqlErrors.TOO_BIG);
        return;
      }
      if (context.isInterrupted()) {
        error(SqlErrors.INTERRUPTED);
        return;
      }
      byte[] bytes = new byte[(int) length];
      context.random().fill(bytes);
      result(bytes);
    }
  }

  private final class MathCall extends JavaFunction {
    private final MathFunction function;

    MathCall(MathFunction function) {
      this.function = function;
    }

    @Override
    void call() throws SQLException {
      Double first = number(0);
      Double second = function.argumentCount() == 2 ? second() : Double.valueOf(0);
      if (first == null || second == null) {
        result();
      } else {
        result(function.apply(first, second));
      }
    }

    /** Returns the argument as a number, or null unless it is a number or numeric text. */
    private Double number(int index) throws SQLException {
      return switch (value_type(index)) {
        case INTEGER, FLOAT -> value_double(index);
        case TEXT -> plain.isNumeric(value_text(index)) ? value_double(index) : null;
        default -> null;
      };
    }

    private Double second() throws SQLException {
      // Match SQLite, which does not check that the second argument of log() is numeric.
      return function == MathFunction.LOG_OF_BASE ? Double.valueOf(value_double(1)) : number(1);
    }
  }

  private final class DateCall extends JavaFunction {
    private final DateFunction function;

    DateCall(DateFunction function) {
      this.function = function;
    }

    @Override
    void call() throws SQLException {
      Object[] arguments = new Object[args()];
      for (int i = 0; i < arguments.length; i++) {
        arguments[i] = argument(i);
        if (function.takesTime(i) && DateFunction.isPresent(arguments[i])) {
          context.noteClockReader(function);
        }
      }
      Object[] pure;
      try {
        pure = function.withoutEnvironment(arguments, context.isoNow(), context.zone(), plain);
      } catch (IllegalStateException e) {
        error(e.getMessage());
        return;
      }
      Object value = plain.call(function.sqlName(), pure);
      if (value == null) {
        result();
      } else if (value instanceof String text) {
        result(function.asksForMicros(arguments) ? text + context.microDigits() : text);
      } else if (value instanceof Double real) {
        result(real);
      } else {
        result(((Number) value).longValue());
      }
    }

    private Object argument(int index) throws SQLException {
      return switch (value_type(index)) {
        case INTEGER -> value_long(index);
        case FLOAT -> value_double(index);
        case TEXT -> value_text(index);
        case BLOB -> value_blob(index);
        default -> null;
      };
    }
  }
}
