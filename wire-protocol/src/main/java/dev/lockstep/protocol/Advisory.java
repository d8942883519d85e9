package dev.lockstep.protocol;

/** Protocol constants for advisory locks, which a client builds from named locks. */
public final class Advisory {
  /** Begins the name of each named lock that stands for an advisory lock. */
  public static final String PREFIX = "advisory:";

  /**
   * The first protocol version in which a wait for such a lock can fail with 40P01. The client must
   * then roll back its transaction.
   */
  public static final int DEADLOCK_VERSION = 6;

  private Advisory() {}
}
