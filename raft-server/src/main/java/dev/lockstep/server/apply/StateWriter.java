package dev.lockstep.server.apply;

import dev.lockstep.server.access.Users;
import dev.lockstep.server.command.Checkpoint;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.RestoreUpload;
import dev.lockstep.server.compare.ContentSnapshots;
import dev.lockstep.server.compare.ResultHistory;
import dev.lockstep.server.disk.DiskFullException;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.ApplyingMark;
import dev.lockstep.server.state.CommitDoubt;
import dev.lockstep.server.state.MemberList;
import dev.lockstep.server.state.PageCache;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.state.SessionTable;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.state.StateDirectory;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.server.state.WalCheckpoints;
import dev.lockstep.server.state.snapshot.SnapshotInstall;
import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the SQLite write connection. Applies log commands while holding that connection's lock, and
 * publishes the committed state to other threads.
 */
final class StateWriter {
  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

  /** How long a stopping node applies its backlog. The next start applies the rest. */
  private static final Duration STOP_GRACE = Duration.ofSeconds(5);

  private final StateOptions options;
  private final WriterAccess access;
  private final SessionTable sessions;
  private final CommitCounters counters;
  private final ApplyingMark applying;
  private final PageCache cache = new PageCache();
  private final CommitDoubt doubt;
  private final ReplicaHealth health;
  private final ReplicaListeners listeners;
  private final WalCheckpoints checkpoints;
  private final ContentSnapshots contents;
  private final RestoreApplier restores;
  private final ResultHistory history = new ResultHistory();
  private final FeedProgress feedProgress = new FeedProgress();

  /** Allocated in advance, because it is needed when memory has run out. */
  private final Runnable reopen = this::readAgain;

  /** Applies commands on the write connection. Guarded by that connection's lock. */
  private BatchApplier applier;

  /** Whether the WAL of an earlier run must still be emptied before anything is applied. */
  private boolean hasLeftoverWal;

  private volatile AppliedState applied;
  private volatile StateVersion version;

  private volatile Path currentFile;

  private volatile MemberList members = MemberList.NONE;
  private volatile Set<Long> voided = Set.of();

  /** The log format version that the cluster has agreed on. */
  private volatile int format;

  private volatile Users users = Users.NONE;
  private volatile DatabaseSettings settings;
  private volatile DatabaseCatalog databases = DatabaseCatalog.EMPTY;
  private volatile boolean hasFeeds;

  /**
   * The index of the last applied entry that may have changed the database. Entries that only make
   * replicas compare their data do not count.
   */
  private volatile long lastChangeIndex;

  /** The member list that listeners have last heard of. Only the apply thread uses it. */
  private MemberList toldMembers;

  private Set<String> releasedLocks = Set.of();

  /** Whether listeners have yet to hear of a restore. */
  private boolean isReplaced;

  StateWriter(
      StateOptions options,
      WriterAccess access,
      SessionTable sessions,
      CommitCounters counters,
      ApplyingMark applying,
      CommitDoubt doubt,
      ReplicaHealth health,
      ReplicaListeners listeners,
      Path file)
      throws SQLException {
    this.options = options;
    this.access = access;
    this.sessions = sessions;
    this.counters = counters;
    this.applying = applying;
    this.doubt = doubt;
    this.health = health;
    this.listeners = listeners;
    this.restores = new RestoreApplier(options);
    this.hasLeftoverWal = !WalCheckpoints.tryFinishLeftover(file);
    use(file);
    this.checkpoints =
        new WalCheckpoints(
            options.database(), this::currentFile, new Pause(), health::checkpointFailed);
    this.contents = new ContentSnapshots(options.database(), health::condemn);
    this.toldMembers = members;
  }

  AppliedState applied() {
    return applied;
  }

  StateVersion version() {
    return version;
  }

  Path currentFile() {
    return currentFile;
  }

  MemberList members() {
    return members;
  }

  /** Returns the voided entries. It is complete up to an applied index that was read before. */
  Set<Long> voided() {
    return voided;
  }

  CommitDoubt doubt() {
    return doubt;
  }

  int format() {
    return format;
  }

  Users users() {
    return users;
  }

  boolean hasFeeds() {
    return hasFeeds;
  }

  DatabaseSettings settings() {
    return settings;
  }

  DatabaseCatalog databases() {
    return databases;
  }

  long lastChangeIndex() {
    return lastChangeIndex;
  }

  ContentSnapshots contents() {
    return contents;
  }

  FeedProgress feedProgress() {
    return feedProgress;
  }

  ResultHistory history() {
    return history;
  }

  private void use(Path file) throws SQLException {
    StateConnection connection = StateConnection.open(file, options);
    try {
      access.use(connection);
      applier =
          new BatchApplier(
              connection,
              access.runner(),
              sessions,
              counters,
              this::fixContent,
              this::beginEntry,
              doubt::extendTo,
              history,
              feedProgress);
      if (file.equals(currentFile)) {
        tellSchema();
      }
      seeApplied();
      currentFile = file;
    } catch (SQLException | RuntimeException | Error e) {
      access.use(null);
      try (connection) {
        throw e;
      }
    }
  }

  /**
   * Publishes the committed state to other threads. The applied index is written last, so a thread
   * that sees the new index also sees the other new values.
   */
  private void seeApplied() {
    users = applier.users();
    settings = applier.settings();
    databases = applier.databases();
    hasFeeds = applier.hasFeeds();
    members = applier.members();
    voided = applier.voided();
    if (applied != null && applier.format() > format) {
      LOG.info("the cluster has agreed on format {}", applier.format());
    }
    format = applier.format();
    lastChangeIndex = applier.lastChangeIndex();
    access.setSchema(applier.schemaStamp());
    applied = applier.state();
    version = new StateVersion(applied.index(), (int) applier.schemaVersion());
  }

  /**
   * Tells listeners of a new schema in the file that they know. Call before {@link #seeApplied}.
   */
  private void tellSchema() {
    long schemaVersion = applier.schemaVersion();
    if (access.schema().version() != (int) schemaVersion) {
      listeners.tell(listener -> listener.schemaChanged(schemaVersion));
    }
  }

  /**
   * Takes a snapshot of the database as of the command that was just committed, so that replicas
   * can compare their rows at the same log index. Called only for commands that request such a
   * comparison.
   */
  private void fixContent(Command command, AppliedState state) {
    if (command instanceof Checkpoint checkpoint) {
      contents.checkpoint(currentFile, state, checkpoint);
    } else {
      contents.keep(currentFile, state);
    }
  }

  /** Applies the commands in order, or at least the first. See {@link BatchApplier#apply}. */
  void apply(List<PendingCommand> batch, BatchApplier.Gate gate) {
    List<PendingCommand> commands = withRestoreAlone(batch);
    access.lock().lockForApply();
    try {
      if (!readAgain()) {
        throw new OutOfMemoryError("for reading the state again");
      }
      if (hasLeftoverWal) {
        access.rollback();
        WalCheckpoints.finishLeftover(currentFile);
        hasLeftoverWal = false;
      }
      takeOverWriter(commands.get(0));
      for (PendingCommand pending : commands) {
        listeners.tell(listener -> listener.applying(pending.entry(), pending.command()));
      }
      try {
        if (!restore(commands.get(0))) {
          applier.apply(commands, gate);
        }
      } finally {
        // Publish the state even after a failure, because earlier commands of the batch may have
        // been committed.
        tellSchema();
        seeApplied();
        releasedLocks = sessions.locks().takeReleased();
      }
      checkpoints.committed(access.connection());
      cache.adjust(access.connection().writer());
    } catch (SQLException e) {
      throw unfinished(ReplicaFault.of(e));
    } catch (ReplicaFault e) {
      throw unfinished(e);
    } catch (Error e) {
      restart();
      throw e;
    } finally {
      // Clear the on-disk record of which entry is being applied. Otherwise a later crash would be
      // blamed on this entry.
      applying.set(0);
      access.lock().unlock();
    }
  }

  /** Returns a prefix, in which a restore is either the only command or absent. */
  private static List<PendingCommand> withRestoreAlone(List<PendingCommand> commands) {
    for (int i = 0; i < commands.size(); i++) {
      if (commands.get(i).command() instanceof RestoreUpload) {
        return commands.subList(0, Math.max(1, i));
      }
    }
    return commands;
  }

  /** Applies a restore. Returns false for any other command, and for a restore that is refused. */
  private boolean restore(PendingCommand pending) throws SQLException {
    if (!(pending.command() instanceof RestoreUpload command) || pending.outcome() != null) {
      return false;
    }
    beginEntry(pending.index());
    pending.setOutcome(RestoreApplier.refusal(command, access.connection()));
    if (pending.outcome() != null) {
      return false;
    }
    // Clients with a local copy must hear of the change before any query can see it.
    feedProgress.redefined(pending.index(), Map.of());
    try {
      history.add(restores.apply(pending, applied, access.connection(), currentFile));
    } finally {
      // Even after a failure, only the file tells whether the new state was committed.
      try (StateConnection former = access.connection()) {
        use(currentFile);
      }
    }
    if (applied.index() != pending.index()) {
      throw new ReplicaFault("the restore at index " + pending.index() + " was not stored");
    }
    LOG.info("{} was restored at index {}", options.database(), applied.index());
    isReplaced = true;
    return true;
  }

  PageCache cache() {
    return cache;
  }

  private void beginEntry(long index) {
    if (applying.isStoppingFor(STOP_GRACE)) {
      throw new ApplyAbandoned();
    }
    applying.set(index);
  }

  /**
   * Prepares the write connection for applying the next log entry. The leader may have left
   * uncommitted work on the connection. That work is kept if it is exactly this entry and can be
   * committed as it is. Otherwise it is rolled back.
   */
  private void takeOverWriter(PendingCommand next) throws SQLException {
    boolean commitMatters = applier.defersConstraints() || applier.hasFullTextTables();
    // The leader's earlier run of a marked entry has not hashed its effects.
    boolean reusable = !commitMatters && !next.isVoided() && next.voters().isEmpty();
    next.setInPlace(access.takeOver(reusable ? next.entry().command() : null));
  }

  WalCheckpoints checkpoints() {
    return checkpoints;
  }

  /**
   * Notifies listeners of a restore, member changes and released named locks. Call even after a
   * batch has failed, because part of it may have been committed.
   */
  void tellChanges() {
    if (isReplaced) {
      isReplaced = false;
      listeners.tell(listener -> listener.fileReplaced(currentFile));
      // The history may have a new ancestor.
      listeners.tell(listener -> listener.membersChanged(members));
    }
    MemberList changed = members;
    if (changed.version() != toldMembers.version()) {
      toldMembers = changed;
      listeners.tell(listener -> listener.membersChanged(changed));
    }
    Set<String> released = releasedLocks;
    if (!released.isEmpty()) {
      releasedLocks = Set.of();
      listeners.tell(listener -> listener.locksReleased(released));
    }
  }

  private ReplicaFault unfinished(ReplicaFault fault) {
    if (fault.isNoMemory()) {
      restart();
    } else if (SqlErrors.isDamage(fault.getCause()) && applying.index() > 0) {
      // If all nodes fail here, the operator must know which entry to skip.
      return new ReplicaFault(
          fault.getMessage() + " in the entry at index " + applying.index(), fault.getCause());
    }
    return fault;
  }

  /**
   * Reopens the database after running out of memory, which may leave caches and the open SQLite
   * transaction inconsistent. The caller must hold the write connection's lock, so that no client
   * request sees the inconsistent data.
   */
  void restart() {
    StateConnection former = access.connection();
    access.disconnect(reopen);
    if (former != null) {
      closeFormer(former);
    }
    readAgain();
  }

  /**
   * Reopens the database file if it is still closed after an out-of-memory error. Returns false if
   * there is still too little memory.
   */
  boolean readAgain() {
    access.lock().lockForApply();
    try {
      if (health.isClosed()) {
        throw new ReplicaFault("the replica is closed");
      }
      if (access.connection() == null) {
        use(currentFile);
      }
      return true;
    } catch (SQLException e) {
      if (SqlErrors.isNoMemory(e)) {
        access.disconnect(reopen);
        return false;
      }
      throw ReplicaFault.of(e);
    } catch (OutOfMemoryError e) {
      access.disconnect(reopen);
      return false;
    } finally {
      access.lock().unlock();
    }
  }

  /** Like {@link #restart}, for a caller without the lock. */
  void reopen() {
    access.lock().lockForApply();
    try {
      restart();
    } finally {
      access.lock().unlock();
    }
  }

  /** Gives back the disk space that a rolled back entry has taken in the WAL, if readers allow. */
  void releaseWal() {
    access.lock().lockForApply();
    try {
      access.rollback();
      checkpoints.release();
    } catch (SQLException e) {
      throw ReplicaFault.of(e);
    } finally {
      access.lock().unlock();
    }
  }

  /** Pauses the writes by holding the write connection's lock. */
  private final class Pause implements WalCheckpoints.WriterPause {
    private static final long WAIT_MILLIS = 50;

    @Override
    public boolean tryBegin() {
      if (!access.lock().tryLockBriefly(WAIT_MILLIS)) {
        return false;
      }
      // After a fault, the next start needs the whole WAL.
      if (health.hasStopped()) {
        end();
        return false;
      }
      return true;
    }

    @Override
    public void end() {
      access.lock().unlock();
    }
  }

  /** Closes the old connection, which discards its open transaction. */
  private void closeFormer(StateConnection former) {
    try {
      former.close();
    } catch (SQLException | OutOfMemoryError lastError) {
      LOG.debug("closing the state repeated an error", lastError);
    }
  }

  private void closeConnection() {
    access.lock().lockForApply();
    try (StateConnection connection = access.connection()) {
      if (connection != null) {
        access.rollback();
      }
    } catch (SQLException e) {
      LOG.warn("the state of {} could not be closed in order", options.database(), e);
    } finally {
      access.use(null);
      access.lock().unlock();
    }
  }

  /** Replaces the replica's database file with the one from a snapshot. */
  void install(SnapshotInstall install, Path snapshot, long index, StateDirectory directory)
      throws IOException, SQLException {
    access.lock().lockForApply();
    try {
      access.rollback();
      install.run(snapshot, directory);
      try (StateConnection former = access.connection()) {
        use(directory.file());
      }
      directory.removeFormer();
    } catch (DiskFullException e) {
      // The former state is still in use, so the caller may try again.
      throw e;
    } catch (SQLException | IOException | RuntimeException e) {
      health.stop("the snapshot at index " + index + " cannot be installed: " + e.getMessage(), e);
      throw e;
    } finally {
      access.lock().unlock();
    }
    LOG.info("the state is now that of the snapshot at index {}", applied.index());
    listeners.tell(listener -> listener.fileReplaced(currentFile));
    toldMembers = members;
    listeners.tell(listener -> listener.membersChanged(toldMembers));
  }

  /**
   * Closes all connections, the writer last. SQLite moves the WAL into the database file when the
   * last connection closes, but only if that connection can write.
   */
  void close() {
    try {
      checkpoints.close();
      contents.close();
    } finally {
      try (Connection last = health.hasStopped() ? walKeeper() : null) {
        closeConnection();
      } catch (ReplicaFault | SQLException e) {
        LOG.warn("the state of {} stays open: {}", options.database(), e.getMessage());
      }
    }
  }

  /**
   * Opens a reader that keeps the WAL by being closed last, or returns null if that is impossible.
   * A failed fsync may have dropped pages that SQLite counts as checkpointed. The next start copies
   * the whole WAL again.
   */
  private Connection walKeeper() {
    try {
      return Connections.reader(currentFile);
    } catch (SQLException e) {
      LOG.warn("the WAL of {} cannot be kept", options.database(), e);
      return null;
    }
  }
}
