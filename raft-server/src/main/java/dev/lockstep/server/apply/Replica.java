package dev.lockstep.server.apply;

import dev.lockstep.server.access.Users;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandType;
import dev.lockstep.server.compare.ContentSnapshots;
import dev.lockstep.server.compare.ResultHistory;
import dev.lockstep.server.confirm.ResultReport;
import dev.lockstep.server.confirm.VoteLog;
import dev.lockstep.server.disk.CopyDisks;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.disk.TransferThrottle;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.log.StateMachine;
import dev.lockstep.server.share.NodeShares;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.ApplyingMark;
import dev.lockstep.server.state.CommitDoubt;
import dev.lockstep.server.state.MemberList;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.state.SessionLimits;
import dev.lockstep.server.state.SessionTable;
import dev.lockstep.server.state.SkippedEntries;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.state.StateDamagedException;
import dev.lockstep.server.state.StateDirectory;
import dev.lockstep.server.state.StateException;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.sql.runtime.connection.CacheBudget;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's copy of a database, and the Raft state machine that applies committed entries to that
 * copy. The Raft log's thread calls the methods of {@link StateMachine}; any thread may call the
 * others.
 *
 * <p>This class connects the parts of a replica. {@link ApplyLoop} applies entries, {@link
 * StateWriter} stores them, and {@link ReplicaHealth} knows whether the copy is in service.
 */
public final class Replica implements StateMachine, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

  /**
   * How many times the process may die while applying one entry before the replica stops retrying,
   * if {@link StuckEntries} cannot settle the entry: it is of an old format, or no client's write.
   * High enough that an operator's kills do not reach it by chance.
   */
  private static final int DEATHS_MAX = 10;

  private final StateOptions options;
  private final CommitCounters counters = new CommitCounters();
  private final WriterAccess access;
  private final CommittedSessions sessions;
  private final ReplicaListeners listeners = new ReplicaListeners();
  private final AppliedWaiters waiters = new AppliedWaiters(this::appliedIndex);

  private final TransferThrottle snapshotPace;

  /**
   * The indexes of the log entries that an operator has marked to be skipped. Every node records
   * them as failed without running them.
   */
  private final Set<Long> skipped;

  private final ApplyingMark applying;
  private final AtomicBoolean read = new AtomicBoolean();
  private final DiskSpace room;
  private volatile CacheBudget readerCaches = CacheBudget.none();

  /** Whether the log has had a leader since it opened. Until then, a wait would block a start. */
  private volatile boolean hasFollowed;

  private final ResourceShortage shortage;
  private final ReplicaHealth health;
  private final StateWriter writer;
  private final StuckEntries stuck;
  private final Confirmations confirmations;
  private final ApplyLoop loop;
  private final DamageCheck damageCheck;
  private final ReplicaStorage storage;
  private final ReplicaSnapshots snapshots;

  /**
   * The index of the last entry delivered by the log, whether or not it was applied. Written only
   * by the log's thread.
   */
  private volatile long givenIndex;

  private Replica(StateOptions options, FileOperations disk, SessionLimits sessionLimits)
      throws IOException, SQLException {
    this.options = options;
    SessionTable sessionTable = new SessionTable(sessionLimits);
    this.sessions = new CommittedSessions(sessionTable);
    this.snapshotPace = new TransferThrottle(options.snapshotBytesPerSecond());
    StateDirectory directory =
        StateDirectory.open(
            options.directory(),
            disk,
            file -> {
              CommitDoubt.forget(options.directory());
              try {
                StateConnection.create(file, options.clusterId(), options.database());
              } catch (SQLException e) {
                throw new IOException(e);
              }
            });
    this.skipped = SkippedEntries.read(options.directory());
    VoidAgreement agreement = StuckEntries.openAgreement(options.directory());
    VoteLog votes = new VoteLog(options.directory(), this::appliedIndex);
    CommitDoubt doubt = new CommitDoubt(options.directory(), ApplyingMark.bootId());
    this.applying = ApplyingMark.open(options.directory());
    this.room = new DiskSpace(disk, System::nanoTime, options.directory());
    this.shortage =
        new ResourceShortage(options.database(), System::nanoTime, ResourceShortage.RETRY_MILLIS);
    this.access = new WriterAccess(room, this::stepFailed);
    this.health = new ReplicaHealth(options.database(), waiters, listeners);
    listeners.add(
        new ReplicaListener() {
          @Override
          public void servingEnded(String reason) {
            if (health.fault().isPresent()) {
              doubt.stateFailed();
            }
          }
        });
    try {
      this.writer =
          new StateWriter(
              options,
              access,
              sessionTable,
              counters,
              applying,
              doubt,
              health,
              listeners,
              directory.file());
    } catch (SQLException | RuntimeException e) {
      applying.close();
      throw e;
    }
    applying.takeOver(writer.applied().index());
    this.damageCheck = new DamageCheck(writer::currentFile, health);
    this.stuck =
        new StuckEntries(writer, health, shortage, damageCheck, agreement, skipped, applying);
    this.confirmations = new Confirmations(writer, health, shortage, stuck, votes);
    this.loop =
        new ApplyLoop(options, writer, health, shortage, waiters, listeners, stuck, confirmations);
    this.storage = new ReplicaStorage(writer, room, snapshotPace);
    this.snapshots =
        new ReplicaSnapshots(
            options, disk, directory, writer, health, shortage, waiters, snapshotPace);
  }

  /**
   * Opens the replica's database, creating it if necessary.
   *
   * @throws StateDamagedException if the database file is corrupt
   * @throws StateException if the file belongs to another cluster or database, has a newer format,
   *     or cannot be read
   */
  public static Replica open(StateOptions options) {
    return open(options, new FileOperations(), SessionLimits.DEFAULT);
  }

  static Replica open(StateOptions options, FileOperations disk, SessionLimits sessionLimits) {
    try {
      return new Replica(options, disk, sessionLimits);
    } catch (IOException | SQLException e) {
      String message =
          "the state in " + options.directory() + " cannot be opened: " + e.getMessage();
      throw e instanceof SQLException sql && SqlErrors.isDamage(sql)
          ? new StateDamagedException(message, e)
          : new StateException(message, e);
    }
  }

  public CommittedSessions sessions() {
    return sessions;
  }

  public ReplicaStorage storage() {
    return storage;
  }

  public ReplicaSnapshots snapshots() {
    return snapshots;
  }

  /**
   * Returns the database snapshots that this replica keeps so that its rows can be compared with
   * those of other replicas at the same log index.
   */
  public ContentSnapshots contents() {
    return writer.contents();
  }

  /**
   * Returns, for each recently applied command, the cumulative hash of all results up to that
   * command.
   */
  public ResultHistory history() {
    return writer.history();
  }

  /**
   * Returns the index of the last applied entry that may have changed the database. Entries that
   * only make replicas compare their data do not count.
   */
  public long lastChangeIndex() {
    return writer.lastChangeIndex();
  }

  /** Returns the index, term, clock and result digest of the last applied entry. */
  public AppliedState applied() {
    return writer.applied();
  }

  /** Returns the applied log index and the schema version as of the last commit. */
  public StateVersion version() {
    return writer.version();
  }

  @Override
  public long appliedIndex() {
    return writer.applied().index();
  }

  @Override
  public long resumeIndex() {
    return appliedIndex();
  }

  /** Returns the cluster's members as of the last commit. */
  public MemberList members() {
    return writer.members();
  }

  /**
   * Returns the log format version that the cluster has agreed on, as of the last commit. The
   * version never decreases.
   */
  public int format() {
    return writer.format();
  }

  @Override
  public Optional<String> refusal(byte[] entry) {
    if (CommandType.FOUND_DATABASE.isTypeOf(entry)) {
      return Optional.empty();
    } else if (!isFounded()) {
      return Optional.of("the database is being founded");
    }
    int agreed = writer.format();
    // The entry that raises the format may use it already.
    int needed = CommandType.RAISE_FORMAT.isTypeOf(entry) ? agreed : Command.formatOf(entry);
    return needed <= agreed
        ? Optional.empty()
        : Optional.of(
            "this needs format "
                + needed
                + ", and the cluster has agreed on format "
                + agreed
                + ": it is available when all members run a version that reads format "
                + needed
                + "; 'lockstep status' says which do not");
  }

  /** Whether this replica has applied a command, so that the database's kind is settled. */
  public boolean isFounded() {
    return appliedIndex() > 0;
  }

  /** Users and rights, as of the last commit. */
  public Users users() {
    return writer.users();
  }

  public FeedProgress feedProgress() {
    return writer.feedProgress();
  }

  /** Whether the database has a change feed, as of the last commit. */
  public boolean hasFeeds() {
    return writer.hasFeeds();
  }

  /** The settings of the database, as of the last commit. */
  public DatabaseSettings settings() {
    return writer.settings();
  }

  /** The additional databases, as of the last commit. Only the first database lists any. */
  public DatabaseCatalog databases() {
    return writer.databases();
  }

  /**
   * Returns the latest timestamp of any applied command, in epoch milliseconds. A new command must
   * not get an earlier timestamp.
   */
  public long lastClockMillis() {
    return writer.applied().clockMillis();
  }

  /**
   * Registers a callback for when the entry at the index has been applied and stored.
   *
   * @param completion called once. It receives null on success, on the apply thread or, if the
   *     entry is already applied, on the calling thread. It receives a STOPPED failure if the
   *     replica closes or stops first
   * @return a handle that cancels the wait without calling the callback
   */
  public Waiting whenApplied(long index, ReplicatedLog.Completion completion) {
    return waiters.add(index, completion);
  }

  StateOptions options() {
    return options;
  }

  /** Returns the path of the current SQLite database file, for opening read-only connections. */
  public Path currentFile() {
    return writer.currentFile();
  }

  /** Adds a listener. Call before the log starts. */
  public void addListener(ReplicaListener listener) {
    listeners.add(listener);
  }

  /**
   * Returns the indexes of the log entries that an operator has marked to be skipped and that this
   * replica has not reached yet.
   */
  public Set<Long> skipsAhead() {
    long index = appliedIndex();
    return skipped.stream().filter(skip -> skip > index).collect(Collectors.toSet());
  }

  public Confirmations confirmations() {
    return confirmations;
  }

  @Override
  public Optional<byte[]> answer(byte[] question) {
    ResultReport report = ResultReport.decode(question);
    if (!report.results().isEmpty()) {
      reading();
    }
    return confirmations.answer(report);
  }

  public StuckEntries stuckEntries() {
    return stuck;
  }

  /** Returns why the replica has stopped applying entries, or empty if it is running. */
  public Optional<String> fault() {
    return health.fault();
  }

  /** Whether a trusted replica has stopped for a reason that may pass, such as an I/O error. */
  public boolean hasPassingFault() {
    return health.hasPassingFault();
  }

  /**
   * Returns why this replica's data is known to be wrong and must be replaced, or empty if no
   * replacement is needed.
   */
  public Optional<String> condemnation() {
    return health.condemnation();
  }

  /**
   * Marks this replica's data as wrong, because it has diverged or its file is damaged. The replica
   * stops serving, acknowledging and applying, but its log is intact and the member keeps taking
   * part in Raft. {@link ReplicaListener#condemned} requests a replacement of the data. Only the
   * first call has an effect.
   */
  public void condemn(String reason) {
    health.condemn(reason);
  }

  /**
   * Takes the replica out of service until the process restarts. Unlike {@link #condemn}, requests
   * no replacement of the data, because an operator must first decide which replica is wrong.
   */
  public void suspend(String reason) {
    health.suspend(reason);
  }

  /** Like {@link #suspend}, but reports no error: the database has moved to other nodes. */
  public void retire(String reason) {
    health.retire(reason);
  }

  /**
   * Returns the index of the last entry that the Raft log has passed to this replica. The entry is
   * in this member's log on disk, but may not have been applied.
   */
  public long givenIndex() {
    return givenIndex;
  }

  /**
   * Returns the error message if a full disk currently prevents applying entries, otherwise empty.
   */
  public Optional<String> diskFull() {
    return shortage.diskFull();
  }

  /**
   * Returns the error message if a lack of memory currently prevents applying entries, otherwise
   * empty.
   */
  public Optional<String> noMemory() {
    return shortage.noMemory();
  }

  /** Returns how long the current entry has been failing for lack of memory, or 0. */
  public long withoutMemoryMillis() {
    return shortage.withoutMemoryMillis();
  }

  /**
   * Fails every caller that is waiting for a log entry to be applied. Used when the disk is full,
   * because the wait might otherwise never end.
   */
  public void releaseWaiting(String reason) {
    waiters.fail(new LogFailure(LogFailure.Kind.STOPPED, reason));
  }

  /** Shares the page caches and the rate of snapshots with the node's other databases. */
  public void shareWith(NodeShares shares, TransferThrottle snapshotRate) {
    writer.cache().shareAmong(shares::databases);
    readerCaches = shares.readerCaches();
    snapshotPace.shareRate(snapshotRate);
  }

  public CacheBudget readerCaches() {
    return readerCaches;
  }

  /**
   * Returns the write connection, on which the leader runs transactions and writes before proposing
   * them.
   */
  public WriterAccess access() {
    return access;
  }

  /**
   * Records that a client is reading from this replica. The Raft log may postpone applying
   * committed entries on a replica that nobody reads, and this call prevents that.
   */
  public void reading() {
    if (!read.get()) {
      read.set(true);
    }
  }

  @Override
  public boolean wasRead() {
    return read.getAndSet(false);
  }

  @Override
  public boolean hasRoom() {
    // A verdict may need a new leader, whose first entry this member must accept.
    return (shortage.diskFull().isEmpty() || stuck.awaitsVerdict()) && !room.isLow();
  }

  @Override
  public boolean isDiskExhausted() {
    return room.isExhausted();
  }

  @Override
  public CopyDisks disks() {
    return storage.disks();
  }

  @Override
  public boolean isTrusted() {
    return health.distrust() == null;
  }

  @Override
  public void opening() {
    hasFollowed = false;
    shortage.logOpens();
    snapshotPace.begin();
    applying.stopping(false);
    avoidDeath();
  }

  /** Breaks a crash loop: suspends the replica if one entry has repeatedly killed the process. */
  private void avoidDeath() {
    long index = applying.unfinished();
    if (index <= appliedIndex() || skipped.contains(index)) {
      return;
    }
    if (applying.deaths() < DEATHS_MAX) {
      LOG.warn("this node ended while it applied the entry at index {}", index);
      return;
    }
    suspend(
        "its process has died "
            + applying.deaths()
            + " times while it applied the entry at index "
            + index
            + ", and it does not try again; if no node survives the entry, stop all, run 'lockstep"
            + " recover --data DIR --skip-entry "
            + index
            + "' on each, and start them; if others do, or it was killed, delete "
            + applying.file()
            + " and start it again");
  }

  @Override
  public void closing() {
    applying.stopping(true);
    shortage.logCloses();
    snapshotPace.end();
  }

  @Override
  public void apply(Iterator<CommittedEntry> batch) {
    while (batch.hasNext()) {
      EntryBatch taken = EntryBatch.take(batch);
      givenIndex = Math.max(givenIndex, taken.lastIndex());
      taken.lossOf(applied()).ifPresent(this::condemn);
      loop.apply(taken);
    }
  }

  /** Adds the replica's counters and file sizes to the node's status. */
  public void describe(Map<String, String> values) {
    values.put("log.given", String.valueOf(givenIndex));
    values.put("fault.passing", hasPassingFault() ? "true" : "");
    sessions.describe(values);
    storage.describe(values);
    snapshots.describe(values);
    counters.describe(values);
    stuck.describe(values);
    stuck.status().describe(values);
    values.put("entries.confirmed", String.valueOf(confirmations.count()));
  }

  @Override
  public long stateBytes() {
    return storage.stateBytes();
  }

  @Override
  public SnapshotWriter beginSnapshot() {
    return snapshots.begin(givenIndex);
  }

  @Override
  public void checkSnapshot(Path snapshot) throws IOException {
    snapshots.check(snapshot);
  }

  @Override
  public void loadSnapshot(Path snapshot, long index, long term) throws IOException, SQLException {
    givenIndex = Math.max(givenIndex, index);
    snapshots.load(snapshot, index, term, /* mayWait= */ hasFollowed);
  }

  @Override
  public void leadershipGained(long term) {
    listeners.tell(listener -> listener.leadershipGained(term));
  }

  @Override
  public void leadershipLost(LogStatus status) {
    listeners.tell(listener -> listener.leadershipLost(status));
  }

  @Override
  public void leaderChanged(String leader, long term) {
    hasFollowed = true;
    listeners.tell(listener -> listener.leaderChanged(leader, term));
  }

  @Override
  public void stopped(String reason) {
    // Unless the replica has stopped first, the log has failed to read or write.
    String fault = health.stop(reason, /* passing= */ true);
    listeners.tell(listener -> listener.stopped(fault));
  }

  /**
   * Handles a node fault that occurred while running an open transaction. Reopens the database
   * after a lack of memory, and otherwise takes the replica out of service. The caller must hold
   * the write connection's lock.
   */
  private void stepFailed(ReplicaFault e) {
    if (e.isNoMemory()) {
      writer.restart();
      return;
    }
    LOG.error("a step of a transaction failed", e);
    if (SqlErrors.isDamage(e.getCause())) {
      condemn("the database file is damaged: " + e.getMessage());
    } else {
      health.stop(e.getMessage(), e);
    }
  }

  /**
   * Returns the client's error message if a statement outside the log may have failed because of a
   * stale index, which is no fault of this node. May block.
   */
  public Optional<String> staleIndexError(Throwable failure) {
    return damageCheck.mayBeStaleIndex(failure)
        ? Optional.of("an index does not seem to match its table: run REINDEX")
        : Optional.empty();
  }

  /**
   * Handles a failed read. Corruption marks the replica's data for replacement, and an I/O error
   * stops the replica.
   */
  public void readFailed(SQLException e) {
    health.readFailed(e);
  }

  /** Fails all callers that wait for an entry, and closes the database file. Idempotent. */
  @Override
  public void close() {
    if (health.isClosed()) {
      return;
    }
    health.close();
    damageCheck.close();
    try {
      writer.close();
    } finally {
      applying.close();
    }
  }

  /** A handle for a pending {@link #whenApplied} call. */
  public interface Waiting {
    /** Gives up waiting. */
    void cancel();
  }
}
