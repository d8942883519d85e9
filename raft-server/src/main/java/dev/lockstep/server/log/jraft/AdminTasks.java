package dev.lockstep.server.log.jraft;

import com.alipay.sofa.jraft.Status;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.ReplicatedLog.Completion;
import dev.lockstep.server.log.jraft.request.EngineFailures;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs snapshots, leadership transfers and configuration changes on the log's background thread,
 * because these calls may block on SOFAJRaft's locks. Thread-safe.
 */
final class AdminTasks {
  private final LogOptions options;
  private final ScheduledExecutorService background;

  AdminTasks(LogOptions options, ScheduledExecutorService background) {
    this.options = options;
    this.background = background;
  }

  void submit(Completion completion, Runnable task) {
    submit(completion, 0, task);
  }

  /** Runs a task after a delay, or fails its completion if the log is closed. */
  void submit(Completion completion, int waitMillis, Runnable task) {
    try {
      background.schedule(task, waitMillis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      completion.completed(EngineFailures.stopped("the log of " + options.group() + " is closed"));
    }
  }

  /** Reports SOFAJRaft's result of a task. */
  static void complete(Completion completion, Status status) {
    completion.completed(status.isOk() ? null : EngineFailures.ofTask(status));
  }
}
