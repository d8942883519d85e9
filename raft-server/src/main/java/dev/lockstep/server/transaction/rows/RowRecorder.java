package dev.lockstep.server.transaction.rows;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.RowImages;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.execute.WriteObserver;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.transaction.locking.RowLocks;
import dev.lockstep.sql.facts.rows.RowLayout;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.stored.InternalTables;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteUpdateListener;
import org.sqlite.SQLiteUpdateListener.Type;

/**
 * Records the rows that one step changes, in their order. SQLite's update hook names them, and each
 * is read back after the execution that has changed it. The recorder watches the write connection
 * from its construction until it is closed.
 */
public final class RowRecorder implements WriteObserver, AutoCloseable {
  /**
   * A changed row.
   *
   * @param image the row after the execution, or null if it is gone
   */
  record Change(RowLayout layout, Type type, long rowid, Object[] image) {}

  /** What one execution of a statement has done. */
  sealed interface Effect {}

  record Execution(StatementCommand statement, List<Change> changes) implements Effect {}

  /** A change of the queue of deferred triggers. */
  record Queuing(StatementCall call, long changes) implements Effect {}

  private record Report(Type type, String table, long rowid) {}

  private final StateConnection connection;
  private final SqliteWriter writer;
  private final ScriptContext script;
  private final Function<String, RowLayout> layouts;
  private final SQLiteUpdateListener hook = this::onUpdate;
  private final List<Report> reports = new ArrayList<>();
  private final List<Effect> effects = new ArrayList<>();

  /** For each open block with handlers, the number of effects before it. */
  private final Deque<Integer> blocks = new ArrayDeque<>(0);

  private long heapBytesLeft;
  private long changesBefore;
  private int storedRows;
  private boolean isComplete = true;

  /**
   * Starts recording.
   *
   * @param layouts gives null for a table whose rows cannot be listed
   */
  RowRecorder(
      StateConnection connection,
      ScriptContext script,
      Function<String, RowLayout> layouts,
      long heapBytesMax) {
    this.connection = connection;
    this.writer = connection.writer();
    this.script = script;
    this.layouts = layouts;
    this.heapBytesLeft = heapBytesMax;
    script.observeWrites(this);
    connection.rowEvents().deferred().reportTo(this::onQueuing);
    ((SQLiteConnection) writer.connection()).addUpdateListener(hook);
  }

  /** SQLite's update hook, which must not use the connection. */
  private void onUpdate(Type type, String database, String table, long rowid) {
    if (isComplete && !table.startsWith(InternalTables.PREFIX)) {
      reports.add(new Report(type, table, rowid));
      take(ListedRows.ROW_HEAP_BYTES);
      // So many rows of one execution get no locks, which leads to the script anyway.
      isComplete &= type == Type.INSERT || ++storedRows <= RowLocks.ROWS_MAX;
    }
  }

  private void onQueuing(String sql, Object[] values) throws SQLException {
    effects.add(new Queuing(new StatementCall(sql, List.<Object[]>of(values)), writer.changes()));
  }

  private void take(long heapBytes) {
    heapBytesLeft -= heapBytes;
    isComplete &= heapBytesLeft >= 0;
  }

  @Override
  public void begin() {
    effects.clear();
    blocks.clear();
  }

  @Override
  public void beforeExecution() throws SQLException {
    reports.clear();
    storedRows = 0;
    changesBefore = writer.totalChanges();
  }

  @Override
  public void executed(StatementCommand statement) throws SQLException {
    // The hook misses some rows, such as those of a table without rowids.
    isComplete &= writer.totalChanges() - changesBefore == reports.size();
    if (!isComplete || reports.isEmpty()) {
      return;
    }
    List<Change> changes = new ArrayList<>(reports.size());
    for (Report report : reports) {
      RowLayout layout = layouts.apply(report.table);
      isComplete &= layout != null;
      if (!isComplete) {
        return;
      }
      Object[] image = report.type == Type.DELETE ? null : imageOf(layout, report.rowid);
      changes.add(new Change(layout, report.type, report.rowid, image));
    }
    effects.add(new Execution(statement, changes));
  }

  private Object[] imageOf(RowLayout layout, long rowid) throws SQLException {
    Object[] image = RowImages.read(writer, layout.query(), rowid);
    for (int i = 0; image != null && i < image.length; i++) {
      take(RowImages.bytesOf(image[i]));
      if (image[i] instanceof String text && text.indexOf('\uFFFD') >= 0) {
        isComplete &= RowImages.isWellFormed(writer, layout.query(), rowid, i);
      }
    }
    return image;
  }

  @Override
  public void beginBlock() {
    blocks.push(effects.size());
  }

  @Override
  public void endBlock(boolean isUndone) {
    int begin = blocks.pop();
    if (isUndone) {
      effects.subList(begin, effects.size()).clear();
    }
  }

  /** Returns the effects of a step that has succeeded, or null if some cannot be listed. */
  List<Effect> effects() {
    return isComplete ? effects : null;
  }

  @Override
  public void close() {
    ((SQLiteConnection) writer.connection()).removeUpdateListener(hook);
    connection.rowEvents().deferred().reportTo(null);
    script.observeWrites(null);
  }
}
