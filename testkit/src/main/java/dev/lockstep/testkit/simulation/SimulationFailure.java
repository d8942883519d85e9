package dev.lockstep.testkit.simulation;

/** Thrown when the simulated log or the code under test violates an invariant. */
public final class SimulationFailure extends AssertionError {
  SimulationFailure(String message) {
    super(message);
  }

  SimulationFailure(String message, Throwable cause) {
    super(message, cause);
  }
}
