package dev.lockstep.server.log.jraft.storage;

import com.alipay.sofa.jraft.JRaftServiceFactory;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import dev.lockstep.server.disk.DiskWatch;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.StateMachine;
import dev.lockstep.server.log.entries.EntryLog;
import dev.lockstep.server.log.entries.FileDisk;
import dev.lockstep.server.log.jraft.snapshot.SnapshotFiles;
import dev.lockstep.server.log.jraft.snapshot.VerifiedSnapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a member's log, vote and snapshot stores, and refuses damaged or incomplete ones. A
 * member that silently loses entries or its vote would break Raft's safety.
 */
public final class EngineStorage implements JRaftServiceFactory {
  private static final Logger LOG = LoggerFactory.getLogger(EngineStorage.class);

  /**
   * Ends every message about a member that has lost part of its log, its vote or a snapshot that it
   * needs. SOFAJRaft passes failures on as text, so {@link #lossIn} knows them by this.
   */
  public static final String WHAT_TO_DO = "see \"A node has lost its log\" in OPERATIONS.md";

  /**
   * A failed write is attributed to a full disk if fewer than this many bytes are free. The margin
   * allows for space freed since the failure.
   */
  private static final long WRITTEN_AT_ONCE_BYTES_MAX = 64 << 20;

  private final Path directory;
  private final StateMachine machine;
  private final DiskWatch disk;

  /**
   * The index of the last log entry that the state machine had applied when this object was
   * created, or 0 if it had applied none.
   */
  private final long appliedIndex;

  private EntryStorage log;
  private volatile VoteFile vote;
  private volatile VerifiedSnapshots snapshots;
  private IOException refusal;
  private Runnable beforeFirstApply = () -> {};
  private BooleanSupplier ownVoteAllowed = () -> true;
  private volatile boolean diskFull;

  public EngineStorage(LogOptions options, StateMachine machine) {
    this.directory = options.directory();
    this.machine = machine;
    this.disk = machine.disks().log();
    this.appliedIndex = machine.appliedIndex();
  }

  /**
   * Sets an action that runs while SOFAJRaft starts: after it has created its apply thread, and
   * before it gives that thread the first task, which is to load the snapshot.
   */
  public void beforeFirstApply(Runnable action) {
    beforeFirstApply = action;
  }

  /**
   * Sets when this member's vote for itself counts. A member that takes itself for the only voter
   * sends no request, so nothing else can keep it from leading. Call before SOFAJRaft starts.
   */
  public void allowOwnVoteIf(BooleanSupplier condition) {
    ownVoteAllowed = condition;
  }

  boolean isOwnVoteAllowed() {
    return ownVoteAllowed.getAsBoolean();
  }

  public static Path logIn(Path directory) {
    return directory.resolve("entries");
  }

  public static Path metaIn(Path directory) {
    return directory.resolve("meta");
  }

  static Path snapshotsIn(Path directory) {
    return directory.resolve("snapshots");
  }

  /** Returns the message of a failure if it says that the member's files are lost or damaged. */
  public static Optional<String> lossIn(String message) {
    return Optional.ofNullable(message).filter(text -> text.contains(WHAT_TO_DO));
  }

  /**
   * Says what is missing from the directory of a member that has opened its log before.
   *
   * @param hasTerm whether the member is known to have stored a term
   */
  public static Optional<String> missingIn(Path directory, boolean hasTerm) {
    Path vote = metaIn(directory).resolve(VoteFile.NAME);
    Path missing = !hasEntries(directory) ? logIn(directory) : null;
    if (missing == null && hasTerm && Files.notExists(vote)) {
      missing = vote;
    }
    return Optional.ofNullable(missing).map(path -> path + " is missing; " + WHAT_TO_DO);
  }

  private static boolean hasEntries(Path directory) {
    try {
      return FileDisk.hasLog(logIn(directory)) || new LogFormats(directory).isFormat1();
    } catch (IOException e) {
      LOG.debug("{} cannot be listed, which does not show a loss", directory, e);
      return true;
    }
  }

  /**
   * Returns the error that prevented opening the member's log, vote or snapshot files, or null if
   * there was none.
   */
  public IOException refusal() {
    return refusal;
  }

  void refuse(IOException reason) {
    refusal = reason;
    LOG.error("the member's files cannot be used: {}", reason.getMessage());
  }

  /** Records whether a failed write was due to a full disk. Call at once, before space is freed. */
  void notWritten() {
    if (directory.toFile().getUsableSpace() < WRITTEN_AT_ONCE_BYTES_MAX) {
      diskFull = true;
    }
  }

  /** Whether something could not be written because the disk was full. */
  public boolean isDiskFull() {
    return diskFull;
  }

  boolean hasEntries() {
    return log.getLastLogIndex() >= log.getFirstLogIndex();
  }

  private EntryLog openEntries(Path entries) throws IOException {
    check();
    SnapshotFiles.checkNames(snapshotsIn(directory));
    return EntryLog.open(FileDisk.in(entries, disk), appliedIndex);
  }

  /** Fails if the log or the vote file is missing entirely. */
  private void check() throws IOException {
    boolean hasVote = !Files.notExists(metaIn(directory).resolve(VoteFile.NAME));
    if (!hasVote && appliedIndex > 0) {
      throw new IOException(
          "the log in "
              + directory
              + " is missing, though the state has applied index "
              + appliedIndex
              + "; "
              + WHAT_TO_DO);
    }
    if (hasVote && !FileDisk.hasLog(logIn(directory))) {
      throw new IOException(
          logIn(directory) + " is missing, though this member has voted; " + WHAT_TO_DO);
    }
  }

  /**
   * Throws if the state machine has applied entries that are in neither the Raft log nor a
   * snapshot.
   *
   * @param lastIndex the last index of the log
   */
  void checkLast(long lastIndex) throws IOException {
    long known = Math.max(lastIndex, SnapshotFiles.lastIndexIn(snapshotsIn(directory)));
    if (appliedIndex > known) {
      throw new IOException(
          "the log in "
              + directory
              + " ends at index "
              + known
              + ", though the state has applied index "
              + appliedIndex
              + "; "
              + WHAT_TO_DO);
    }
  }

  /**
   * Throws if the snapshot that stands for the entries before the log is missing or unreadable.
   *
   * @param firstIndex the first index of the log
   */
  void checkFirst(long firstIndex) throws IOException {
    Path snapshots = snapshotsIn(directory);
    long index = SnapshotFiles.lastIndexIn(snapshots);
    if (firstIndex > index + 1) {
      throw new IOException(
          "the snapshot of the entries before index %d is missing from %s; %s"
              .formatted(firstIndex, snapshots, WHAT_TO_DO));
    }
    Path meta =
        snapshots
            .resolve(Snapshot.JRAFT_SNAPSHOT_PREFIX + index)
            .resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE);
    if (index > 0 && !describesSnapshot(meta)) {
      throw new IOException(meta + " is missing or damaged; " + WHAT_TO_DO);
    }
  }

  private static boolean describesSnapshot(Path meta) throws IOException {
    if (Files.notExists(meta)) {
      return false;
    }
    // A file that cannot be read at all, as without the permission, is not known to be damaged.
    Files.readAllBytes(meta);
    LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(new RaftOptions());
    try {
      return table.loadFromFile(meta.toString()) && table.hasMeta();
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      LOG.debug("{} cannot be decoded", meta, e);
      return false;
    }
  }

  public EntryStorage log() {
    return log;
  }

  /**
   * Returns the Raft term stored on disk, or -1 if the vote store does not exist yet. A member
   * stores a new term before it sends any message with that term.
   */
  public long term() {
    VoteFile known = vote;
    return known == null ? -1 : known.getTerm();
  }

  public VerifiedSnapshots snapshots() {
    return snapshots;
  }

  /** Closes the stores that exist, after SOFAJRaft has stopped. Idempotent. */
  public void close() {
    if (log != null) {
      log.shutdown();
    }
    if (vote != null) {
      vote.awaitWrite();
    }
    if (snapshots != null) {
      snapshots.closed();
    }
  }

  @Override
  public LogStorage createLogStorage(String uri, RaftOptions options) {
    Path entries = Path.of(uri);
    log = new EntryStorage(entries, snapshotsIn(directory), () -> openEntries(entries), this);
    return log;
  }

  @Override
  public LogEntryCodecFactory createLogEntryCodecFactory() {
    return LogEntryV2CodecFactory.getInstance();
  }

  @Override
  public SnapshotStorage createSnapshotStorage(NodeOptions options) {
    beforeFirstApply.run();
    snapshots = new VerifiedSnapshots(options.getSnapshotUri(), options.getRaftOptions(), machine);
    return snapshots;
  }

  @Override
  public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions options) {
    vote = new VoteFile(Path.of(uri), this, disk);
    return vote;
  }
}
