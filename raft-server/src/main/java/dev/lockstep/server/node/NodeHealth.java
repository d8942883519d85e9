package dev.lockstep.server.node;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReplicatedLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Whether a node works.
 *
 * @param live whether it can go on by itself; false where only a new start of the process helps
 * @param ready whether it answers reads with what the cluster has committed
 * @param reasons why it is not what it should be, for people; also of a node that is ready, such as
 *     one that has no room for writes
 */
public record NodeHealth(boolean live, boolean ready, List<String> reasons) {
  public NodeHealth {
    reasons = List.copyOf(reasons);
  }

  /**
   * Asks the log for a read index, as each linearizable read does: it is there when a majority has
   * confirmed the leader, and this node has applied what was committed before. So it tells of a
   * lost leader, of a partition and of a node that lags alike, whatever the node itself believes.
   *
   * @param lagMillisMax how long to wait for that; 0 to say only what is known without it
   */
  public static NodeHealth of(ReplicatedLog log, Replica replica, int lagMillisMax) {
    List<String> reasons = new ArrayList<>();
    boolean stopped = log.status().role() == LogStatus.Role.STOPPED;
    String fault = replica.fault().orElse(stopped ? "the log is closed" : null);
    if (fault != null) {
      reasons.add("out of service: " + fault);
      // A wrong state is replaced in this process, or a person decides which replica is right:
      // a supervisor that starts the node again would take that from them.
      boolean wrongState = !replica.isTrusted();
      return new NodeHealth(wrongState, false, reasons);
    }
    replica.diskFull().ifPresent(full -> reasons.add("the disk is full: " + full));
    replica.noMemory().ifPresent(reasons::add);
    String shortage = replica.room().shortage();
    if (!shortage.isEmpty()) {
      reasons.add("writes are refused, reads are served: " + shortage);
    }
    String behind = lagMillisMax == 0 ? null : behind(log, lagMillisMax);
    if (behind != null) {
      reasons.add(behind);
    }
    return new NodeHealth(true, behind == null, reasons);
  }

  /** Why the node does not know, or have, all that is committed; null if it does. */
  private static String behind(ReplicatedLog log, int lagMillisMax) {
    CompletableFuture<String> answer = new CompletableFuture<>();
    log.readIndex((index, failure) -> answer.complete(failure == null ? "" : text(log, failure)));
    try {
      String failure = answer.get(lagMillisMax, TimeUnit.MILLISECONDS);
      return failure.isEmpty() ? null : failure;
    } catch (TimeoutException e) {
      return log.status().leader().isEmpty()
          ? "no leader is known"
          : "more than " + lagMillisMax + " ms behind the leader, or cut off from it";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "the node stops";
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String text(ReplicatedLog log, LogFailure failure) {
    return log.status().leader().isEmpty() ? "no leader is known" : failure.message();
  }
}
