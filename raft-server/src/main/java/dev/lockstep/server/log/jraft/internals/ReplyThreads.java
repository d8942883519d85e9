package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import java.lang.invoke.VarHandle;
import java.util.concurrent.ThreadPoolExecutor;

/** The pool in which a group handles the answers to its votes and snapshots. */
public final class ReplyThreads {
  private static final VarHandle POOL =
      EngineFields.find(AbstractClientService.class, "rpcExecutor", ThreadPoolExecutor.class);

  private ReplyThreads() {}

  /** Lets all its threads end while they are idle. Call once the node has started. */
  public static void endWhenIdle(NodeImpl node) {
    ((ThreadPoolExecutor) POOL.get((AbstractClientService) node.getRpcService()))
        .allowCoreThreadTimeOut(true);
  }
}
