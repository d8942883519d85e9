package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.core.BallotBox;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.ReplicatorType;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosure;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.lockstep.server.log.ReadLease;
import dev.lockstep.server.log.jraft.request.EngineFailures;
import dev.lockstep.server.log.jraft.request.PendingReads;
import dev.lockstep.server.log.jraft.request.ReadIndexBatcher;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * SOFAJRaft's Raft node, with three additions. It can handle AppendEntries requests without
 * blocking. It maintains the leader's {@link ReadLease}, which lets reads skip a heartbeat round.
 * And it withholds its vote if it has lost log entries that it once acknowledged.
 */
public final class RaftNode extends NodeImpl implements ReadIndexBatcher.Engine {
  private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);

  /**
   * How many times to try SOFAJRaft's lock in a spin loop before giving up. The lock is normally
   * held for less than a microsecond.
   */
  private static final int CHECKS_MAX = 200;

  /**
   * If more than this many entries are committed but not applied, SOFAJRaft's queue might be full,
   * and an AppendEntries request might block. Such requests are then handled outside the event
   * loop.
   */
  private static final int BEHIND_MAX = 512;

  /** The index of the first leader's initial entry, which holds no client data. */
  private static final long FOUNDING_INDEX = 1;

  private static final RequestVoteResponse NO_VOTE =
      RequestVoteResponse.newBuilder().setTerm(0).setGranted(false).build();

  private static final byte[] NO_CONTEXT = new byte[0];

  /**
   * Gives access to SOFAJRaft's private field {@code ballotBox}, the object that tracks the commit
   * index. The public method {@code getLastCommittedIndex} is no substitute, because its value lags
   * behind.
   */
  private static final VarHandle BALLOT_BOX =
      EngineFields.find(NodeImpl.class, "ballotBox", BallotBox.class);

  private static final VarHandle LOG_MANAGER =
      EngineFields.find(NodeImpl.class, "logManager", LogManager.class);

  private static final VarHandle FSM_CALLER =
      EngineFields.find(NodeImpl.class, "fsmCaller", FSMCaller.class);

  private static final VarHandle CONFIGURATION =
      EngineFields.find(NodeImpl.class, "conf", ConfigurationEntry.class);

  private static final VarHandle COMMIT_INDEX =
      EngineFields.find(BallotBox.class, "lastCommittedIndex", long.class);

  private final ReadIndexRequest ownRead;
  private final ReadLease lease = new ReadLease(System::nanoTime, System::currentTimeMillis);
  private final LongSupplier storedTerm;

  /**
   * The highest log index that the other members remember this member acknowledging. If the local
   * log ends before this index, it has lost entries.
   */
  private final long acknowledgedIndex;

  private final BooleanSupplier abstains;
  private volatile BooleanSupplier declinesLeadership = () -> false;

  private volatile long settledTerm = -1;

  /** The end of the log with which this member went on alone; otherwise 0. */
  private volatile long recoveredIndex;

  /**
   * The Raft term in which this member is to take over by a leadership transfer, or -1. A candidate
   * normally waits for the old leader's read lease to expire before counting votes. In this term it
   * need not wait, because the old leader has given up the lease.
   */
  private volatile long inheritedTerm = -1;

  /** The term of the append request that holds SOFAJRaft's lock, or -1. */
  private volatile long appendingTerm = -1;

  /** Whether the current append request is large, and so holds the lock for long. */
  private volatile boolean appendsLarge;

  /**
   * Creates a Raft node.
   *
   * @param storedTerm supplies this member's current term; must not block on SOFAJRaft
   * @param acknowledgedIndex the last index that this member has acknowledged, according to its
   *     peers; 0 if unknown
   * @param abstains whether this member must stay out of elections
   */
  public RaftNode(
      String group,
      PeerId self,
      LongSupplier storedTerm,
      long acknowledgedIndex,
      BooleanSupplier abstains) {
    super(group, self);
    this.ownRead =
        ReadIndexRequest.newBuilder()
            .setGroupId(group)
            .setServerId(self.toString())
            .setReadOnlyOptions(ReadOnlyOption.convertMsgType(ReadOnlyOption.ReadOnlySafe))
            .addEntries(ByteString.EMPTY)
            .build();
    this.storedTerm = storedTerm;
    this.acknowledgedIndex = acknowledgedIndex;
    this.abstains = abstains;
  }

  /**
   * Corrects the commit index after the start. If there is a single voter, SOFAJRaft takes the
   * whole local log for committed, but applies it only with the next commit. That suits the voter
   * itself, which commits an entry at once. Any other member would wait for a write.
   */
  public void forgetAssumedCommits() {
    writeLock.lock();
    try {
      ConfigurationEntry members = (ConfigurationEntry) CONFIGURATION.get((NodeImpl) this);
      boolean leadsAlone = members.isStable() && members.contains(getServerId()) && mayStand();
      if (members.getConf().size() == 1 && !leadsAlone && !isLeader(false)) {
        COMMIT_INDEX.setVolatile((BallotBox) BALLOT_BOX.get((NodeImpl) this), appliedIndex());
      }
    } finally {
      writeLock.unlock();
    }
  }

  /** Makes this member the only voter, which then commits its whole log. */
  public Status goOnAlone() {
    recoveredIndex = getLastLogIndex();
    return resetPeers(new Configuration(List.of(getServerId())));
  }

  /** Sets when this member refuses a request to stand at once, such as a transfer of leadership. */
  public void declineLeadershipIf(BooleanSupplier condition) {
    declinesLeadership = condition;
  }

  // SOFAJRaft reads the next three indexes under its lock, which it also holds while it stores a
  // vote. Event loops and the status must not wait for the disk.

  @Override
  public long getLastLogIndex() {
    checkActive();
    return ((LogManager) LOG_MANAGER.get((NodeImpl) this)).getLastLogIndex();
  }

  @Override
  public long getLastCommittedIndex() {
    checkActive();
    return ((FSMCaller) FSM_CALLER.get((NodeImpl) this)).getLastCommittedIndex();
  }

  @Override
  public long getLastAppliedLogIndex() {
    checkActive();
    return ((FSMCaller) FSM_CALLER.get((NodeImpl) this)).getLastAppliedIndex();
  }

  private void checkActive() {
    if (!getNodeState().isActive()) {
      throw new IllegalStateException("the node is not active: " + getNodeState());
    }
  }

  @Override
  public Message handlePreVoteRequest(RequestVoteRequest request) {
    return abstains.getAsBoolean() || mayHaveForgotten(request)
        ? NO_VOTE
        : super.handlePreVoteRequest(request);
  }

  @Override
  public Message handleRequestVoteRequest(RequestVoteRequest request) {
    return abstains.getAsBoolean() || mayHaveForgotten(request)
        ? NO_VOTE
        : super.handleRequestVoteRequest(request);
  }

  /**
   * Whether this member must withhold its vote because it may have lost log entries that it once
   * acknowledged. Its vote could otherwise elect a candidate that lacks those entries. An empty log
   * is normal while a new cluster is forming. At any later time it suggests a lost disk, so the
   * member does not vote until a leader has sent it entries.
   */
  private boolean mayHaveForgotten(RequestVoteRequest request) {
    long offered = request.getLastLogIndex();
    if (offered <= FOUNDING_INDEX) {
      return false;
    }
    long last;
    try {
      last = getLastLogIndex();
    } catch (IllegalStateException e) {
      // SOFAJRaft has stopped. Pass the vote request on anyway; SOFAJRaft answers it with an error.
      return false;
    }
    if (last > 0 && (last >= acknowledgedIndex || offered >= acknowledgedIndex)) {
      return false;
    }
    LOG.warn(
        "{} lacks entries: its log ends at index {}. It cannot vote for {}, whose log ends at index"
            + " {}",
        getNodeId(),
        last,
        request.getServerId(),
        offered);
    return true;
  }

  /** Whether this member may become the leader. */
  public boolean mayStand() {
    return !abstains.getAsBoolean() && !lacksAcknowledged();
  }

  /**
   * Whether this member has lost log entries that it once acknowledged to a leader, for example
   * because its files were restored from an old copy. The member must not become leader until it
   * has received those entries again.
   */
  public boolean lacksAcknowledged() {
    try {
      return acknowledgedIndex > 0 && getLastLogIndex() < acknowledgedIndex;
    } catch (IllegalStateException e) {
      // SOFAJRaft has stopped, so this member cannot stand for election anyway.
      return false;
    }
  }

  /**
   * Tries to take SOFAJRaft's lock for an AppendEntries request without blocking. Fails if the lock
   * is busy, as during an election, or if handling the request could block, as when a new term must
   * be written to disk.
   *
   * @return false if the request must be handled on a thread that may block
   */
  public boolean beginAppend(AppendEntriesRequest request) {
    if (appendsLarge
        || request.getTerm() != settledTerm
        || isFarBehind(request.getCommittedIndex())) {
      return false;
    }
    for (int check = 0; check < CHECKS_MAX; check++) {
      if (writeLock.tryLock()) {
        appendingTerm = request.getTerm();
        return true;
      }
      Thread.onSpinWait();
    }
    return false;
  }

  private boolean isFarBehind(long committedIndex) {
    try {
      return committedIndex - getLastAppliedLogIndex() > BEHIND_MAX;
    } catch (IllegalStateException e) {
      // SOFAJRaft has stopped. Use the blocking path, on which SOFAJRaft answers the request with
      // an error.
      return true;
    }
  }

  /**
   * Takes SOFAJRaft's lock for a large AppendEntries request. Unlike {@link #beginAppend}, blocks
   * until the lock is available.
   */
  public void awaitAppend(AppendEntriesRequest request) {
    writeLock.lock();
    appendingTerm = request.getTerm();
    appendsLarge = true;
  }

  /**
   * Whether this member is currently appending entries from the leader of {@code term}. If so, that
   * leader's heartbeats can be answered without SOFAJRaft's lock, which the append holds. Waiting
   * for a 32 MiB append on a busy machine could make a heartbeat time out.
   */
  public boolean isAppendingIn(long term) {
    return appendingTerm == term && storedTerm.getAsLong() == term && appendingTerm == term;
  }

  /** Releases SOFAJRaft's lock. */
  public void endAppend() {
    appendsLarge = false;
    appendingTerm = -1;
    writeLock.unlock();
  }

  @Override
  public boolean isAlone() {
    if (!readLock.tryLock()) {
      return false;
    }
    try {
      return isLeader(false) && listPeers().size() == 1;
    } finally {
      readLock.unlock();
    }
  }

  @Override
  public boolean ask(RpcResponseClosure<ReadIndexResponse> answer) {
    for (int check = 0; check < CHECKS_MAX; check++) {
      if (readLock.tryLock()) {
        try {
          handleReadIndexRequest(ownRead, isLeader(false) ? renewing(answer) : answer);
          return true;
        } finally {
          readLock.unlock();
        }
      }
      Thread.onSpinWait();
    }
    return false;
  }

  /**
   * Refuses a read until a joint configuration is committed. SOFAJRaft would ask only a majority of
   * the new voters, while a majority of the old ones can still elect another leader. Also refuses
   * it until a member that {@linkplain #goOnAlone goes on alone} has committed its log, because
   * SOFAJRaft lets a single voter answer before its first commit.
   */
  @Override
  public void handleReadIndexRequest(
      ReadIndexRequest request, RpcResponseClosure<ReadIndexResponse> answer) {
    readLock.lock();
    try {
      if (isLeader(false)
          && !((ConfigurationEntry) CONFIGURATION.get((NodeImpl) this)).isStable()) {
        answer.run(new Status(RaftError.EAGAIN, "the voters are changing"));
      } else if (isLeader(false) && commitIndex() < recoveredIndex) {
        answer.run(new Status(RaftError.EAGAIN, "the log is not committed yet"));
      } else {
        super.handleReadIndexRequest(request, answer);
      }
    } finally {
      readLock.unlock();
    }
  }

  private long commitIndex() {
    return ((BallotBox) BALLOT_BOX.get((NodeImpl) this)).getLastCommittedIndex();
  }

  @Override
  public void enqueueRead(PendingReads.OpenRead read) {
    try {
      readIndex(NO_CONTEXT, read);
    } catch (RuntimeException e) {
      read.end(-1, EngineFailures.stopped("SOFAJRaft rejected the read: " + e));
    }
  }

  @Override
  public long appliedIndex() {
    try {
      return getLastAppliedLogIndex();
    } catch (IllegalStateException e) {
      // SOFAJRaft has stopped, so report that nothing is applied. Reads that wait for a higher
      // index do not hang: they fail when the log is closed.
      return 0;
    }
  }

  /**
   * Returns the command of a committed entry, or null if it is unavailable. See {@link
   * dev.lockstep.server.log.ReplicatedLog#committedCommand}.
   */
  public ByteBuffer committedCommand(long index) {
    // Return only entries that this member knows to be committed. A later entry in a follower's log
    // may still be replaced by the leader.
    if (index > commitIndex()) {
      return null;
    }
    LogEntry entry = ((LogManager) LOG_MANAGER.get((NodeImpl) this)).getEntry(index);
    if (entry == null) {
      return null;
    }
    try {
      return entry.getType() == EntryType.ENTRY_TYPE_DATA
          ? entry.getData().asReadOnlyBuffer()
          : ByteBuffer.allocate(0);
    } catch (IllegalStateException e) {
      // getData() reads the entry only now, and could not: since getEntry() returned, the log has
      // either removed the entry or failed. Report the entry as unavailable.
      return null;
    }
  }

  /**
   * Restarts log replication to the given member. Does nothing unless this member is the leader.
   */
  public void restartReplication(ReplicatorGroup replicators, PeerId other) {
    writeLock.lock();
    try {
      if (isLeader()) {
        ReplicatorType type =
            listLearners().contains(other) ? ReplicatorType.Learner : ReplicatorType.Follower;
        replicators.stopReplicator(other);
        replicators.addReplicator(other, type, false);
      }
    } finally {
      writeLock.unlock();
    }
  }

  /**
   * Records that an AppendEntries request of this Raft term has been handled. The term is now on
   * disk, so later requests of the same term will not block to store it.
   */
  public void settled(long term) {
    settledTerm = term;
  }

  /** Makes new members start from the snapshot, which must exist, instead of the whole log. */
  public void dropFirstEntry() {
    FirstEntry.drop((LogManager) LOG_MANAGER.get((NodeImpl) this));
  }

  // ---- Methods that maintain the leader's read lease

  public ReadLease lease() {
    return lease;
  }

  private RpcResponseClosure<ReadIndexResponse> renewing(
      RpcResponseClosure<ReadIndexResponse> answer) {
    ReadLease.HeartbeatRound heartbeats = lease.beginRound(storedTerm.getAsLong());
    return new RpcResponseClosureAdapter<>() {
      @Override
      public void run(Status status) {
        if (status.isOk() && getResponse() != null && getResponse().getSuccess()) {
          lease.confirm(heartbeats);
        }
        answer.setResponse(getResponse());
        answer.run(status);
      }
    };
  }

  /**
   * Returns the commit index, or -1 if this member is not the leader, has no valid read lease, or
   * cannot take the node's lock without waiting. The index is up to date, because a leader gets a
   * lease only after it has committed an entry in its own term.
   */
  public long leasedIndex() {
    if (!readLock.tryLock()) {
      return -1;
    }
    try {
      return isLeader(false) && lease.holds(storedTerm.getAsLong()) ? commitIndex() : -1;
    } finally {
      readLock.unlock();
    }
  }

  /**
   * Counts a granted vote after a delay. The voter may have just renewed the old leader's read
   * lease, which must expire before this member becomes leader.
   */
  @Override
  public void handleRequestVoteResponse(PeerId voter, long term, RequestVoteResponse response) {
    Runnable count = () -> super.handleRequestVoteResponse(voter, term, response);
    if (response.getGranted() && term != inheritedTerm) {
      // Count the vote on a pool thread. The vote may make this member the leader, and connecting
      // to the followers would then block the timer thread.
      getTimerManager()
          .schedule(
              () -> ThreadPoolsFactory.runInThread(getGroupId(), count),
              ReadLease.VOTE_DELAY_MILLIS,
              TimeUnit.MILLISECONDS);
    } else {
      count.run();
    }
  }

  @Override
  public Message handleTimeoutNowRequest(TimeoutNowRequest request, RpcRequestClosure done) {
    if (declinesLeadership.getAsBoolean()) {
      return TimeoutNowResponse.newBuilder().setTerm(request.getTerm()).setSuccess(false).build();
    }
    // Only a TimeoutNow request from another member is a leadership transfer. A member also sends
    // this request to itself when it believes that the leader is dead.
    if (!request.getServerId().equals(getServerId().toString())) {
      inheritedTerm = request.getTerm() + 1;
    }
    return super.handleTimeoutNowRequest(request, done);
  }

  @Override
  public Status transferLeadershipTo(PeerId successor) {
    writeLock.lock();
    try {
      Status asked = super.transferLeadershipTo(successor);
      if (asked.isOk()) {
        lease.resign(storedTerm.getAsLong());
      }
      return asked;
    } finally {
      writeLock.unlock();
    }
  }

  @Override
  public void changePeers(Configuration next, Closure done) {
    lease.membersChanging();
    super.changePeers(
        next,
        status -> {
          lease.membersChanged();
          done.run(status);
        });
  }
}
