package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.option.NodeOptions;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** Extends SOFAJRaft's node options with the settings for connections to other members. */
public final class MemberOptions extends NodeOptions {
  private final String group;
  private final PeerServer server;
  private final PeerGreeting greeting;

  private final BooleanSupplier mayStartElection;

  /** The RPC client; null until SOFAJRaft has created it. */
  private volatile RaftRpcClient client;

  private volatile boolean started;
  private volatile IntSupplier electionDelayMillis = () -> 0;

  /**
   * Creates the options of one member.
   *
   * @param group the Raft group's name in SOFAJRaft
   * @param server provides the threads for the connections
   * @param greeting identifies this member to its peers
   * @param mayStartElection whether this member may request votes
   */
  public MemberOptions(
      String group, PeerServer server, PeerGreeting greeting, BooleanSupplier mayStartElection) {
    this.group = group;
    this.server = server;
    this.greeting = greeting;
    this.mayStartElection = mayStartElection;
  }

  /**
   * Returns the election timeout, which is extended while a large entry is in flight. SOFAJRaft
   * calls this method for every check.
   */
  @Override
  public int getElectionTimeoutMs() {
    return super.getElectionTimeoutMs() + extraMillis() + electionDelayMillis.getAsInt();
  }

  /**
   * Returns how long a leader may go without responses from a majority before it steps down. Reads
   * do not rely on this timeout.
   */
  @Override
  public int getLeaderLeaseTimeoutMs() {
    return super.getLeaderLeaseTimeoutMs() + extraMillis();
  }

  /**
   * Records that SOFAJRaft has started. From now on, the getters return longer Raft timeouts while
   * a large log entry is in flight. Call only after SOFAJRaft has set up its timers, so that their
   * fixed periods use the normal timeouts.
   *
   * @param delayMillis how much longer than usual this member should wait before it stands
   */
  public void started(IntSupplier delayMillis) {
    electionDelayMillis = delayMillis;
    started = true;
  }

  private int extraMillis() {
    return started ? server.adaptiveTimeout().extraMillis() : 0;
  }

  String group() {
    return group;
  }

  PeerServer server() {
    return server;
  }

  public RaftRpcClient client() {
    return client;
  }

  void client(RaftRpcClient made) {
    client = made;
  }

  boolean mayStartElection() {
    return mayStartElection.getAsBoolean();
  }

  PeerGreeting greeting() {
    return greeting;
  }
}
