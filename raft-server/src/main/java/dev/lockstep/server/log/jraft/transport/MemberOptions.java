package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.option.NodeOptions;
import java.util.function.BooleanSupplier;

/** The engine's options of one member, with what its connections to other members need. */
public final class MemberOptions extends NodeOptions {
  private final String group;
  private final PeerServer server;
  private final PeerGreeting greeting;

  private final BooleanSupplier mayStand;

  /** Null until the engine has made it. */
  private volatile RaftRpcClient client;

  private volatile boolean started;

  /**
   * @param group as the engine knows it
   * @param server whose threads the connections use
   * @param greeting how this member presents itself
   * @param mayStand whether others may be asked to vote for this member
   */
  public MemberOptions(
      String group, PeerServer server, PeerGreeting greeting, BooleanSupplier mayStand) {
    this.group = group;
    this.server = server;
    this.greeting = greeting;
    this.mayStand = mayStand;
  }

  /** How long a follower waits for its leader. The engine asks each time. */
  @Override
  public int getElectionTimeoutMs() {
    return super.getElectionTimeoutMs() + extraMillis();
  }

  /** How long a leader stays in office without hearing from a majority. Reads do not rely on it. */
  @Override
  public int getLeaderLeaseTimeoutMs() {
    return super.getLeaderLeaseTimeoutMs() + extraMillis();
  }

  /** Enables timeout extensions. Call after the engine has fixed the periods of its timers. */
  public void started() {
    started = true;
  }

  private int extraMillis() {
    return started ? server.patience().extraMillis() : 0;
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

  boolean mayStand() {
    return mayStand.getAsBoolean();
  }

  PeerGreeting greeting() {
    return greeting;
  }
}
