package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.util.ThreadId;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Method;

/**
 * Repairs a lost wake-up in a change of members. SOFAJRaft first probes a new voter, and then
 * begins to wait for an answer which shows that the voter has caught up. If the probe is answered
 * in between, an idle group sends nothing more, and the change never ends.
 */
public final class CatchUp {
  private static final VarHandle HAS_SUCCEEDED =
      EngineFields.find(Replicator.class, "hasSucceeded", boolean.class);
  private static final Method NOTIFY =
      EngineFields.method(Replicator.class, "notifyOnCaughtUp", int.class, boolean.class);

  private CatchUp() {}

  /** Lets the engine judge the member's last answer again, if it waits for that member. */
  public static void recheck(ThreadId id) {
    if (id != null && id.lock() instanceof Replicator replicator) {
      try {
        if ((boolean) HAS_SUCCEEDED.get(replicator)) {
          NOTIFY.invoke(replicator, RaftError.SUCCESS.getNumber(), false);
        }
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("the engine did not check a new member", e);
      } finally {
        id.unlock();
      }
    }
  }
}
