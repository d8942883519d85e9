package dev.lockstep.testkit.simulation;

import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.Proposal;

/** Tracks a proposal's state in the simulated log, and checks that it completes only once. */
final class Ticket {
  private enum State {
    QUEUED,
    APPENDED,
    FAILING,
    DELIVERED,
    FAILED
  }

  final long number;
  final long term;
  final Proposal proposal;
  private final byte[] command;
  private final int commandHash;
  private State state = State.QUEUED;

  Ticket(long number, long term, Proposal proposal) {
    this.number = number;
    this.term = term;
    this.proposal = proposal;
    this.command = proposal.command();
    this.commandHash = java.util.Arrays.hashCode(command);
  }

  byte[] command() {
    return command;
  }

  void appended() {
    move(State.QUEUED, State.APPENDED);
  }

  /**
   * Records that the proposal was passed to the state machine. From now on the state machine, not
   * the log, must report the proposal's result.
   */
  void delivered() {
    move(State.APPENDED, State.DELIVERED);
    checkUnchanged();
  }

  /**
   * Marks the proposal as failed before its proposer is notified. From now on it must not be passed
   * to the state machine.
   */
  void failing() {
    if (state != State.QUEUED && state != State.APPENDED) {
      throw new SimulationFailure(this + " fails but is " + state);
    }
    state = State.FAILING;
  }

  void fail(LogFailure failure) {
    move(State.FAILING, State.FAILED);
    checkUnchanged();
    proposal.failed(failure);
  }

  private void move(State from, State to) {
    if (state != from) {
      throw new SimulationFailure(this + " becomes " + to + " but is " + state);
    }
    state = to;
  }

  @SuppressWarnings("ReferenceEquality")
  private void checkUnchanged() {
    if (proposal.command() != command || java.util.Arrays.hashCode(command) != commandHash) {
      throw new SimulationFailure(this + ": the bytes were changed after propose");
    }
  }

  @Override
  public String toString() {
    return "proposal " + number + " of term " + term;
  }
}
