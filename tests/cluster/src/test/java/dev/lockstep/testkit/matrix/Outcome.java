package dev.lockstep.testkit.matrix;

import java.util.List;

/**
 * The answer to a statement.
 *
 * @param detail the sorted rows, or the error's message
 */
record Outcome(String state, String detail) {
  static final String DENIED = "42501";
  static final Outcome DONE = rows(List.of());

  static Outcome rows(List<List<String>> rows) {
    return new Outcome("00000", rows.stream().map(List::toString).sorted().toList().toString());
  }

  boolean isAllowed() {
    return state.equals(DONE.state);
  }

  /** Whether a right or a login was refused. */
  boolean isDenied() {
    return state.equals(DENIED) || state.startsWith("28");
  }

  /** Errors that are no denials count as one. */
  boolean agreesWith(Outcome other) {
    return isAllowed() || other.isAllowed() ? equals(other) : isDenied() == other.isDenied();
  }

  @Override
  public String toString() {
    return isAllowed() ? detail : state + " " + detail;
  }
}
