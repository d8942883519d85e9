package dev.lockstep.sql.runtime.function;

/**
 * Implements the SQL functions {@code lockstep_lock(name, seconds)} and {@code
 * lockstep_unlock(name)}. The write connection has a working implementation only while it applies a
 * log command that is allowed to take locks. Any other call of these functions fails.
 */
public interface NamedLocks {
  /** Refuses to lock or unlock. */
  NamedLocks NONE =
      new NamedLocks() {
        @Override
        public boolean lock(String name, double seconds) throws Refused {
          throw new Refused(ALONE);
        }

        @Override
        public boolean unlock(String name) throws Refused {
          throw new Refused(ALONE);
        }
      };

  /** The error message for calls where named locks are not allowed. */
  String ALONE =
      "named locks are taken and released in autocommit mode, by a SELECT that stands alone";

  /**
   * Acquires the lock, which is reentrant per session.
   *
   * @param seconds how long to wait for the lock
   * @return whether the session now holds the lock
   * @throws Refused to fail the statement, identically on every node
   */
  boolean lock(String name, double seconds) throws Refused;

  /**
   * Releases one hold on the lock.
   *
   * @return whether the session held the lock
   * @throws Refused to fail the statement, identically on every node
   */
  boolean unlock(String name) throws Refused;

  /** Thrown to fail the SQL statement that called a lock function. */
  final class Refused extends Exception {
    private static final long serialVersionUID = 1L;

    public Refused(String message) {
      super(message);
    }
  }
}
