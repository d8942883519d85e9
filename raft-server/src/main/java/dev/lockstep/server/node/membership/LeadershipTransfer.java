package dev.lockstep.server.node.membership;

import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReplicatedLog.Completion;
import dev.lockstep.server.request.MemberChangeException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Transfers leadership at an operator's request, and retries once if that fails. SOFAJRaft tells
 * the new leader only once to take over, and that message is lost if the connection closes just
 * then. This happens with a member that has just joined, because it closes its connections when it
 * learns its cluster's identity.
 */
final class LeadershipTransfer {
  private static final int SECONDS_MAX = 30;

  private final BiConsumer<String, Completion> transfer;
  private final Supplier<LogStatus> status;

  /**
   * Creates a transfer without starting it.
   *
   * @param transfer attempts a transfer to the given member, and completes with null on success
   */
  LeadershipTransfer(BiConsumer<String, Completion> transfer, Supplier<LogStatus> status) {
    this.transfer = transfer;
    this.status = status;
  }

  /**
   * Transfers leadership, and waits until the successor leads. An empty id selects any other
   * member.
   */
  void to(String successor) throws MemberChangeException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_MAX);
    LogFailure failure = ask(successor, deadline);
    if (failure != null && failure.kind() == LogFailure.Kind.FAILED && status.get().leads()) {
      failure = ask(successor, deadline);
    }
    if (failure != null && !hasTakenOver(successor)) {
      throw new MemberChangeException(
          (status.get().leads() ? "it still leads: " : "") + failure.message());
    }
  }

  /**
   * Whether the successor is now the leader. A transfer may take effect even after it was reported
   * as failed.
   */
  private boolean hasTakenOver(String successor) {
    LogStatus now = status.get();
    return successor.isEmpty()
        ? !now.leads() && !now.leader().isEmpty()
        : now.leader().equals(successor);
  }

  private LogFailure ask(String successor, long deadlineNanos) throws MemberChangeException {
    CompletableFuture<LogFailure> end = new CompletableFuture<>();
    transfer.accept(successor, end::complete);
    try {
      return end.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MemberChangeException("the node stops");
    } catch (ExecutionException | TimeoutException e) {
      throw new MemberChangeException("no other member has taken over in time");
    }
  }
}
