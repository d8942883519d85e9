package dev.lockstep.server.apply;

import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.execute.SchemaStamp;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shares the single SQLite write connection. The apply thread uses it for committed log entries.
 * The leader also uses it to run transactions and writes before proposing them. A user may leave
 * its SQLite transaction open, and the next user then rolls it back. All state is guarded by {@link
 * #lock}, except where noted.
 */
public final class WriterAccess {
  private static final Logger LOG = LoggerFactory.getLogger(WriterAccess.class);

  /** Bounds the pages that a rewind copies back. */
  private static final int REWOUND_ROWS_MAX = 8;

  /** Bounds the pages that rewinds leave marked as changed. */
  private static final int REWINDS_MAX = 64;

  private final WriterLock lock = new WriterLock();
  private final DiskSpace room;
  private final Consumer<ReplicaFault> onFault;
  private volatile SchemaStamp schema;
  private StateConnection connection;
  private ScriptRunner runner;

  /** Opens the connection that was closed for lack of memory; null in all other cases. */
  private Runnable reopen;

  /** The owner of the open SQLite transaction, or null. */
  private volatile Object user;

  /** The proposed log entry whose effects the open SQLite transaction contains, or null. */
  private ExecutedEntry executed;

  /** Whether the open SQLite transaction begins with the savepoint of {@link #beginMarked}. */
  private boolean isMarked;

  private long changesAtMark;
  private int rewinds;

  WriterAccess(DiskSpace room, Consumer<ReplicaFault> onFault) {
    this.room = room;
    this.onFault = onFault;
  }

  public WriterLock lock() {
    return lock;
  }

  /**
   * Returns the version of the committed schema, and a hash of its triggers and views. Thread-safe.
   */
  public SchemaStamp schema() {
    return schema;
  }

  void setSchema(SchemaStamp committed) {
    schema = committed;
  }

  /** Returns the write connection, or null if the replica is closed. */
  public StateConnection connection() {
    return connection;
  }

  /**
   * Returns whether there is a connection. Tries to reopen one that a lack of memory has closed.
   */
  public boolean connect() {
    if (reopen != null) {
      reopen.run();
    }
    return connection != null;
  }

  /** Gives up the connection, until {@link #connect} calls {@code howToReopen}. */
  void disconnect(Runnable howToReopen) {
    use(null);
    reopen = howToReopen;
  }

  public ScriptRunner runner() {
    return runner;
  }

  /** Switches to another connection, or to none. The caller must close the previous one. */
  void use(StateConnection newConnection) {
    connection = newConnection;
    reopen = null;
    runner = newConnection == null ? null : new ScriptRunner(newConnection, room);
    closed();
  }

  /** Rolls back any open SQLite transaction, and begins a new one that {@code newUser} owns. */
  public void begin(Object newUser, boolean foreignKeys) throws SQLException {
    rollback();
    // Record the owner before BEGIN. SQLite may open the transaction and still report an interrupt,
    // and a transaction without an owner would not be rolled back.
    user = newUser;
    connection.begin(foreignKeys);
  }

  /**
   * Like {@link #begin}, but <i>rewinds</i> the open SQLite transaction to a savepoint at its start
   * if that is cheaper. A ROLLBACK and a BEGIN would lock the file anew, and drop the changed pages
   * from the cache. Call {@link #unmark} before any work other than a query or one write of rows.
   */
  public void beginMarked(Object newUser, boolean foreignKeys) throws SQLException {
    if (rewind(foreignKeys)) {
      user = newUser;
    } else {
      begin(newUser, foreignKeys);
    }
    connection.mark();
    changesAtMark = connection.writer().totalChanges();
    isMarked = true;
  }

  private boolean rewind(boolean foreignKeys) throws SQLException {
    SqliteWriter writer = connection.writer();
    boolean mayRewind =
        isMarked
            && executed == null
            && rewinds++ < REWINDS_MAX
            && !connection.isBeingDefined()
            && !writer.needsReload()
            && writer.enforcesForeignKeys() == foreignKeys
            && writer.totalChanges() - changesAtMark <= REWOUND_ROWS_MAX;
    isMarked = false;
    return mayRewind && connection.rollbackToMark();
  }

  /**
   * Releases the savepoint of {@link #beginMarked}, for which SQLite copies every changed page.
   * Does nothing if there is none. No later savepoint may be open.
   */
  public void unmark() throws SQLException {
    if (isMarked) {
      isMarked = false;
      connection.releaseMark();
    }
  }

  /**
   * Whether the SQLite transaction that {@code someUser} opened with {@link #begin} is still open.
   * Thread-safe.
   */
  @SuppressWarnings("ReferenceEquality")
  public boolean isOpenFor(Object someUser) {
    return user == someUser;
  }

  /**
   * Records that the leader has executed this entry, and nothing else, in the open SQLite
   * transaction, and is about to propose it. Applying the entry can then commit that transaction
   * instead of executing the entry again.
   */
  public void keep(ExecutedEntry entry) {
    executed = entry;
  }

  /**
   * Called by the apply thread before it applies a log entry. If the leader has already executed
   * exactly this entry in the open SQLite transaction, leaves that transaction open for the caller
   * to commit. Otherwise rolls it back.
   *
   * @param next the next log entry, or null to force a rollback
   * @return the already executed entry, or null if no transaction remains open
   */
  ExecutedEntry takeOver(byte[] next) throws SQLException {
    ExecutedEntry kept = executed;
    if (kept == null || !Arrays.equals(kept.entry(), next)) {
      rollback();
      return null;
    }
    closed();
    return kept;
  }

  /** Rolls back the open SQLite transaction, if any. */
  public void rollback() throws SQLException {
    executed = null;
    isMarked = false;
    if (user != null) {
      if (connection.isBeingDefined()) {
        runner.schemaMayHaveChanged();
      }
      connection.rollback();
      closed();
    }
  }

  private void closed() {
    user = null;
    executed = null;
    isMarked = false;
    rewinds = 0;
  }

  /**
   * Rolls back after a fault. If the rollback also fails, adds its exception to {@code fault} as
   * suppressed and returns false.
   */
  public boolean rollbackAfter(RuntimeException fault) {
    try {
      rollback();
      return true;
    } catch (SQLException | OutOfMemoryError e) {
      fault.addSuppressed(e);
      return false;
    }
  }

  /**
   * Rolls back the open SQLite transaction after a fault, and normally reports the fault to the
   * replica. Two faults are not reported: a full disk, and a lack of memory after which the
   * rollback succeeded.
   */
  public void failed(ReplicaFault fault) {
    boolean undone = rollbackAfter(fault);
    // If memory ran out and the rollback failed too, the connection may still hold a half-executed
    // request, which could be mistaken for a complete one. Reporting the fault makes the replica
    // reopen the database.
    if (fault.isNoMemory() ? !undone : !fault.isDiskFull()) {
      onFault.accept(fault);
    }
  }

  /**
   * Stops the replica because a statement on the write connection ignores interrupts. Thread-safe.
   */
  public void giveUpHanging() {
    onFault.accept(new ReplicaFault(WriterLock.HANGS));
  }

  /**
   * Rolls back the open SQLite transaction if {@code someUser} began it and the write connection's
   * lock is free. Thread-safe.
   */
  @SuppressWarnings("ReferenceEquality")
  public void abandon(Object someUser) {
    if (user != someUser || lock.isHeldByCurrentThread() || !lock.tryLock()) {
      return;
    }
    try {
      if (user == someUser) {
        rollback();
      }
    } catch (SQLException e) {
      LOG.warn("a transaction was not rolled back: the next user of the writer tries again", e);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Registers the work that is about to run, so that other threads can interrupt it until {@link
   * #finish}.
   */
  public void start(WriterLock.Interruptible work) {
    runner.requestStop(false);
    lock.setRunning(work);
  }

  /** Ends the interruptible work begun by {@link #start}. */
  public void finish() {
    lock.setRunning(null);
    runner.requestStop(false);
  }

  /**
   * Asks the statement that is running on the write connection to stop. Implementations of {@link
   * WriterLock.Interruptible#interrupt} call this method.
   */
  public void interruptRunning() {
    runner.requestStop(true);
  }
}
