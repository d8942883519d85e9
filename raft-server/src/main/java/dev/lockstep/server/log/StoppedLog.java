package dev.lockstep.server.log;

/**
 * Takes the place of a log whose files cannot be used, so that its node can still report its
 * status. It opens no port, and refuses every request. Immutable.
 */
public final class StoppedLog implements ReplicatedLog {
  private final LogFailure failure;

  public StoppedLog(String reason) {
    this.failure = new LogFailure(LogFailure.Kind.STOPPED, reason);
  }

  @Override
  public void propose(long term, Proposal proposal) {
    proposal.failed(failure);
  }

  @Override
  public void readIndex(ReadIndexCompletion completion) {
    completion.completed(-1, failure);
  }

  @Override
  public LogStatus status() {
    return new LogStatus(LogStatus.Role.STOPPED, 0, "");
  }

  @Override
  public void snapshot(Completion completion) {
    completion.completed(failure);
  }

  @Override
  public void transferLeadership(String targetMember, Completion completion) {
    completion.completed(failure);
  }

  @Override
  public void close() {}
}
