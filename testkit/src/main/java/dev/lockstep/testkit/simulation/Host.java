package dev.lockstep.testkit.simulation;

import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.log.StateMachine;

/** The application under test on each member of a simulated group. Called from a single thread. */
public interface Host {
  /** Opens the member's state machine from its files. */
  StateMachine open(String member) throws Exception;

  /** Called when the member has started: after {@link #open}, and after loading any snapshot. */
  void started(String member, ReplicatedLog log);

  /** Closes the member's state machine gracefully. Its log is already closed. */
  void close(String member) throws Exception;

  /**
   * Simulates killing the member's process. The next {@link #open} must find the files as they are
   * now. Pending proposals and requests are never answered.
   */
  void crash(String member) throws Exception;
}
