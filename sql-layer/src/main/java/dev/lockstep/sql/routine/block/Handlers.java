package dev.lockstep.sql.routine.block;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.syntax.routine.PlStatement;
import java.util.Optional;
import java.util.regex.Pattern;

/** Chooses the handler for an error that the translation of a block has found. */
public final class Handlers {
  /**
   * These errors may mean that Lockstep lacks something, or has given up. A handler that caught
   * them would silently skip DDL that PostgreSQL runs.
   */
  private static final Pattern UNCAUGHT_STATES =
      Pattern.compile("(0A|3F|53|54|57)...|42000|42501|42601");

  private static final Pattern UNCAUGHT_MESSAGES =
      Pattern.compile("not supported|no such collation");

  private static final Pattern CATALOG = Pattern.compile("(?i)\\b(pg_|information_schema)");

  private Handlers() {}

  /** Whether an error is about a function or a column of the catalog, which PostgreSQL may have. */
  public static boolean mayBeMissing(String sql, SqlError error) {
    return error.sqlState().equals(SqlState.UNDEFINED_FUNCTION.code())
        || (error.sqlState().equals(Refusal.NO_SUCH_COLUMN) && CATALOG.matcher(sql).find());
  }

  static Optional<PlStatement.Handler> find(PlStatement.Block block, SqlError error) {
    String state = stateOf(error);
    if (isUncaught(error)) {
      return Optional.empty();
    }
    return block.handlers().stream()
        .filter(each -> each.sqlStates().stream().anyMatch(code -> matches(code, state)))
        .findFirst();
  }

  /** Whether no handler may catch a statement's error. */
  public static boolean isUncaught(SqlError error) {
    return UNCAUGHT_STATES.matcher(stateOf(error)).matches()
        || UNCAUGHT_MESSAGES.matcher(error.message()).find();
  }

  /** Whether a handler's condition covers a SQLSTATE. */
  public static boolean matches(String code, String state) {
    return code.equals(PlStatement.Handler.OTHERS)
        || state.startsWith(code.endsWith("000") ? code.substring(0, 2) : code);
  }

  /** Returns PostgreSQL's SQLSTATE, where the statement alone reports only its class. */
  public static String stateOf(SqlError error) {
    if (!error.sqlState().equals("42000")) {
      return error.sqlState();
    } else if (error.message().contains("duplicate column name")) {
      return "42701";
    }
    return error.message().contains("more than one primary key") ? "42P16" : error.sqlState();
  }
}
