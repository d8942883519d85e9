package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.core.IteratorImpl;
import com.alipay.sofa.jraft.core.IteratorWrapper;
import java.lang.invoke.VarHandle;

/**
 * Moves the engine's iterator past the entries that the stored state has applied. The engine takes
 * the state for lost at each start, and would read every entry since the last snapshot again: as
 * many bytes as half of the database. It offers no way to seek, so its position is set.
 */
public final class AppliedEntries {
  private static final VarHandle IMPL =
      EngineFields.find(IteratorWrapper.class, "impl", IteratorImpl.class);
  private static final VarHandle CURRENT =
      EngineFields.find(IteratorImpl.class, "currentIndex", long.class);
  private static final VarHandle LAST =
      EngineFields.find(IteratorImpl.class, "committedIndex", long.class);

  private AppliedEntries() {}

  /**
   * Advances the iterator to the applied index, or to its last entry if that is earlier. The
   * skipped entries have no pending proposals: they were applied before the engine started.
   */
  public static void skip(Iterator engine, long appliedIndex) {
    if (appliedIndex > engine.getIndex()) {
      IteratorImpl position = (IteratorImpl) IMPL.get(engine);
      CURRENT.set(position, Math.min(appliedIndex, (long) LAST.get(position)) - 1);
      position.next();
    }
  }
}
