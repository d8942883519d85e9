package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import com.lmax.disruptor.RingBuffer;
import java.lang.invoke.VarHandle;

/**
 * Lets a SOFAJRaft node shut down after {@link NodeImpl#init} has failed. If the log did not open,
 * the log manager has no thread, but {@link NodeImpl#join} would wait forever for it to end.
 */
public final class FailedStart {
  private static final VarHandle LOG_MANAGER =
      EngineFields.find(NodeImpl.class, "logManager", LogManager.class);
  private static final VarHandle DISK_QUEUE =
      EngineFields.find(LogManagerImpl.class, "diskQueue", RingBuffer.class);

  private FailedStart() {}

  /** Removes the node's log manager if it has not started. Call before shutting the node down. */
  public static void prepareShutdown(NodeImpl node) {
    if (LOG_MANAGER.get(node) instanceof LogManagerImpl manager
        && DISK_QUEUE.get(manager) == null) {
      LOG_MANAGER.set(node, (LogManager) null);
    }
  }
}
