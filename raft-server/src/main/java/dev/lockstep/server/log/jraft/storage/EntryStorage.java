package dev.lockstep.server.log.jraft.storage;

import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import dev.lockstep.server.disk.Fsync;
import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.entries.DamagedLogException;
import dev.lockstep.server.log.entries.Entry;
import dev.lockstep.server.log.entries.EntryLog;
import dev.lockstep.server.log.entries.LogMaintenance;
import dev.lockstep.server.log.jraft.internals.LazyEntry;
import dev.lockstep.server.log.jraft.internals.TermCache;
import dev.lockstep.server.log.jraft.transport.Peers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts an {@link EntryLog} to SOFAJRaft's storage interface. SOFAJRaft's disk thread writes, and
 * any thread may read. A failure notifies the member, wakes all waiters and rejects further writes.
 */
public final class EntryStorage implements LogStorage {
  private static final Logger LOG = LoggerFactory.getLogger(EntryStorage.class);

  /** How many times an append is attempted when memory runs out. */
  private static final int MEMORY_TRIES = 50;

  private static final long MEMORY_PAUSE_MILLIS = 100;

  private final Path directory;
  private final Path snapshots;
  private final EngineStorage owner;
  private volatile long lastIndexAtOpening;
  private final Opening opening;

  /** The underlying log. This field and {@link #maintenance} are null until the log is opened. */
  private volatile EntryLog log;

  private volatile LogMaintenance maintenance;

  /**
   * SOFAJRaft's record of the cluster's membership changes, by log index. While SOFAJRaft is
   * running, its own locks guard this object.
   */
  private ConfigurationManager configurations;

  /** Last entry that this member has on its disk. */
  private volatile long durableIndex;

  private final AtomicLong appends = new AtomicLong();
  private final AtomicLong appendNanos = new AtomicLong();

  private final EntryCache newest = new EntryCache();
  private final TermCache largeTerms = new TermCache();
  private int memoryTries = MEMORY_TRIES;

  /**
   * Why the log has failed, or null. Set under this object's lock. A thread that waits for an entry
   * to reach the disk must give up once this is set: nothing more will be written, and SOFAJRaft
   * needs that thread in order to shut down.
   */
  private volatile String broken;

  private Consumer<String> whenBroken = reason -> {};

  interface Opening {
    EntryLog open() throws IOException;
  }

  private interface Change {
    void run() throws IOException;
  }

  EntryStorage(Path directory, Path snapshots, Opening opening, EngineStorage owner) {
    this.directory = directory;
    this.snapshots = snapshots;
    this.opening = opening;
    this.owner = owner;
  }

  @Override
  public boolean init(LogStorageOptions options) {
    configurations = options.getConfigurationManager();
    try {
      log = opening.open();
      owner.checkFirst(log.firstIndex());
      owner.checkLast(log.lastIndex());
      lastIndexAtOpening = log.lastIndex();
      for (long index : log.configurations()) {
        configurations.add(StoredEntries.toConfiguration(log.read(index)));
      }
      // Read and cache the last entry now. If SOFAJRaft failed to read it later, it would assume
      // that the entry's term is 0.
      Entry last = log.read(log.lastIndex());
      if (last != null) {
        newest.add(List.of(StoredEntries.toEngine(last)));
      }
    } catch (IOException e) {
      owner.refuse(new IOException(explain("the log in " + directory + " does not open", e), e));
      shutdown();
      return false;
    }
    durable(log.lastIndex());
    maintenance =
        new LogMaintenance(
            log, options.getGroupId(), e -> notWritten("a background task failed", e));
    return true;
  }

  @Override
  public long getFirstLogIndex() {
    return log.firstIndex();
  }

  @Override
  public long getLastLogIndex() {
    return log.lastIndex();
  }

  @Override
  public LogEntry getEntry(long index) {
    LogEntry kept = newest.get(index);
    if (kept != null) {
      return kept;
    }
    LogId large = largeTerms.idOf(index);
    return large == null ? read(index) : new LazyEntry(large, this::read);
  }

  /**
   * Reads an entry from disk. Returns null if the entry is absent or unreadable. An unreadable
   * entry also stops this member.
   */
  private LogEntry read(long index) {
    try {
      long version = largeTerms.version();
      Entry stored = log.read(index);
      if (stored == null) {
        return null;
      }
      LogEntry entry = StoredEntries.toEngine(stored);
      largeTerms.add(entry, version);
      return entry;
    } catch (IOException e) {
      failed("the entry at index " + index + " could not be read", e);
      return null;
    }
  }

  @Override
  @SuppressWarnings("deprecation") // Required by LogStorage; SOFAJRaft never calls it.
  public long getTerm(long index) {
    LogEntry entry = getEntry(index);
    return entry == null ? 0 : entry.getId().getTerm();
  }

  @Override
  public boolean appendEntry(LogEntry entry) {
    return appendEntries(List.of(entry)) == 1;
  }

  @Override
  public int appendEntries(List<LogEntry> entries) {
    if (entries.isEmpty()) {
      return 0;
    }
    long begun = System.nanoTime();
    boolean written =
        changed(
            "entries could not be written",
            () -> {
              write(entries);
              long version = largeTerms.version();
              entries.forEach(entry -> largeTerms.add(entry, version));
              newest.add(entries);
            });
    appendNanos.addAndGet(System.nanoTime() - begun);
    appends.incrementAndGet();
    return written ? entries.size() : 0;
  }

  /**
   * Appends entries to the log, retrying if memory runs out. Retrying is safe, because the log
   * rejects further appends after a partial write.
   */
  private void write(List<LogEntry> entries) throws IOException {
    int tries = 0;
    while (true) {
      try {
        List<Entry> stored = new ArrayList<>(entries.size());
        for (LogEntry entry : entries) {
          stored.add(StoredEntries.of(entry));
        }
        log.append(stored);
        return;
      } catch (OutOfMemoryError e) {
        if (++tries == memoryTries) {
          throw e;
        }
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(MEMORY_PAUSE_MILLIS));
    }
  }

  /** Sets the number of attempts when memory runs out. For tests. */
  void tryForMemory(int times) {
    memoryTries = times;
  }

  /**
   * Returns the Raft configuration at a log index. Call only after SOFAJRaft has stopped.
   *
   * @throws IOException if a membership change was in progress at that index
   */
  public LogMembers membersAt(long index) throws IOException {
    ConfigurationEntry entry = configurations.get(index);
    if (entry == null || entry.getConf().isEmpty() || !entry.getOldConf().isEmpty()) {
      throw new IOException("the members were being changed at index " + index);
    }
    return Peers.members(entry.getConf().listPeers(), entry.getConf().listLearners());
  }

  private synchronized void durable(long index) {
    durableIndex = index;
    notifyAll();
  }

  private static String explain(String what, Throwable cause) {
    if (cause instanceof DamagedLogException) {
      return what
          + ", because it is damaged: "
          + cause.getMessage()
          + "; "
          + EngineStorage.WHAT_TO_DO;
    }
    return what + ": " + (cause.getClass() == IOException.class ? cause.getMessage() : cause);
  }

  private void notWritten(String what, Throwable cause) {
    if (!(cause instanceof DamagedLogException)) {
      owner.notWritten();
    }
    failed(what, cause);
  }

  private void failed(String what, Throwable cause) {
    String reason = explain(what + ": the log in " + directory + " cannot be used", cause);
    fail(reason);
    LOG.error("{}", reason, cause);
  }

  /** Rejects all further writes, and stops the member. Does not wait for the disk. */
  public void fail(String reason) {
    Consumer<String> listener;
    synchronized (this) {
      if (broken != null) {
        return;
      }
      broken = reason;
      listener = whenBroken;
      notifyAll();
    }
    listener.accept(reason);
  }

  /** Says why the log has failed; empty if it has not. */
  public Optional<String> failure() {
    return Optional.ofNullable(broken);
  }

  /** Sets a listener that is called once if the log fails or has already failed. */
  public void whenBroken(Consumer<String> listener) {
    String already;
    synchronized (this) {
      whenBroken = listener;
      already = broken;
    }
    if (already != null) {
      listener.accept(already);
    }
  }

  /**
   * Modifies the stored Raft log by running {@code change}, and returns whether that succeeded. A
   * failure stops this member.
   */
  private boolean changed(String what, Change change) {
    if (broken != null) {
      return false;
    }
    try {
      change.run();
    } catch (IOException | RuntimeException | Error e) {
      // Do not rethrow: SOFAJRaft would then never complete the pending proposals.
      notWritten(what, e);
      return false;
    }
    durable(log.lastIndex());
    return true;
  }

  /** Adds the number of batch appends, their total duration and any failure to the map. */
  public void describe(Map<String, String> values) {
    if (broken != null) {
      values.put("log.failure", broken);
    }
    values.put("log.appends", String.valueOf(appends.get()));
    values.put(
        "log.appendMicros", String.valueOf(TimeUnit.NANOSECONDS.toMicros(appendNanos.get())));
  }

  public long lastIndexAtOpening() {
    return lastIndexAtOpening;
  }

  public long bytesBetween(long first, long next) {
    return log.bytesBetween(first, next);
  }

  /** Whether this member has the entry on its own disk. */
  public boolean isDurable(long index) {
    return index <= durableIndex;
  }

  /**
   * Waits until the log entry is on this member's disk. Call before applying the entry, because a
   * majority of other members can commit it before this member has stored it. A crash could
   * otherwise leave the database ahead of the log, which would look like a loss of log entries.
   *
   * @throws IllegalStateException if the log has failed
   */
  public void awaitDurable(long index) {
    if (isDurable(index)) {
      return;
    }
    boolean interrupted = false;
    synchronized (this) {
      while (!isDurable(index) && broken == null) {
        try {
          wait();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    if (!isDurable(index)) {
      throw new IllegalStateException(
          "the entry at index " + index + " could not be written to " + directory);
    }
  }

  @Override
  public boolean truncateSuffix(long lastIndexKept) {
    durable(Math.min(durableIndex, lastIndexKept));
    newest.clear();
    return changed(
        "the end could not be cut off",
        () -> {
          log.truncateSuffix(lastIndexKept);
          largeTerms.clear();
        });
  }

  /**
   * Drops the entries before {@code firstIndexKept}. Fsyncs the snapshot directory first, so that
   * the snapshot that replaces those entries survives a crash.
   */
  @Override
  public boolean truncatePrefix(long firstIndexKept) {
    return changed(
        "the beginning could not be cut off",
        () -> {
          Fsync.force(snapshots);
          newest.removeBefore(firstIndexKept);
          log.truncatePrefix(firstIndexKept);
          largeTerms.removeBefore(firstIndexKept);
        });
  }

  @Override
  public boolean reset(long nextLogIndex) {
    durable(Math.min(durableIndex, nextLogIndex - 1));
    return changed(
        "entries could not be replaced by a snapshot",
        () -> {
          Fsync.force(snapshots);
          newest.clear();
          log.reset(nextLogIndex);
          largeTerms.clear();
        });
  }

  @Override
  public void shutdown() {
    whenBroken(reason -> {});
    fail("the log in " + directory + " is closed");
    if (maintenance != null) {
      maintenance.close();
    }
    if (log != null) {
      log.close();
    }
    newest.clear();
  }
}
