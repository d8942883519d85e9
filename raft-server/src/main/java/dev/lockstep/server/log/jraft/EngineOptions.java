package dev.lockstep.server.log.jraft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.option.ApplyTaskMode;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import dev.lockstep.server.disk.TransferThrottle;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.jraft.internals.SendWindow;
import dev.lockstep.server.log.jraft.snapshot.SnapshotRateLimiter;
import dev.lockstep.server.log.jraft.storage.EngineStorage;
import dev.lockstep.server.log.jraft.transport.Peers;
import java.nio.file.Path;

/** Configures the Raft engine for one member. */
final class EngineOptions {
  /**
   * The maximum number of commands that SOFAJRaft appends and replicates as one batch. Larger
   * batches save round trips under load.
   */
  private static final int APPEND_ENTRIES_MAX = 128;

  /**
   * The memory limit for entries that are not applied yet. New entries are refused above this
   * limit.
   */
  private static final long ENTRIES_IN_MEMORY_BYTES_MAX =
      Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 4);

  /** Limits in-flight requests per follower; see also {@link SendWindow}. */
  private static final int REQUESTS_MAX = 32;

  private static final int REQUEST_ENTRIES_MAX = 256;

  private static final int QUEUE_MIN = 1_024;
  private static final int RPC_TIMEOUT_MILLIS = 5_000;
  private static final int RECEIVE_SNAPSHOT_TIMEOUT_MILLIS = 30 * 60 * 1_000;
  private static final int REPLY_THREADS_MAX = 6;

  private EngineOptions() {}

  /** Returns the directory in which the member keeps its snapshots. */
  static Path snapshotsOf(LogOptions options) {
    return options.directory().resolve("snapshots");
  }

  static void fill(
      NodeOptions engine,
      LogOptions options,
      Peers peers,
      EngineCallbacks callbacks,
      EngineStorage storage,
      TransferThrottle throttle) {
    engine.setFsm(callbacks);
    engine.setInitialConf(
        options.beginning() == LogOptions.Beginning.TOGETHER
            ? peers.configuration()
            : new Configuration());
    Path directory = options.directory();
    engine.setServiceFactory(storage);
    engine.setLogUri(EngineStorage.logIn(directory).toString());
    engine.setRaftMetaUri(EngineStorage.metaIn(directory).toString());
    engine.setSnapshotUri(snapshotsOf(options).toString());
    engine.setElectionTimeoutMs(options.electionTimeoutMillis());
    // Disable SOFAJRaft's periodic snapshots. Lockstep triggers snapshots according to
    // SnapshotRules.
    engine.setSnapshotIntervalSecs(0);
    engine.setSnapshotThrottle(new SnapshotRateLimiter(throttle));
    // SOFAJRaft's CLI service would let anyone who reaches the port change the membership.
    engine.setDisableCli(true);
    engine.setEnableMetrics(false);
    // Reject proposals when the queue is full, instead of blocking an event loop. JRaftLog's own
    // limit on pending proposals is reached before the queue fills up.
    engine.setApplyTaskMode(ApplyTaskMode.NonBlocking);
    engine.setSharedElectionTimer(true);
    engine.setSharedVoteTimer(true);
    engine.setSharedStepDownTimer(true);
    engine.setSharedSnapshotTimer(true);
    engine.setSharedTimerPool(true);
    // Keep the connect timeout short: during an election, SOFAJRaft connects to the other members
    // one by one while holding its lock.
    engine.setRpcConnectTimeoutMs(Math.max(100, options.electionTimeoutMillis() / 2));
    engine.setRpcDefaultTimeout(RPC_TIMEOUT_MILLIS);
    engine.setRpcInstallSnapshotTimeout(RECEIVE_SNAPSHOT_TIMEOUT_MILLIS);
    engine.setRpcProcessorThreadPoolSize(REPLY_THREADS_MAX);
    engine.setRaftOptions(raft(options));
  }

  private static RaftOptions raft(LogOptions options) {
    RaftOptions raft = new SendWindow();
    // Fsync log entries, so that an entry is acknowledged only once a majority has it on disk.
    raft.setSync(true);
    // Fsync votes. A member that lost its vote in a power failure could vote again, which could
    // elect two leaders in one term.
    raft.setSyncMeta(true);
    raft.setReplicatorPipeline(true);
    raft.setMaxReplicatorInflightMsgs(REQUESTS_MAX);
    raft.setMaxEntriesSize(REQUEST_ENTRIES_MAX);
    raft.setApplyBatch(APPEND_ENTRIES_MAX);
    raft.setDisruptorBufferSize(Math.max(QUEUE_MIN, powerOfTwoFrom(options.proposalsMax())));
    raft.setMaxLogsInMemoryBytes(ENTRIES_IN_MEMORY_BYTES_MAX);
    raft.setMaxElectionDelayMs(Math.max(50, options.electionTimeoutMillis() / 2));
    // Confirm each read index with a round of heartbeats. SOFAJRaft's lease-based alternative would
    // depend on clocks.
    raft.setReadOnlyOptions(ReadOnlyOption.ReadOnlySafe);
    raft.setOpenStatistics(false);
    // Disable SOFAJRaft's entry checksum, which is computed byte by byte, repeatedly, under locks
    // that heartbeats need (100 ms for 12 MB). Messages and log files have their own checksums.
    raft.setEnableLogEntryChecksum(false);
    return raft;
  }

  private static int powerOfTwoFrom(int count) {
    return Integer.highestOneBit(Math.max(1, count - 1)) << 1;
  }
}
