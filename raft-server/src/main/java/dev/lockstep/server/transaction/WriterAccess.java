package dev.lockstep.server.transaction;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.execute.SchemaStamp;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.state.DiskRoom;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.sql.rows.Footprint;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The writing connection and what is open on it: the applying thread and the steps of transactions
 * share it. Everything is guarded by {@link #lock}, but that itself, {@link #proposalEnded} and
 * {@link #abandon}.
 */
public final class WriterAccess {
  private static final Logger LOG = LoggerFactory.getLogger(WriterAccess.class);

  private final WriterLock lock = new WriterLock();
  private final Supplier<Path> file;
  private final LongSupplier appliedIndex;
  private final Function<SessionId, SessionValues> sessions;
  private final Predicate<SessionId> lockHolders;
  private final Supplier<Set<String>> deferringTables;
  private final TransactionCounters counters;
  private final DiskRoom room;

  /** Ends of proposals that the next user of the writer takes over. */
  private final Queue<ProposedTransaction> ended = new ConcurrentLinkedQueue<>();

  private volatile SchemaStamp schema;
  private StateConnection connection;
  private ScriptRunner runner;
  private Speculation speculation;

  /**
   * @param file the file with the committed state
   * @param appliedIndex the last entry whose effect is in it
   * @param sessions what the functions of a session answer in the committed state
   * @param lockHolders whether a session has a named lock
   * @param deferringTables those with a constraint that is checked at the commit
   */
  public WriterAccess(
      Supplier<Path> file,
      LongSupplier appliedIndex,
      Function<SessionId, SessionValues> sessions,
      Predicate<SessionId> lockHolders,
      Supplier<Set<String>> deferringTables,
      TransactionCounters counters,
      DiskRoom room) {
    this.file = file;
    this.appliedIndex = appliedIndex;
    this.sessions = sessions;
    this.lockHolders = lockHolders;
    this.deferringTables = deferringTables;
    this.counters = counters;
    this.room = room;
  }

  public WriterLock lock() {
    return lock;
  }

  /** The committed schema. For any thread. */
  public SchemaStamp schema() {
    return schema;
  }

  public void setSchema(SchemaStamp committed) {
    schema = committed;
  }

  /** Null when the replica is closed. */
  public StateConnection connection() {
    return connection;
  }

  public ScriptRunner runner() {
    return runner;
  }

  /** What transactions have left open on the connection. */
  public Speculation speculation() {
    return speculation;
  }

  /** The file with the committed state. */
  Path file() {
    return file.get();
  }

  /** The index of the last entry whose effect is in the file. */
  long appliedIndex() {
    return appliedIndex.getAsLong();
  }

  SessionValues sessionValues(SessionId session) {
    return sessions.apply(session);
  }

  boolean hasNamedLock(SessionId session) {
    return lockHolders.test(session);
  }

  /** Whether changes of these rows may break a constraint that only their commit checks. */
  boolean mayFailAtCommit(Footprint rows) {
    return deferringTables.get().stream().anyMatch(rows::touches);
  }

  /** Goes on with another connection, or none; the former one is the caller's to close. */
  public void use(StateConnection newConnection) {
    connection = newConnection;
    if (newConnection == null) {
      runner = null;
      speculation = null;
    } else {
      runner = new ScriptRunner(newConnection, room);
      speculation = new Speculation(newConnection, runner, sessions, counters, lock, ended);
    }
  }

  /** Rolls back what transactions have left open, if there is something. */
  public void rollback() throws SQLException {
    if (speculation != null) {
      speculation.rollback();
    }
  }

  /** As {@link #rollback}; false if that fails too, which is added to the fault. */
  boolean rollbackAfter(RuntimeException fault) {
    try {
      rollback();
      return true;
    } catch (SQLException | OutOfMemoryError e) {
      fault.addSuppressed(e);
      return false;
    }
  }

  /** A proposal has ended, or nobody believes in it any more. For any thread; never blocks. */
  void proposalEnded(ProposedTransaction proposal) {
    ended.add(proposal);
  }

  /** Rolls back this transaction's work, if nobody uses the writer; else the next user does. */
  void abandon(ProvisionalTransaction transaction) {
    if (lock.isHeldByCurrentThread() || !lock.tryLock()) {
      return;
    }
    try {
      abandonHeld(transaction);
    } finally {
      lock.unlock();
    }
  }

  /** As {@link #abandon}, for who holds the lock. */
  void abandonHeld(ProvisionalTransaction transaction) {
    try {
      if (speculation != null) {
        speculation.abandon(transaction);
      }
    } catch (SQLException e) {
      LOG.warn("a transaction was not rolled back: the next user of the writer tries again", e);
    }
  }

  /** From now on the work may be interrupted. */
  void start(WriterLock.Interruptible work) {
    runner.requestStop(false);
    lock.setRunning(work);
  }

  /** Nobody interrupts the work any more. */
  void finish() {
    lock.setRunning(null);
    runner.requestStop(false);
  }

  /** Makes the running work end; called under the lock's protection of what runs. */
  void interruptRunning() {
    runner.requestStop(true);
  }
}
