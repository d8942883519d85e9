package dev.lockstep.server.log.jraft;

import com.alipay.sofa.jraft.util.Endpoint;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.jraft.transport.Peers;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that the leader's process has died, long before the election timeout would. A dead
 * process closes its connections and its port refuses new ones; a slow, paused or unreachable
 * process does neither. The followers then start elections one at a time, in the order of the
 * member list, to avoid split votes. A false alarm only causes a change of leader.
 *
 * <p>Any thread may call {@link #connectionClosed}; everything else runs on the given executor.
 */
final class LeaderFailureDetector {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderFailureDetector.class);

  /**
   * How many times the leader's port is probed. The port of a dying process may close slightly
   * later than its connections.
   */
  private static final int CHECKS = 6;

  private static final int POLL_MILLIS = 50;
  private static final int CONNECT_MILLIS = 100;

  /**
   * How many times this member tries to start an election after the leader has died. The first
   * attempt does nothing if another follower has already started one. The second attempt covers the
   * case that the other follower loses.
   */
  private static final int ATTEMPTS = 2;

  private final Supplier<LogStatus> known;
  private final Candidate candidate;
  private final Peers peers;
  private final ScheduledExecutorService thread;
  private final int staggerMillis;
  private final AtomicBoolean pollScheduled = new AtomicBoolean();

  /** Begins an election. */
  interface Candidate {
    /**
     * Starts an election, provided that this member is still a follower in the given Raft term.
     *
     * @return {@code term}, unless the member had already moved on to another term; in that case,
     *     that term
     */
    long startElection(long term);
  }

  /**
   * Creates a detector.
   *
   * @param staggerMillis how long each member waits for the preceding member in the list to win an
   *     election
   */
  LeaderFailureDetector(
      Supplier<LogStatus> known,
      Candidate candidate,
      Peers peers,
      ScheduledExecutorService thread,
      int staggerMillis) {
    this.known = known;
    this.candidate = candidate;
    this.peers = peers;
    this.thread = thread;
    this.staggerMillis = staggerMillis;
  }

  /**
   * Starts probing the leader's port. Called when an incoming connection from any member has
   * closed.
   */
  void connectionClosed() {
    if (pollScheduled.compareAndSet(false, true) && !later(() -> check(CHECKS), 0)) {
      pollScheduled.set(false);
    }
  }

  private void check(int checks) {
    LogStatus status = known.get();
    Endpoint leader = addressOfLeader(status);
    boolean dead = leader != null && refusesConnections(leader);
    boolean again = !dead && leader != null && checks > 1;
    if (again && later(() -> check(checks - 1), POLL_MILLIS)) {
      return;
    }
    pollScheduled.set(false);
    if (dead) {
      int rank = peers.rankWithout(status.leader());
      later(() -> startElection(status.term(), status.leader(), ATTEMPTS), rank * staggerMillis);
    }
  }

  private void startElection(long term, String dead, int attempts) {
    LogStatus status = known.get();
    boolean replaced = !status.leader().isEmpty() && !status.leader().equals(dead);
    if (replaced
        || status.role() != LogStatus.Role.FOLLOWER
        || !refusesConnections(peers.peerOf(dead).getEndpoint())) {
      return;
    }
    LOG.info("the leader {} is gone: this member stands for election", dead);
    long current = candidate.startElection(term);
    if (current > term && attempts > 1) {
      // Another member has already started an election, and may yet win it. Wait before trying
      // again.
      later(() -> startElection(current, dead, attempts - 1), 2 * staggerMillis);
    }
  }

  /** Returns the leader's address, or null unless this member follows a known leader. */
  private Endpoint addressOfLeader(LogStatus status) {
    return status.role() == LogStatus.Role.FOLLOWER && peers.peerOf(status.leader()) != null
        ? peers.peerOf(status.leader()).getEndpoint()
        : null;
  }

  /** Whether the host actively refuses connections to the port. */
  static boolean refusesConnections(Endpoint address) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.getIp(), address.getPort()), CONNECT_MILLIS);
      return false;
    } catch (ConnectException e) {
      return true;
    } catch (IOException e) {
      // A timeout or a missing route may be a network problem, and does not show that the process
      // is dead.
      return false;
    }
  }

  private boolean later(Runnable task, int millis) {
    try {
      thread.schedule(task, millis, TimeUnit.MILLISECONDS);
      return true;
    } catch (RejectedExecutionException e) {
      // The log is being closed.
      return false;
    }
  }
}
