package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.util.NamedThreadFactory;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import io.netty.channel.EventLoop;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * SOFAJRaft's executor for one Raft group. Tasks that send new entries run on the peer connections'
 * event loop. SOFAJRaft's own pool rejects tasks when it is full, and a rejected sending task is
 * never submitted again, which would stall replication. Other tasks may block, and run in a pool.
 */
public final class GroupThreads extends ThreadPoolExecutor {
  private static final Logger LOG = LoggerFactory.getLogger(GroupThreads.class);

  private static final int THREADS_MAX = 64;
  private static final long THREAD_IDLE_SECONDS = 30;

  /**
   * The class name prefix of SOFAJRaft's tasks that send entries. The only other task with this
   * prefix stops the log manager's thread.
   */
  private static final String SENDS_ENTRIES =
      "com.alipay.sofa.jraft.storage.impl.LogManagerImpl$$Lambda";

  /** The executors by group name. */
  private static final Map<String, GroupThreads> OF_GROUP = new ConcurrentHashMap<>();

  /** SOFAJRaft's own map of them, from which it never removes a group. */
  private static final VarHandle REGISTERED =
      EngineFields.findStatic(ThreadPoolsFactory.class, "GROUP_THREAD_POOLS", ConcurrentMap.class);

  /** The event loops of the group's members in this process. Only tests have more than one. */
  private final List<EventLoop> eventLoops = new CopyOnWriteArrayList<>();

  /** The number of the group's open members. Guarded by the class. */
  private int members;

  private GroupThreads() {
    super(
        0,
        THREADS_MAX,
        THREAD_IDLE_SECONDS,
        TimeUnit.SECONDS,
        new SynchronousQueue<>(),
        new NamedThreadFactory("JRaft-Group-Executor-", true));
  }

  /** Returns the group's executor, and registers it with SOFAJRaft on first use. */
  public static GroupThreads of(String group) {
    return OF_GROUP.computeIfAbsent(
        group,
        name -> {
          GroupThreads threads = new GroupThreads();
          ThreadPoolsFactory.registerThreadPool(name, threads);
          return threads;
        });
  }

  /** Keeps the group's executor for a member that opens. */
  public static synchronized void retain(String group) {
    of(group).members++;
  }

  /** Forgets the group once its last member has closed. Idle threads end by themselves. */
  public static synchronized void release(String group) {
    if (--of(group).members == 0) {
      ((Map<?, ?>) REGISTERED.get()).remove(group);
      OF_GROUP.remove(group);
    }
  }

  public void add(EventLoop eventLoop) {
    eventLoops.add(eventLoop);
  }

  public void remove(EventLoop eventLoop) {
    eventLoops.remove(eventLoop);
  }

  @Override
  public Future<?> submit(Runnable task) {
    if (task.getClass().getName().startsWith(SENDS_ENTRIES)) {
      for (EventLoop eventLoop : eventLoops) {
        try {
          eventLoop.execute(task);
          return CompletableFuture.completedFuture(null);
        } catch (RejectedExecutionException e) {
          LOG.debug("the event loop has ended", e);
        }
      }
    }
    return super.submit(task);
  }
}
