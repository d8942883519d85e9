package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.core.IteratorImpl;
import com.alipay.sofa.jraft.core.IteratorWrapper;
import java.lang.invoke.VarHandle;

/**
 * Moves SOFAJRaft's iterator past the entries that the database has already applied. SOFAJRaft
 * assumes that the state is lost at each restart, and would reread every entry since the last
 * snapshot, which can amount to half the database's size. The iterator cannot seek, so this class
 * sets its private position field.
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
   * Skips log entries that were applied before the restart, by moving SOFAJRaft's iterator to
   * {@code appliedIndex} or to its last entry, whichever comes first. The skipped entries have no
   * callbacks to complete, because they predate the restart.
   */
  public static void skip(Iterator engine, long appliedIndex) {
    if (appliedIndex > engine.getIndex()) {
      IteratorImpl position = (IteratorImpl) IMPL.get(engine);
      CURRENT.set(position, Math.min(appliedIndex, (long) LAST.get(position)) - 1);
      position.next();
    }
  }
}
