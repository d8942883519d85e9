package dev.lockstep.jdbc.result;

import dev.lockstep.jdbc.cache.ResultLayout;
import dev.lockstep.jdbc.value.FieldSize;
import dev.lockstep.protocol.Column;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** What a result needs of the statement that has returned it. */
public interface OwningStatement extends Statement {
  OwningConnection lockstepConnection();

  boolean isConnectionClosed();

  /** Returns the statement that the application holds: the pool's proxy, or else this object. */
  Statement seen();

  FieldSize fieldSize();

  /** Returns the layout for a result of this statement. */
  ResultLayout layoutOf(List<Column> columns);

  /** Called when a result set of this statement closes, to implement {@code closeOnCompletion}. */
  void resultClosed(LockstepResultSet result) throws SQLException;
}
