package dev.lockstep.protocol;

/** The names of advisory locks, which a client builds from named locks. */
public final class Advisory {
  /** Begins the name of each named lock that stands for an advisory lock. */
  public static final String PREFIX = "advisory:";

  /** Follows the name of an advisory lock to ask for it in shared mode. */
  public static final String SHARED = ":shared";

  /**
   * Asks for a lock, by its name and the seconds to wait. For a shared lock, the leader answers
   * 55P03 in place of 0 if the request has not got past one that waits for the exclusive lock.
   */
  public static final String LOCK = "SELECT lockstep_lock(?, ?)";

  /** The first data format with {@link HeldLocks} and shared locks. */
  public static final int FORMAT = 7;

  private Advisory() {}

  public static boolean isShared(String name) {
    return name.startsWith(PREFIX) && name.endsWith(SHARED);
  }

  /** Returns the name without its mode. */
  public static String lockOf(String name) {
    return isShared(name) ? name.substring(0, name.length() - SHARED.length()) : name;
  }
}
