package dev.lockstep.server.log;

import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.net.BindException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A log that reopens automatically after a full disk has stopped the Raft engine. SOFAJRaft cannot
 * continue after a failed write, so it is restarted from its files and loses only unacknowledged
 * entries. Thread-safe.
 *
 * <p>While it is closed this member neither leads nor follows; the others go on.
 */
public final class RecoveringLog implements ReplicatedLog {
  private static final Logger LOG = LoggerFactory.getLogger(RecoveringLog.class);
  private static final long POLL_MILLIS = 100;
  private static final long PROPOSERS_WAIT_NANOS = 50_000;

  /**
   * After SOFAJRaft stops, the disk is checked up to this many times to learn whether lack of space
   * was the cause. The log is reopened only in that case.
   */
  private static final int REASON_POLLS_MAX = 10;

  /** The maximum number of attempts to reopen the log, since a failure may be transient. */
  private static final int OPENINGS_MAX = 5;

  private static final int OPENING_PAUSE_MILLIS = 1_000;

  private final String group;
  private final Opening opening;
  private final StateMachine machine;

  /** The lock that is held while the log is being opened or closed. */
  private final Object lifecycle = new Object();

  private volatile ReplicatedLog current;

  /**
   * The state machine wrapper used by the current SOFAJRaft instance, or null if there is no
   * instance.
   */
  private volatile Driven driven;

  /**
   * The reason why the log is temporarily stopped and waiting to be reopened. Null if the log is
   * running or has stopped permanently.
   */
  private volatile String pause;

  private volatile boolean closed;

  /** The most recent barrier for proposals that {@link #hold(String)} has created, or null. */
  private volatile ProposalHold hold;

  /**
   * The number of threads that are in the middle of submitting a proposal. Creating a {@link
   * ProposalHold} waits until this is zero, so that no proposal slips past the hold.
   */
  private final AtomicInteger proposing = new AtomicInteger();

  /**
   * The member ids and addresses to restore after reopening; null until {@link #name} is called.
   */
  private volatile List<LogOptions.Member> names;

  /** Opens the underlying log, both at startup and after a full disk. */
  public interface Opening {
    ReplicatedLog open(StateMachine machine) throws IOException;
  }

  private RecoveringLog(String group, Opening opening, StateMachine machine) {
    this.group = group;
    this.opening = opening;
    this.machine = machine;
  }

  /**
   * Opens the log.
   *
   * @param machine is notified of a stop only if the stop is permanent
   * @throws IOException if {@code opening} fails
   */
  public static RecoveringLog open(String group, Opening opening, StateMachine machine)
      throws IOException {
    RecoveringLog log = new RecoveringLog(group, opening, machine);
    synchronized (log.lifecycle) {
      log.openEngine();
    }
    return log;
  }

  private void openEngine() throws IOException {
    machine.opening();
    Driven next = new Driven();
    driven = next;
    current = opening.open(next);
    if (names != null) {
      current.name(names);
    }
    pause = null;
    next.opened();
  }

  @Override
  public void propose(long term, Proposal proposal) {
    String reason = pause;
    if (reason != null) {
      proposal.failed(new LogFailure(LogFailure.Kind.NOT_LEADER, reason));
      return;
    }
    Optional<String> refusal = machine.refusal(proposal.command());
    if (refusal.isPresent()) {
      proposal.failed(new LogFailure(LogFailure.Kind.NOT_READABLE, refusal.get()));
    } else if (machine.isDiskExhausted()) {
      // A failed append would cost this member the leadership, and with it the reads: while the
      // others' disks are full too, nobody can store a vote.
      proposal.failed(new LogFailure(LogFailure.Kind.BUSY, "the disk of " + group + " is full"));
    } else {
      proposing.incrementAndGet();
      try {
        ProposalHold present = hold;
        if (present == null || !present.keeps(term, proposal)) {
          current.propose(term, proposal);
        }
      } finally {
        proposing.decrementAndGet();
      }
    }
  }

  @Override
  public synchronized Hold hold(String reason) {
    if (hold != null && !hold.isOver()) {
      throw new IllegalStateException("proposals are kept back already");
    }
    hold = new ProposalHold((term, proposal) -> current.propose(term, proposal), reason);
    // Other threads may have entered propose() just before the hold was created, and so bypass it.
    // Wait for them, so that their proposals reach the log before the caller's do.
    while (proposing.get() > 0) {
      LockSupport.parkNanos(PROPOSERS_WAIT_NANOS);
    }
    return hold;
  }

  @Override
  public void readIndex(ReadIndexCompletion completion) {
    String reason = pause;
    if (reason == null) {
      current.readIndex(completion);
    } else {
      completion.completed(-1, new LogFailure(LogFailure.Kind.BUSY, reason));
    }
  }

  @Override
  public void leasedReadIndex(ReadIndexCompletion completion) {
    if (pause == null) {
      current.leasedReadIndex(completion);
    } else {
      readIndex(completion);
    }
  }

  @Override
  public ByteBuffer committedCommand(long index) {
    return pause == null ? current.committedCommand(index) : null;
  }

  @Override
  public void ask(String member, byte[] question, Consumer<Optional<byte[]>> whenDone) {
    current.ask(member, question, whenDone);
  }

  @Override
  public LogStatus status() {
    LogStatus status = current.status();
    return pause == null ? status : new LogStatus(LogStatus.Role.FOLLOWER, status.term(), "");
  }

  @Override
  public Set<String> silentVoters() {
    return current.silentVoters();
  }

  @Override
  public OptionalLong lastIndexAtOpening() {
    return current.lastIndexAtOpening();
  }

  @Override
  public void describe(Map<String, String> values) {
    if (pause == null) {
      current.describe(values);
    }
  }

  @Override
  public void snapshot(Completion completion) {
    current.snapshot(completion);
  }

  @Override
  public void transferLeadership(String targetMember, Completion completion) {
    current.transferLeadership(targetMember, completion);
  }

  @Override
  public Optional<LogMembers> members() {
    return pause == null ? current.members() : Optional.empty();
  }

  @Override
  public void changeMembers(LogMembers members, Completion completion) {
    current.changeMembers(members, completion);
  }

  @Override
  public void name(List<LogOptions.Member> members) {
    names = members;
    current.name(members);
  }

  @Override
  public LogMembers membersAt(long index) throws IOException {
    return current.membersAt(index);
  }

  @Override
  public void fail(String reason) {
    current.fail(reason);
  }

  @Override
  public void close() {
    end(true);
  }

  @Override
  public void abandon() {
    end(false);
  }

  private void end(boolean graceful) {
    closed = true;
    synchronized (lifecycle) {
      lifecycle.notifyAll();
      machine.closing();
      if (graceful) {
        current.close();
      } else {
        current.abandon();
      }
    }
  }

  private void engineStopped(String reason) {
    pause = "the log of " + group + " has stopped: " + reason;
    machine.leadershipLost(status());
    DaemonThreads.create("lockstep-log-recovery-" + group, () -> recover(reason)).start();
  }

  private void recover(String reason) {
    synchronized (lifecycle) {
      try {
        int looks = 0;
        while (!closed && !lacksRoom()) {
          if (looks == REASON_POLLS_MAX) {
            end(reason);
            return;
          }
          looks++;
          TimeUnit.MILLISECONDS.timedWait(lifecycle, POLL_MILLIS);
        }
        if (!closed) {
          LOG.error("{} is opened again when the disk has room", group);
          openAgain();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        end(reason);
      }
    }
  }

  /**
   * Whether a full disk may be the reason why the log stopped: either a log write failed for lack
   * of space, or the disk is full now.
   */
  private boolean lacksRoom() {
    return current.ranOutOfRoom() || !machine.hasRoom();
  }

  private void openAgain() throws InterruptedException {
    int failures = 0;
    while (!closed) {
      if (machine.hasRoom()) {
        driven = null;
        current.abandon();
        try {
          openEngine();
          LOG.info("{} is open again", group);
          return;
        } catch (BindException e) {
          // The closed log has not released its port yet, so retry shortly.
          LOG.debug("{} is not open yet", group, e);
        } catch (IOException | RuntimeException e) {
          LOG.error("{} could not be opened again", group, e);
          failures += machine.hasRoom() ? 1 : 0;
          if (failures == OPENINGS_MAX) {
            end("it could not be opened again after the disk was full: " + e.getMessage());
            return;
          }
          TimeUnit.MILLISECONDS.timedWait(lifecycle, OPENING_PAUSE_MILLIS);
        }
      }
      TimeUnit.MILLISECONDS.timedWait(lifecycle, POLL_MILLIS);
    }
  }

  /** Stops the state machine permanently. */
  private void end(String reason) {
    pause = null;
    machine.stopped(reason);
  }

  /**
   * Wraps the state machine for one SOFAJRaft instance, and intercepts the notification that the
   * instance has stopped.
   */
  private final class Driven extends ForwardingStateMachine {
    private volatile boolean failed;

    /** Whether the underlying log has finished opening. */
    private volatile boolean open;

    /** Why the SOFAJRaft instance stopped, or null while it is running. */
    private volatile String stopReason;

    private final AtomicBoolean reported = new AtomicBoolean();

    Driven() {
      super(machine);
    }

    /**
     * Records that the log has finished opening. A stop of SOFAJRaft is not handled during opening,
     * so if one has occurred, this method handles it now.
     */
    void opened() {
      open = true;
      report();
    }

    private void report() {
      String reason = stopReason;
      if (!open
          || reason == null
          || driven != this
          || closed
          || !reported.compareAndSet(false, true)) {
        return;
      }
      if (failed) {
        machine.stopped(reason);
      } else {
        engineStopped(reason);
      }
    }

    @Override
    public void apply(Iterator<CommittedEntry> batch) {
      try {
        machine.apply(batch);
      } catch (RuntimeException | Error e) {
        failed = true;
        throw e;
      }
    }

    @Override
    public void loadSnapshot(Path directory, long index, long term) throws Exception {
      try {
        machine.loadSnapshot(directory, index, term);
      } catch (Exception | Error e) {
        failed = true;
        throw e;
      }
    }

    @Override
    public void stopped(String reason) {
      stopReason = reason;
      report();
    }
  }
}
