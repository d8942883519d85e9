package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Method;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Drops the entry at index 1. SOFAJRaft keeps the whole log until its second snapshot, and sends a
 * new member the snapshot only if an entry is missing. Its public method would drop all entries,
 * including those that other members and the archive still need.
 */
final class FirstEntry {
  private static final VarHandle WRITE_LOCK =
      EngineFields.find(LogManagerImpl.class, "writeLock", Lock.class);
  private static final Method TRUNCATE_PREFIX =
      EngineFields.method(LogManagerImpl.class, "truncatePrefix", long.class, Lock.class);

  private FirstEntry() {}

  /** Drops the entry if the log still has it. A snapshot must exist. */
  static void drop(LogManager log) {
    var lock = (ReentrantReadWriteLock.WriteLock) (Lock) WRITE_LOCK.get((LogManagerImpl) log);
    lock.lock();
    try {
      if (log.getFirstLogIndex() == 1) {
        TRUNCATE_PREFIX.invoke(log, 2L, lock);
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the first entry of the log was not dropped", e);
    } finally {
      // SOFAJRaft releases the lock itself when it truncates.
      if (lock.isHeldByCurrentThread()) {
        lock.unlock();
      }
    }
  }
}
