package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.BallotBox;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.ReplicatorType;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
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
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The engine's node, which tells whether a request of the leader would have to wait, keeps the
 * rules of the {@link ReadLease}, and does not vote with an empty log for whom it may have
 * forgotten.
 */
public final class RaftNode extends NodeImpl implements ReadIndexBatcher.Engine {
  private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);

  /** Looks at a lock that others hold for less than a microsecond at a time. */
  private static final int LOOKS_MAX = 200;

  /** More commits than this that are not applied yet might fill the engine's queue of them. */
  private static final int BEHIND_MAX = 512;

  /** The entry with which the first leader of a log begins; nothing of a client's is in it. */
  private static final long FOUNDING_INDEX = 1;

  private static final RequestVoteResponse NO_VOTE =
      RequestVoteResponse.newBuilder().setTerm(0).setGranted(false).build();

  private static final byte[] NO_CONTEXT = new byte[0];

  /** Knows what is committed; the engine's own {@code getLastCommittedIndex} lags. */
  private static final VarHandle BALLOT_BOX =
      EngineFields.find(NodeImpl.class, "ballotBox", BallotBox.class);

  private static final VarHandle LOG_MANAGER =
      EngineFields.find(NodeImpl.class, "logManager", LogManager.class);

  private final ReadIndexRequest ownRead;
  private final ReadLease lease = new ReadLease(System::nanoTime, System::currentTimeMillis);
  private final LongSupplier storedTerm;

  /** Last entry that the others know this member to have had. */
  private final long acknowledgedIndex;

  private volatile long settledTerm = -1;

  /** The term for which the leader before it has named this member, after giving up its lease. */
  private volatile long inheritedTerm = -1;

  /** Of the request for which the engine's lock is held, or -1. */
  private volatile long appendingTerm = -1;

  /** Whether that request is a large one, so that the lock is held for long. */
  private volatile boolean appendsLarge;

  /**
   * @param storedTerm the term that this member is in; must not wait for the engine
   * @param acknowledgedIndex see {@link dev.lockstep.server.log.LogOptions}
   */
  public RaftNode(String group, PeerId self, LongSupplier storedTerm, long acknowledgedIndex) {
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
  }

  @Override
  public Message handlePreVoteRequest(RequestVoteRequest request) {
    return mayHaveForgotten(request) ? NO_VOTE : super.handlePreVoteRequest(request);
  }

  @Override
  public Message handleRequestVoteRequest(RequestVoteRequest request) {
    return mayHaveForgotten(request) ? NO_VOTE : super.handleRequestVoteRequest(request);
  }

  /**
   * Members that found a log together vote with an empty one, for each other. If the candidate's is
   * older than that, this member may have lost its disk, and with it entries that it acknowledged
   * and the candidate lacks: it has no vote until a leader whom the others elected has sent it
   * something.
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
      // Not active any more; the engine's own answer says so.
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

  /**
   * Whether entries are missing here that this member has acknowledged, as if its files were an
   * older copy. It is sent them by a leader that has them; until then nobody may be elected who
   * lacks them too, and so not this member.
   */
  public boolean lacksAcknowledged() {
    try {
      return acknowledgedIndex > 0 && getLastLogIndex() < acknowledgedIndex;
    } catch (IllegalStateException e) {
      // Not active: it stands for nothing.
      return false;
    }
  }

  /**
   * Takes the engine's lock, if handling the request now waits for nobody and writes nothing to the
   * disk: a new term is written, and the lock may be held by who asks for votes.
   *
   * @return false if the request has to be handled on a thread that may wait
   */
  public boolean beginAppend(AppendEntriesRequest request) {
    // To ask the engine how far it has applied waits for the lock, too.
    if (appendsLarge
        || request.getTerm() != settledTerm
        || isFarBehind(request.getCommittedIndex())) {
      return false;
    }
    for (int look = 0; look < LOOKS_MAX; look++) {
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
      // Not active any more; the engine's own answer says so.
      return true;
    }
  }

  /** As {@link #beginAppend}, whatever it waits for. */
  public void awaitAppend(AppendEntriesRequest request) {
    writeLock.lock();
    appendingTerm = request.getTerm();
    appendsLarge = true;
  }

  /**
   * Whether this member is in a term, and takes entries of its leader at this moment: then a
   * heartbeat need not wait for the lock. To copy 32 MiB takes a busy machine longer than a leader
   * may be without an answer.
   */
  public boolean isAppendingIn(long term) {
    return appendingTerm == term && storedTerm.getAsLong() == term && appendingTerm == term;
  }

  /** Gives the lock back. */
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
    for (int look = 0; look < LOOKS_MAX; look++) {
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

  @Override
  public void askInTurn(PendingReads.OpenRead read) {
    try {
      readIndex(NO_CONTEXT, read);
    } catch (RuntimeException e) {
      read.end(-1, EngineFailures.stopped("the engine takes no read: " + e));
    }
  }

  @Override
  public long appliedIndex() {
    try {
      return getLastAppliedLogIndex();
    } catch (IllegalStateException e) {
      // Not active any more; whoever waits is told when the log is closed.
      return 0;
    }
  }

  /** See {@link dev.lockstep.server.log.ReplicatedLog#committedCommand}. */
  public ByteBuffer committedCommand(long index) {
    // Beyond its own commit index, a follower may hold entries that the leader will replace.
    if (index > ((BallotBox) BALLOT_BOX.get((NodeImpl) this)).getLastCommittedIndex()) {
      return null;
    }
    LogEntry entry = ((LogManager) LOG_MANAGER.get((NodeImpl) this)).getEntry(index);
    if (entry == null) {
      return null;
    }
    return entry.getType() == EntryType.ENTRY_TYPE_DATA
        ? entry.getData().asReadOnlyBuffer()
        : ByteBuffer.allocate(0);
  }

  /** Forgets how far another member is, and finds it out anew, if this member leads. */
  public void replicateAnew(ReplicatorGroup replicators, PeerId other) {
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

  /** A leader's request was handled: this member is in its term, or in a later one. */
  public void settled(long term) {
    settledTerm = term;
  }

  // ---- the lease

  public ReadLease lease() {
    return lease;
  }

  private RpcResponseClosure<ReadIndexResponse> renewing(
      RpcResponseClosure<ReadIndexResponse> answer) {
    ReadLease.Question question = lease.ask(storedTerm.getAsLong());
    return new RpcResponseClosureAdapter<>() {
      @Override
      public void run(Status status) {
        if (status.isOk() && getResponse() != null && getResponse().getSuccess()) {
          lease.confirm(question);
        }
        answer.setResponse(getResponse());
        answer.run(status);
      }
    };
  }

  /**
   * The last entry that is committed, if this member holds the lease; else -1. It has one only
   * after a round, for which the engine demands a commit in this term.
   */
  public long leasedIndex() {
    if (!readLock.tryLock()) {
      return -1;
    }
    try {
      return isLeader(false) && lease.holds(storedTerm.getAsLong())
          ? ((BallotBox) BALLOT_BOX.get((NodeImpl) this)).getLastCommittedIndex()
          : -1;
    } finally {
      readLock.unlock();
    }
  }

  /** A vote counts when the lease is over that its voter may have confirmed. */
  @Override
  public void handleRequestVoteResponse(PeerId voter, long term, RequestVoteResponse response) {
    Runnable count = () -> super.handleRequestVoteResponse(voter, term, response);
    if (response.getGranted() && term != inheritedTerm) {
      // Not on the timer's thread: a new leader waits for connections.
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
    // A member sends this to itself, too, when it believes that the leader is dead.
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
