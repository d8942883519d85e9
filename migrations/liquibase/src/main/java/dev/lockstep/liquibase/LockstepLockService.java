package dev.lockstep.liquibase;

import java.util.Date;
import liquibase.database.Database;
import liquibase.exception.DatabaseException;
import liquibase.exception.LockException;
import liquibase.lockservice.DatabaseChangeLogLock;
import liquibase.lockservice.LockService;

/**
 * Serializes migrators with a fair cluster lock that is released when its connection ends. This
 * replaces the DATABASECHANGELOGLOCK table, whose row stays locked if a migrator dies.
 */
public final class LockstepLockService implements LockService {
  private LockstepDatabase database;
  private NamedLock lock;
  private Long waitMinutes;

  @Override
  public int getPriority() {
    return PRIORITY_DATABASE;
  }

  @Override
  public boolean supports(Database candidate) {
    return LockstepDatabase.isConnected(candidate);
  }

  @Override
  public void setDatabase(Database database) {
    this.database = (LockstepDatabase) database;
    this.lock = this.database.lock();
  }

  @Override
  public void setChangeLogLockWaitTime(long minutes) {
    waitMinutes = minutes;
  }

  /** Does nothing, because this service does not poll. */
  @Override
  public void setChangeLogLockRecheckTime(long seconds) {}

  @Override
  public boolean hasChangeLogLock() {
    return lock.isHeld();
  }

  @Override
  public void waitForLock() throws LockException {
    if (!take(waitMinutes == null ? NamedLock.waitSeconds() : waitMinutes * 60)) {
      throw new LockException(lock.timeoutMessage());
    }
  }

  @Override
  public boolean acquireLock() throws LockException {
    return take(0);
  }

  private boolean take(long waitSeconds) throws LockException {
    try {
      return database.beginCommand(waitSeconds);
    } catch (DatabaseException e) {
      throw new LockException(e);
    }
  }

  /**
   * Releases the reentrant lock completely, however many times and by whichever service it was
   * acquired on this connection.
   */
  @Override
  public void releaseLock() throws LockException {
    try {
      database.endCommand();
    } catch (DatabaseException e) {
      throw new LockException(e);
    }
  }

  /**
   * Returns at most one lock. Its holder and acquisition time are unknown, so the current time is
   * reported.
   */
  @Override
  public DatabaseChangeLogLock[] listLocks() throws LockException {
    if (lock.isHeld()) {
      return new DatabaseChangeLogLock[] {
        new DatabaseChangeLogLock(1, new Date(), "this connection")
      };
    }
    if (acquireLock()) {
      releaseLock();
      return new DatabaseChangeLogLock[0];
    }
    return new DatabaseChangeLogLock[] {
      new DatabaseChangeLogLock(1, new Date(), "another connection")
    };
  }

  /**
   * Releases the lock if this connection holds it. Throws if another connection holds the lock,
   * since a lock cannot be taken from its holder.
   */
  @Override
  public void forceReleaseLock() throws LockException {
    boolean free = acquireLock();
    releaseLock();
    if (!free) {
      throw new LockException(
          "another connection has the lock "
              + lock.name()
              + "; it is released when that connection is closed, or a minute after it was lost");
    }
  }

  /**
   * Does nothing. This service has no lock state to reset, because the database connection owns the
   * lock.
   */
  @Override
  public void reset() {}

  @Override
  public void init() {}

  @Override
  public void destroy() {}
}
