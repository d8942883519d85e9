package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.failure.NoHeapException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.sql.SQLException;
import org.sqlite.Function;

/**
 * Base class of aggregates written in Java. Running out of heap is reported as a node fault rather
 * than a statement error, because other nodes may succeed.
 *
 * <p>sqlite-jdbc clones the registered instance for each group. If cloning fails, it passes the row
 * to that instance instead. The row must then be refused, or all later groups would inherit it.
 *
 * <p>List each aggregate in {@code AggregateNames.IN_JAVA}, or an empty window frame ends the
 * process.
 */
public abstract class JavaAggregate extends Function.Window {
  /** Referenced here so that it exists before the heap is full. */
  private static final SQLException NO_HEAP = NoHeapException.INSTANCE;

  private final JavaAggregate registered = this;

  /** Adds the current row to the group. */
  protected abstract void addRow() throws SQLException;

  /** Removes the current row, which has left the window. */
  protected abstract void removeRow() throws SQLException;

  /** Sets the result for the rows added so far. */
  protected abstract void returnValue() throws SQLException;

  @Override
  public Object clone() throws CloneNotSupportedException {
    try {
      return super.clone();
    } catch (OutOfMemoryError e) {
      return registered;
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  protected final void xStep() throws SQLException {
    if (this == registered) {
      throw NO_HEAP;
    }
    try {
      addRow();
    } catch (SQLException | OutOfMemoryError e) {
      throw failure(e);
    }
  }

  @Override
  protected final void xInverse() throws SQLException {
    try {
      removeRow();
    } catch (SQLException | OutOfMemoryError e) {
      throw failure(e);
    }
  }

  @Override
  protected final void xValue() throws SQLException {
    try {
      returnValue();
    } catch (SQLException | OutOfMemoryError e) {
      throw failure(e);
    }
  }

  @Override
  protected final void xFinal() throws SQLException {
    xValue();
  }

  private static SQLException failure(Throwable cause) {
    return cause instanceof SQLException other && !SqlErrors.isNoMemory(other) ? other : NO_HEAP;
  }
}
