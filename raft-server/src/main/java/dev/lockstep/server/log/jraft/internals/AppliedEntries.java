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
   * Advances SOFAJRaft's iterator to {@code appliedIndex}, but not beyond the iterator's last
   * entry. No caller is waiting for the skipped entries, because they were applied before SOFAJRaft
   * started.
   */
  public static void skip(Iterator engine, long appliedIndex) {
    if (appliedIndex > engine.getIndex()) {
      IteratorImpl position = (IteratorImpl) IMPL.get(engine);
      CURRENT.set(position, Math.min(appliedIndex, (long) LAST.get(position)) - 1);
      position.next();
    }
  }
}
