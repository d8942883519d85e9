package dev.lockstep.jdbc.result;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.RowReader;
import java.sql.SQLException;

/** The cursor movement of a result set, either forward-only or scrollable. */
public abstract class NavigableResultSet extends UnsupportedResultSet {
  private enum Position {
    BEFORE_FIRST,
    ON_ROW,
    AFTER_LAST
  }

  public final RowStream rows;

  /** The row cache for scrolling; null if the result is forward-only. */
  private final RowCache kept;

  private Position position = Position.BEFORE_FIRST;

  /**
   * A row that the column getters temporarily read instead of the current row, such as the insert
   * row of an updatable result set. Null otherwise.
   */
  private RowReader instead;

  /** The new values of a forward-only result's current row; null if the row is unchanged. */
  private RowReader replaced;

  /** Whether the current row of a forward-only result has been deleted. */
  private boolean removed;

  private int rowNumber;
  private int fetchSize;

  /** Creates a result set. If {@code scrolls} is true, all rows that are read stay in memory. */
  NavigableResultSet(RowStream rows, int fetchSize, boolean scrolls) {
    this.rows = rows;
    this.kept = scrolls ? new RowCache(rows) : null;
    this.fetchSize = fetchSize;
  }

  abstract void checkOpen() throws SQLException;

  /** Called whenever the cursor leaves the current row. */
  abstract void moved();

  /** Returns the row that the getters currently read. */
  final RowReader currentRow() throws SQLException {
    if (instead != null) {
      return instead;
    }
    if (position != Position.ON_ROW) {
      throw DriverSqlState.NO_CURRENT_ROW.exception(
          position == Position.BEFORE_FIRST
              ? "next() was not called before reading a column"
              : "there are no more rows");
    }
    if (isRemoved()) {
      throw DriverSqlState.NO_CURRENT_ROW.exception("the row was deleted");
    }
    if (kept != null) {
      return kept.row();
    }
    return replaced != null ? replaced : rows.row();
  }

  /** Makes getters read the given row until the cursor moves. Null restores the current row. */
  final void showInstead(RowReader row) {
    instead = row;
  }

  /** Replaces the current row's values, also for later visits to the row. */
  final void replaceRow(RowBatch row) {
    if (kept != null) {
      kept.replace(rowNumber, row);
    } else {
      RowReader reader = new RowReader(row, rows.columns().size());
      reader.next();
      replaced = reader;
    }
  }

  /** Marks the current row as deleted. The row keeps its position in the result. */
  final void removeRow() {
    instead = null;
    removed = true;
    if (kept != null) {
      kept.remove(rowNumber);
    }
  }

  final boolean isRemoved() {
    return instead == null
        && position == Position.ON_ROW
        && (kept == null ? removed : kept.row() == null);
  }

  private void leave() {
    instead = null;
    replaced = null;
    removed = false;
    moved();
  }

  @Override
  public boolean next() throws SQLException {
    checkOpen();
    if (position == Position.AFTER_LAST) {
      return false;
    }
    if (kept != null) {
      return goTo(rowNumber + 1);
    }
    leave();
    boolean found = rows.next(fetchSize);
    position = found ? Position.ON_ROW : Position.AFTER_LAST;
    rowNumber = found ? rowNumber + 1 : 0;
    return found;
  }

  private boolean goTo(int number) throws SQLException {
    leave();
    boolean found = kept.moveTo(number, fetchSize);
    position = found ? Position.ON_ROW : number < 1 ? Position.BEFORE_FIRST : Position.AFTER_LAST;
    rowNumber = found ? number : 0;
    return found;
  }

  private void checkScrolls() throws SQLException {
    checkOpen();
    if (kept == null) {
      throw DriverSqlState.NO_CURRENT_ROW.exception(
          "the result is read forward only: create its statement with TYPE_SCROLL_INSENSITIVE");
    }
  }

  @Override
  public boolean previous() throws SQLException {
    checkScrolls();
    return goTo(position == Position.AFTER_LAST ? kept.count(fetchSize) : rowNumber - 1);
  }

  @Override
  public boolean first() throws SQLException {
    checkScrolls();
    return goTo(1);
  }

  @Override
  public boolean last() throws SQLException {
    checkScrolls();
    return goTo(kept.count(fetchSize));
  }

  @Override
  public boolean absolute(int row) throws SQLException {
    checkScrolls();
    return goTo(row >= 0 ? row : Math.max(0, kept.count(fetchSize) + 1 + row));
  }

  @Override
  public boolean relative(int count) throws SQLException {
    checkScrolls();
    int from = position == Position.AFTER_LAST ? kept.count(fetchSize) + 1 : rowNumber;
    return goTo((int) Math.max(0, Math.min(Integer.MAX_VALUE, (long) from + count)));
  }

  @Override
  public void beforeFirst() throws SQLException {
    checkScrolls();
    goTo(0);
  }

  @Override
  public void afterLast() throws SQLException {
    checkScrolls();
    goTo(kept.count(fetchSize) + 1);
  }

  @Override
  public boolean isBeforeFirst() throws SQLException {
    checkOpen();
    return position == Position.BEFORE_FIRST
        && (rows.firstBatch().rowCount() > 0 || rows.hasNext(fetchSize));
  }

  @Override
  public boolean isAfterLast() throws SQLException {
    checkOpen();
    return position == Position.AFTER_LAST && rows.firstBatch().rowCount() > 0;
  }

  @Override
  public boolean isFirst() throws SQLException {
    checkOpen();
    return rowNumber == 1;
  }

  @Override
  public boolean isLast() throws SQLException {
    checkOpen();
    if (position != Position.ON_ROW) {
      return false;
    }
    return kept == null ? !rows.hasNext(fetchSize) : kept.isLast(rowNumber, fetchSize);
  }

  @Override
  public int getRow() throws SQLException {
    checkOpen();
    return rowNumber;
  }

  @Override
  public int getType() throws SQLException {
    checkOpen();
    return kept == null ? TYPE_FORWARD_ONLY : TYPE_SCROLL_INSENSITIVE;
  }

  @Override
  public int getFetchDirection() throws SQLException {
    checkOpen();
    return FETCH_FORWARD;
  }

  @Override
  public void setFetchDirection(int direction) throws SQLException {
    checkOpen();
    if (kept == null && direction != FETCH_FORWARD) {
      throw DriverSqlState.NO_CURRENT_ROW.exception("the result is read forward only");
    }
    checkDirection(direction);
  }

  @Override
  public int getFetchSize() throws SQLException {
    checkOpen();
    return fetchSize;
  }

  @Override
  public void setFetchSize(int rowsAtOnce) throws SQLException {
    checkOpen();
    if (rowsAtOnce < 0) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("negative fetch size " + rowsAtOnce);
    }
    fetchSize = rowsAtOnce;
  }

  public static void checkDirection(int direction) throws SQLException {
    if (direction < FETCH_FORWARD || direction > FETCH_UNKNOWN) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("unknown direction " + direction);
    }
  }
}
