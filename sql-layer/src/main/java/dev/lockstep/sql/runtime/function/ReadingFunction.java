package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.sql.SQLException;

/**
 * A function that reads tables on its statement's connection. It takes integers and texts, and
 * returns NULL for any other argument.
 */
abstract class ReadingFunction extends JavaFunction {

  private final StatementContext context;

  ReadingFunction(StatementContext context) {
    this.context = context;
  }

  /** Returns a Long, a String or null. */
  abstract Object read(Object[] arguments) throws SQLException, InvalidValueException;

  @Override
  final void call() throws SQLException {
    Object[] arguments = new Object[args()];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = valueAt(i);
      if (!(arguments[i] instanceof Long || arguments[i] instanceof String)) {
        result();
        return;
      }
    }
    try {
      returnValue(read(arguments));
    } catch (InvalidValueException e) {
      error(e.encoded());
    } catch (SQLException e) {
      SqlFailure failure = SqlErrors.classify(e);
      if (!failure.isStatementError()) {
        // SQLite passes on only the message, which would look like an error in the statement.
        context.setFault(e);
      }
      boolean isInterrupted = failure.kind() == SqlFailure.Kind.INTERRUPTED;
      error(isInterrupted ? SqlErrors.INTERRUPTED : failure.error().message());
    }
  }
}
