package dev.lockstep.protocol;

/** Protocol constants for advisory locks, which a client builds from named locks. */
public final class Advisory {
  /** Begins the name of each named lock that stands for an advisory lock. */
  public static final String PREFIX = "advisory:";

  private Advisory() {}
}
