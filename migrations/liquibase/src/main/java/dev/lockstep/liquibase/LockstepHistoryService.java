package dev.lockstep.liquibase;

import java.util.List;
import liquibase.changelog.RanChangeSet;
import liquibase.changelog.StandardChangeLogHistoryService;
import liquibase.database.Database;
import liquibase.exception.DatabaseException;

/**
 * Makes Liquibase take its migration lock before it creates or inspects the table of applied change
 * sets. The standard service does that work without the lock, so concurrent migrations could
 * collide.
 */
public final class LockstepHistoryService extends StandardChangeLogHistoryService {
  private boolean initialized;

  @Override
  public int getPriority() {
    return PRIORITY_DATABASE;
  }

  @Override
  public boolean supports(Database candidate) {
    return LockstepDatabase.isConnected(candidate);
  }

  @Override
  public void reset() {
    super.reset();
    initialized = false;
  }

  @Override
  public void init() throws DatabaseException {
    if (initialized) {
      return;
    }
    NamedLock lock = ((LockstepDatabase) getDatabase()).lock();
    if (!lock.take(NamedLock.waitSeconds())) {
      throw new DatabaseException(lock.timeoutMessage());
    }
    try {
      super.init();
    } catch (DatabaseException | RuntimeException e) {
      try {
        lock.release();
      } catch (DatabaseException release) {
        e.addSuppressed(release);
      }
      throw e;
    }
    lock.release();
    initialized = true;
  }

  /**
   * Returns the executed change sets. If this connection does not hold the change log lock, another
   * migrator may write at any time. In that case the read transaction is ended at once, so that the
   * next read sees fresh data instead of failing with a conflict.
   */
  @Override
  public List<RanChangeSet> getRanChangeSets() throws DatabaseException {
    List<RanChangeSet> ran = super.getRanChangeSets();
    if (!((LockstepDatabase) getDatabase()).lock().isHeld()) {
      getDatabase().rollback();
    }
    return ran;
  }
}
