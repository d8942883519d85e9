package dev.lockstep.server.apply;

import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.execute.SchemaStamp;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.state.StateConnection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The writing connection, which the applying thread lends to the leader's speculative work. Such
 * work may leave its SQLite transaction open; the next user rolls that back. Everything is guarded
 * by {@link #lock}, except where it says so.
 */
public final class WriterAccess {
  private static final Logger LOG = LoggerFactory.getLogger(WriterAccess.class);

  private final WriterLock lock = new WriterLock();
  private final DiskSpace room;
  private final Consumer<ReplicaFault> onFault;
  private volatile SchemaStamp schema;
  private StateConnection connection;
  private ScriptRunner runner;

  /** The owner of the open SQLite transaction, or null. */
  private volatile Object user;

  /** The entry that this transaction holds, once it is proposed; else null. */
  private ExecutedEntry executed;

  WriterAccess(DiskSpace room, Consumer<ReplicaFault> onFault) {
    this.room = room;
    this.onFault = onFault;
  }

  public WriterLock lock() {
    return lock;
  }

  /** The committed schema. For any thread. */
  public SchemaStamp schema() {
    return schema;
  }

  void setSchema(SchemaStamp committed) {
    schema = committed;
  }

  /** Null when the replica is closed. */
  public StateConnection connection() {
    return connection;
  }

  public ScriptRunner runner() {
    return runner;
  }

  /** Switches to another connection, or to none. The caller must close the previous one. */
  void use(StateConnection newConnection) {
    connection = newConnection;
    runner = newConnection == null ? null : new ScriptRunner(newConnection, room);
    closed();
  }

  /** Begins a SQLite transaction on the committed state. */
  public void begin(Object newUser, boolean foreignKeys) throws SQLException {
    rollback();
    // Set first: SQLite may say that a BEGIN was interrupted, and have carried it out.
    user = newUser;
    connection.begin(foreignKeys);
  }

  /** Whether nobody has used the writer since this user's {@link #begin}. For any thread. */
  public boolean isOpenFor(Object someUser) {
    return user == someUser;
  }

  /** The open transaction holds exactly this entry, which is about to be proposed. */
  public void keep(ExecutedEntry entry) {
    executed = entry;
  }

  /**
   * Hands the open transaction to the applying thread if it holds this entry, else rolls it back.
   *
   * @param next the next entry of the log; null if nothing can be committed in place
   * @return null if no transaction is open now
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

  /** Rolls back what is open, if anything is. */
  public void rollback() throws SQLException {
    executed = null;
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
  }

  /** As {@link #rollback}; false if that fails too, which is added to the fault. */
  public boolean rollbackAfter(RuntimeException fault) {
    try {
      rollback();
      return true;
    } catch (SQLException | OutOfMemoryError e) {
      fault.addSuppressed(e);
      return false;
    }
  }

  /** Undoes what is open after a fault, and stops the replica unless it has only lacked room. */
  public void failed(ReplicaFault fault) {
    boolean undone = rollbackAfter(fault);
    // A failed rollback may leave a partial step, which must not pass for a complete one.
    if (fault.isNoMemory() ? !undone : !fault.isDiskFull()) {
      onFault.accept(fault);
    }
  }

  /** Stops the replica, because work on the writer cannot be ended. For any thread. */
  public void giveUpHanging() {
    onFault.accept(new ReplicaFault(WriterLock.HANGS));
  }

  /** Rolls back a user's work, unless another thread has the writer. For any thread. */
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

  /** From now on the work may be interrupted. */
  public void start(WriterLock.Interruptible work) {
    runner.requestStop(false);
    lock.setRunning(work);
  }

  /** Ends the interruptible work begun by {@link #start}. */
  public void finish() {
    lock.setRunning(null);
    runner.requestStop(false);
  }

  /** Makes the running work end; called by {@link WriterLock.Interruptible#interrupt}. */
  public void interruptRunning() {
    runner.requestStop(true);
  }
}
