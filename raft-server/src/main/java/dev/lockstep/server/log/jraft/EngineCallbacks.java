package dev.lockstep.server.log.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.LogStatus.Role;
import dev.lockstep.server.log.SnapshotDeclinedException;
import dev.lockstep.server.log.SnapshotRules;
import dev.lockstep.server.log.StateMachine;
import dev.lockstep.server.log.TermStarts;
import dev.lockstep.server.log.jraft.internals.AppliedEntries;
import dev.lockstep.server.log.jraft.snapshot.PartialSnapshot;
import dev.lockstep.server.log.jraft.snapshot.SnapshotFiles;
import dev.lockstep.server.log.jraft.storage.EngineStorage;
import dev.lockstep.server.log.jraft.transport.EntryAdmission;
import dev.lockstep.server.log.jraft.transport.Peers;
import dev.lockstep.server.thread.ProcessorTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts the state machine to the Raft engine's callbacks, which all run on the group's apply
 * thread. Only snapshots are copied on a separate thread.
 */
final class EngineCallbacks extends StateMachineAdapter implements EntryAdmission {
  private static final Logger LOG = LoggerFactory.getLogger(EngineCallbacks.class);

  private final StateMachine machine;
  private final EngineStorage storage;
  private final Peers peers;
  private final StatusTracker statusTracker;
  private final Executor copier;
  private final SnapshotRules snapshots;
  private final DueSnapshot snapshotDue;
  private final ApplyThrottle throttle =
      new ApplyThrottle(System::nanoTime, LockSupport::parkNanos);

  /**
   * The size of the state machine's data in bytes. Cached to avoid a system call for each batch of
   * log entries.
   */
  private final Supplier<Long> stateBytes;

  /**
   * Whether SOFAJRaft has finished starting. A snapshot loaded during startup is this member's own,
   * whereas a snapshot loaded later was sent by the leader.
   */
  private volatile boolean started;

  private volatile Throwable failure;
  private volatile EngineFailure onFailure = reason -> {};
  private volatile LongConsumer onApplied = index -> {};

  /**
   * The index of the last snapshot that was started or loaded. Log growth since this index
   * determines when the next snapshot is due.
   */
  private long snapshotIndex;

  /** The index after the last command that was applied, skipped or loaded with a snapshot. */
  private long nextIndex = 1;

  /** The total size of the commands applied since {@link #snapshotIndex}. */
  private long bytesSinceSnapshot;

  /**
   * The work of slow entries since {@link #snapshotIndex}; see {@link SnapshotRules#bytesOfWork}.
   */
  private long workSinceSnapshot;

  /** Starts a snapshot that has become due. */
  interface DueSnapshot {
    void take(boolean coversSlowEntries);
  }

  EngineCallbacks(
      StateMachine machine,
      EngineStorage storage,
      Peers peers,
      StatusTracker statusTracker,
      Executor copier,
      SnapshotRules snapshots,
      DueSnapshot snapshotDue) {
    this.machine = machine;
    this.storage = storage;
    this.peers = peers;
    this.statusTracker = statusTracker;
    this.copier = copier;
    this.snapshots = snapshots;
    this.snapshotDue = snapshotDue;
    this.stateBytes =
        Suppliers.memoizeWithExpiration(machine::stateBytes, 100, TimeUnit.MILLISECONDS);
  }

  /**
   * Reports to SOFAJRaft that the state machine has thrown an exception, which makes SOFAJRaft stop
   * this member.
   */
  interface EngineFailure {
    void fail(RaftException reason);
  }

  void started(EngineFailure engine) {
    onFailure = engine;
    started = true;
  }

  /** Sets the listener that receives the applied index after each batch. */
  void whenApplied(LongConsumer listener) {
    onApplied = listener;
  }

  /** Returns the exception that stopped the state machine, or null if it has not failed. */
  Throwable failure() {
    return failure;
  }

  @Override
  public boolean hasRoom() {
    return machine.hasRoom();
  }

  @Override
  public void onApply(Iterator engine) {
    LogStatus status = statusTracker.get();
    throttle.await(!status.leads() && !status.leader().isEmpty(), machine.wasRead());
    CommittedBatch batch = new CommittedBatch(engine, storage.log());
    try {
      skipApplied(engine);
      while (batch.begin()) {
        // Each term begins with an entry of the engine, which ends a batch.
        storage.snapshots().terms().add(engine.getTerm(), nextIndex);
        long began = ProcessorTime.coarseNanos();
        machine.apply(batch);
        workSinceSnapshot += SnapshotRules.bytesOfWork(ProcessorTime.coarseNanos() - began);
        if (batch.hasNext()) {
          throw new IllegalStateException(
              "the state machine left entries of a batch after index " + batch.lastIndex());
        }
        nextIndex = batch.lastIndex() + 1;
        onApplied.accept(batch.lastIndex());
      }
    } catch (Throwable t) {
      // Catch Errors too, because continuing after any failure could skip an entry. Failing the
      // batch makes SOFAJRaft stop this member.
      fail("apply after index " + batch.lastIndex(), t);
      batch.fail(String.valueOf(t));
      return;
    }
    bytesSinceSnapshot += batch.commandBytes();
    if (batch.lastIndex() > snapshotIndex && isSnapshotDue(batch.lastIndex())) {
      snapshotIndex = batch.lastIndex();
      bytesSinceSnapshot = 0;
      snapshotDue.take(workSinceSnapshot > 0);
      workSinceSnapshot = 0;
    }
  }

  /**
   * Advances the iterator past the entries that the state machine has already applied. Their bytes
   * still count as log growth, which determines when the next snapshot is due.
   */
  private void skipApplied(Iterator engine) {
    long first = engine.getIndex();
    AppliedEntries.skip(engine, machine.resumeIndex());
    if (engine.getIndex() > first) {
      nextIndex = engine.getIndex();
      bytesSinceSnapshot += storage.log().bytesBetween(first, engine.getIndex());
    }
  }

  /**
   * Whether this member should take a snapshot now. The first member in the member list uses the
   * configured threshold, the second 125% of it, and so on. The members thus take their snapshots
   * at different times, which leaves the disks of a majority free for commits.
   */
  private boolean isSnapshotDue(long index) {
    int quarters = 4 + peers.position();
    return snapshots.due(
        (index - snapshotIndex) * 4 / quarters,
        (bytesSinceSnapshot + workSinceSnapshot) * 4 / quarters,
        stateBytes::get);
  }

  @Override
  public void onSnapshotSave(SnapshotWriter engine, Closure done) {
    StateMachine.SnapshotWriter state;
    try {
      state = machine.beginSnapshot();
    } catch (RuntimeException | OutOfMemoryError e) {
      done.run(snapshotFailed(e));
      return;
    }
    TermStarts terms = storage.snapshots().terms().starts();
    try {
      copier.execute(() -> done.run(copy(state, terms, engine)));
    } catch (RejectedExecutionException | OutOfMemoryError e) {
      state.close();
      done.run(snapshotFailed(e));
    }
  }

  private static Status copy(
      StateMachine.SnapshotWriter state, TermStarts terms, SnapshotWriter engine) {
    Path directory = Path.of(engine.getPath());
    try (state) {
      Path stateDirectory =
          Files.createDirectories(directory.resolve(SnapshotFiles.STATE_DIRECTORY));
      state.write(stateDirectory);
      terms.writeIn(stateDirectory);
      for (Path file : SnapshotFiles.in(stateDirectory)) {
        String name = directory.relativize(file).toString().replace('\\', '/');
        if (!engine.addFile(name, PartialSnapshot.markOf(file))) {
          throw new IOException("the engine refused the file " + name);
        }
      }
      SnapshotFiles.force(directory);
      return Status.OK();
    } catch (Exception | OutOfMemoryError e) {
      return snapshotFailed(e);
    }
  }

  /**
   * Logs a failed snapshot and returns its error status. Avoids the code EIO, on which SOFAJRaft
   * would stop the member although the next snapshot may succeed.
   */
  private static Status snapshotFailed(Throwable cause) {
    if (cause instanceof SnapshotDeclinedException) {
      LOG.info("no snapshot is taken: {}", cause.getMessage());
    } else {
      LOG.warn("no snapshot could be taken", cause);
    }
    return new Status(RaftError.EINTERNAL, "no snapshot could be taken: %s", cause);
  }

  @Override
  public boolean onSnapshotLoad(SnapshotReader reader) {
    SnapshotMeta meta = reader.load();
    Path directory = Path.of(reader.getPath());
    try {
      checkAddresses(meta, directory);
      if (started) {
        // SOFAJRaft does not fsync a snapshot that it has received.
        SnapshotFiles.force(directory);
      }
      Path state = directory.resolve(SnapshotFiles.STATE_DIRECTORY);
      load(state, meta);
      storage.snapshots().terms().addFrom(state);
      nextIndex = meta.getLastIncludedIndex() + 1;
      snapshotIndex = meta.getLastIncludedIndex();
      bytesSinceSnapshot = 0;
      workSinceSnapshot = 0;
      return true;
    } catch (Exception | Error e) {
      fail("load of the snapshot at index " + meta.getLastIncludedIndex(), e);
      return false;
    } finally {
      if (started) {
        closeReceived(reader);
      }
    }
  }

  /** Loads a snapshot. A start does not depend on one whose commands the state already has. */
  private void load(Path state, SnapshotMeta meta) throws Exception {
    long applied = machine.appliedIndex();
    try {
      machine.loadSnapshot(state, meta.getLastIncludedIndex(), meta.getLastIncludedTerm());
    } catch (Exception e) {
      if (started) {
        throw e;
      }
      if (!hasNoCommands(applied + 1, meta.getLastIncludedIndex())) {
        checkNeeded(state);
        throw e;
      }
      LOG.warn("starting without the snapshot in {}: {}", state, e.toString());
    }
  }

  /** Tells a damaged snapshot from other reasons of a failed start, such as a full disk. */
  private void checkNeeded(Path state) throws IOException {
    try {
      machine.checkSnapshot(state);
    } catch (Exception e) {
      throw damaged(state.getParent(), e.getMessage());
    }
  }

  private static IOException damaged(Path snapshot, String reason) {
    return new IOException(snapshot + " is damaged: " + reason + "; " + EngineStorage.WHAT_TO_DO);
  }

  /** Whether the log has all entries in the range, and all are internal to Raft. */
  private boolean hasNoCommands(long first, long last) {
    return first > 1
        && LongStream.rangeClosed(first, last)
            .mapToObj(storage.log()::getEntry)
            .allMatch(entry -> entry != null && entry.getType() != EntryType.ENTRY_TYPE_DATA);
  }

  /** Refuses a damaged address of a member, for which SOFAJRaft would never finish the load. */
  private static void checkAddresses(SnapshotMeta meta, Path directory) throws IOException {
    for (String address :
        Iterables.concat(
            meta.getPeersList(),
            meta.getOldPeersList(),
            meta.getLearnersList(),
            meta.getOldLearnersList())) {
      if (!new PeerId().parse(address)) {
        throw damaged(directory, "it names the member '" + address + "'");
      }
    }
  }

  /**
   * Closes the reader of a snapshot that came from the leader. SOFAJRaft fails to close this reader
   * itself, and never deletes a snapshot's files while a reader is open.
   */
  private static void closeReceived(SnapshotReader reader) {
    try {
      reader.close();
    } catch (IOException | RuntimeException e) {
      LOG.warn("a received snapshot stays on disk: {}", reader.getPath(), e);
    }
  }

  @Override
  public void onLeaderStart(long term) {
    statusTracker.set(new LogStatus(Role.LEADER, term, peers.memberOf(peers.self())));
    guarded("leadershipGained", () -> machine.leadershipGained(term));
  }

  @Override
  public void onLeaderStop(Status status) {
    LogStatus now = new LogStatus(Role.FOLLOWER, statusTracker.get().term(), "");
    statusTracker.set(now);
    guarded("leadershipLost", () -> machine.leadershipLost(now));
  }

  @Override
  public void onStartFollowing(LeaderChangeContext context) {
    following(peers.memberOf(context.getLeaderId()), context.getTerm());
  }

  @Override
  public void onStopFollowing(LeaderChangeContext context) {
    following("", context.getTerm());
  }

  private void following(String leader, long term) {
    statusTracker.set(new LogStatus(Role.FOLLOWER, term, leader));
    guarded("leaderChanged", () -> machine.leaderChanged(leader, term));
  }

  @Override
  public void onConfigurationCommitted(Configuration members) {
    LOG.info("members are now {}", members);
  }

  @Override
  public void onError(RaftException e) {
    Throwable cause = failure;
    // A failed log also fails the state machine, whose error says less.
    String reason =
        storage
            .log()
            .failure()
            .orElse(cause == null ? e.getStatus().toString() : e.getStatus() + ": " + cause);
    LOG.error("this member stops: {}", reason, cause == null ? e : cause);
    statusTracker.set(new LogStatus(Role.STOPPED, statusTracker.get().term(), ""));
    try {
      machine.stopped(reason);
    } catch (RuntimeException unexpected) {
      LOG.error("the state machine threw an exception when it was stopped", unexpected);
    }
  }

  @Override
  public void onShutdown() {
    // Nothing to do: JRaftLog notifies the state machine itself when it shuts SOFAJRaft down.
  }

  /**
   * Runs a callback of the state machine, and stops this Raft member if the callback throws. Left
   * to itself, SOFAJRaft would log the exception and continue.
   */
  private void guarded(String callback, Runnable call) {
    try {
      call.run();
    } catch (RuntimeException | Error e) {
      fail(callback, e);
      RaftException reason =
          new RaftException(
              com.alipay.sofa.jraft.entity.EnumOutter.ErrorType.ERROR_TYPE_STATE_MACHINE,
              RaftError.ESTATEMACHINE,
              callback + ": " + e);
      onFailure.fail(reason);
    }
  }

  private void fail(String during, Throwable cause) {
    LOG.error("the state machine failed: {}", during, cause);
    failure = cause;
  }
}
