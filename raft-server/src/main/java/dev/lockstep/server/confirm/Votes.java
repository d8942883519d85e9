package dev.lockstep.server.confirm;

import java.util.Map;
import java.util.NavigableMap;

/** One member's durable votes on marked log entries. A vote is the hash of a result, or void. */
public interface Votes {
  /** The vote that the entry shall fail. No result has this hash. */
  long VOID = 0;

  /** Returns a copy of the votes on the entries from {@code first} to {@code last}, by index. */
  NavigableMap<Long, Long> between(long first, long last);

  /** Returns the index up to which votes were dropped. All those entries had been decided. */
  long forgottenUpTo();

  /** Adds or replaces votes. If this returns false, they may or may not survive a restart. */
  boolean store(Map<Long, Long> votes);
}
