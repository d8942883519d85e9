package dev.lockstep.sql.function;

import dev.lockstep.sql.error.SqlErrors;
import java.sql.SQLException;
import org.sqlite.Function;

/**
 * A function that is computed here. Where Java's heap has no room for a value that is the node's
 * fault, and must not become an error of the statement: other nodes may have the room.
 */
abstract class JavaFunction extends Function {
  /** Answers the call, as {@link Function#xFunc}. */
  abstract void call() throws SQLException;

  @Override
  protected final void xFunc() throws SQLException {
    try {
      call();
    } catch (OutOfMemoryError e) {
      error(SqlErrors.NO_HEAP);
    } catch (SQLException e) {
      if (!SqlErrors.isNoMemory(e)) {
        throw e;
      }
      error(SqlErrors.NO_HEAP);
    }
  }
}
