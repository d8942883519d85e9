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
 * The result of a health check.
 *
 * @param live false if the process must be restarted
 * @param ready whether the node serves up-to-date reads
 * @param reasons human-readable problems; a ready node may have some, such as a full disk
 */
public record NodeHealth(boolean live, boolean ready, List<String> reasons) {
  public NodeHealth {
    reasons = List.copyOf(reasons);
  }

  /**
   * Checks health by requesting a read index, as a linearizable read does. This detects a lost
   * leader, a partition and replication lag alike.
   *
   * @param lagMillisMax how long to wait for the read index; 0 to use local information only
   */
  public static NodeHealth of(ReplicatedLog log, Replica replica, int lagMillisMax) {
    List<String> reasons = new ArrayList<>();
    boolean stopped = log.status().role() == LogStatus.Role.STOPPED;
    String fault = replica.fault().orElse(stopped ? "the log is closed" : null);
    if (fault != null) {
      reasons.add("out of service: " + fault);
      // A node whose database is known to be incorrect still reports itself as live. Otherwise a
      // supervisor would restart it while it downloads a replacement, or while an operator decides
      // which replica is right.
      // A restart would not mend a disk either, and the node opens the copy again by itself.
      return new NodeHealth(!replica.isTrusted() || replica.hasPassingFault(), false, reasons);
    }
    String diskFailure = replica.disks().failure();
    if (!diskFailure.isEmpty()) {
      reasons.add("the disk fails: " + diskFailure);
      // A leader stays only if no other would do better. It may be the last node that is ready.
      if (!log.status().leads() || replica.disks().isHung()) {
        return new NodeHealth(true, false, reasons);
      }
    }
    replica.diskFull().ifPresent(full -> reasons.add("the disk is full: " + full));
    replica.noMemory().ifPresent(reasons::add);
    if (replica.stuckEntries().problem().isPresent()) {
      reasons.add("a log entry cannot be applied; see 'lockstep status'");
    }
    String shortage = replica.storage().room().shortage();
    if (!shortage.isEmpty()) {
      reasons.add("writes are refused, reads are served: " + shortage);
    }
    String behind = lagMillisMax == 0 ? null : behind(log, lagMillisMax);
    if (behind != null) {
      reasons.add(behind);
    }
    return new NodeHealth(true, behind == null, reasons);
  }

  /**
   * Waits for this node to apply all committed entries. Returns null on success, or the reason for
   * the failure or timeout.
   */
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
