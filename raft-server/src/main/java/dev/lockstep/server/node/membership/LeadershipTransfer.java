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
 * A change of the leader that an operator asks for. The engine asks the successor only once, and a
 * request is lost with its connection, which a new member closes when it learns of its cluster. So
 * it is asked a second time.
 */
final class LeadershipTransfer {
  private static final int SECONDS_MAX = 30;

  private final BiConsumer<String, Completion> transfer;
  private final Supplier<LogStatus> status;

  /**
   * @param transfer asks a member to lead, and completes with null if it does
   */
  LeadershipTransfer(BiConsumer<String, Completion> transfer, Supplier<LogStatus> status) {
    this.transfer = transfer;
    this.status = status;
  }

  /** Waits until the member leads; any other one, if its id is empty. */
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

  /** The first request may have taken effect after it was given up. */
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
