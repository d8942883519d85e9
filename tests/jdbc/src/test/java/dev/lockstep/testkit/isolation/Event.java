package dev.lockstep.testkit.isolation;

/**
 * A step with Lockstep's answer. A history has the events in the order of their answers.
 *
 * @param overlapped how many of the events before it have happened while it waited
 */
record Event(Step step, Answer answer, int overlapped) {
  boolean isCommit() {
    return step.sql().equals(Step.COMMIT) && !answer.isError();
  }

  @Override
  public String toString() {
    return step.equals(Step.KILL)
        ? step.toString()
        : "%s -> %s%s".formatted(step, overlapped > 0 ? "has waited, then " : "", answer);
  }
}
