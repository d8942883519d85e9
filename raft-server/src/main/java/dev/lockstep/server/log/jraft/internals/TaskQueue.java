package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.Task;
import com.lmax.disruptor.InsufficientCapacityException;
import com.lmax.disruptor.RingBuffer;
import dev.lockstep.server.log.jraft.request.EngineFailures;
import dev.lockstep.server.log.jraft.request.PendingProposal;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/**
 * Enqueues a group of proposals in SOFAJRaft atomically. If they were enqueued singly, the first
 * would often be processed alone, with its own fsync, message and SQLite commit.
 */
public final class TaskQueue {
  private static final VarHandle QUEUE =
      EngineFields.find(NodeImpl.class, "applyQueue", RingBuffer.class);
  private static final VarHandle STOPPING =
      EngineFields.find(NodeImpl.class, "shutdownLatch", CountDownLatch.class);

  private static final Class<?> TASK = EngineFields.nested(NodeImpl.class, "LogEntryAndClosure");
  private static final VarHandle ENTRY = EngineFields.find(TASK, "entry", LogEntry.class);
  private static final VarHandle DONE = EngineFields.find(TASK, "done", Closure.class);
  private static final VarHandle TERM = EngineFields.find(TASK, "expectedTerm", long.class);

  private TaskQueue() {}

  /**
   * Submits a group of proposals to SOFAJRaft. Never throws: a proposal that SOFAJRaft rejects is
   * completed with a failure.
   *
   * @param before called for each proposal before it is submitted
   */
  public static void enqueue(
      NodeImpl node, List<PendingProposal> group, Consumer<PendingProposal> before) {
    int given = 0;
    try {
      group.forEach(before);
      if (group.size() > 1 && offer(node, group)) {
        return;
      }
      for (; given < group.size(); given++) {
        PendingProposal open = group.get(given);
        node.apply(new Task(ByteBuffer.wrap(open.command), open, open.term));
      }
    } catch (RuntimeException | Error e) {
      // SOFAJRaft throws when it is stopping or its pool rejects work. The task is not queued in
      // that case, so the remaining proposals never enter the log.
      for (PendingProposal open : group.subList(given, group.size())) {
        open.fail(EngineFailures.stopped("SOFAJRaft rejected the command: " + e));
      }
    }
  }

  /**
   * Adds all proposals to SOFAJRaft's queue at once. Returns false and adds none if SOFAJRaft is
   * stopping or the queue lacks space.
   */
  private static boolean offer(NodeImpl node, List<PendingProposal> group) {
    RingBuffer<?> queue = (RingBuffer<?>) QUEUE.get(node);
    if (STOPPING.getVolatile(node) != null || group.size() > queue.getBufferSize()) {
      return false;
    }
    // Allocate the entries before claiming slots in SOFAJRaft's ring buffer. If an allocation
    // failed after the claim, SOFAJRaft would wait forever for the slots to be filled.
    LogEntry[] entries = new LogEntry[group.size()];
    for (int i = 0; i < entries.length; i++) {
      entries[i] = new LogEntry();
      entries[i].setData(ByteBuffer.wrap(group.get(i).command));
    }
    long last;
    try {
      last = queue.tryNext(entries.length);
    } catch (InsufficientCapacityException e) {
      return false;
    }
    long first = last - entries.length + 1;
    for (int i = 0; i < entries.length; i++) {
      Object task = queue.get(first + i);
      ENTRY.set(task, entries[i]);
      DONE.set(task, (Closure) group.get(i));
      TERM.set(task, group.get(i).term);
    }
    queue.publish(first, last);
    return true;
  }
}
