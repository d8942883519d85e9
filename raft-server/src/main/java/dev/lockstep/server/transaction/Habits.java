package dev.lockstep.server.transaction;

import dev.lockstep.sql.rows.Footprint;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Avoids deadlocks that applications do not expect. A row that is read is claimed here even without
 * FOR UPDATE, so two transactions that read rows in different orders can wait for each other, and
 * one gets a 40001. Such transactions go one at a time where they share a table, until their {@link
 * Habit} has shown that they seldom meet. Guarded by the registry.
 */
final class Habits {
  private static final int HABITS_MAX = 256;

  /** By the hash of a transaction's first text, the least recently used first. */
  private final Map<Integer, Habit> byText = new LinkedHashMap<>(16, 0.75f, true);

  /** The holders among those that go one at a time, with the tables that they have for that. */
  private final Map<Claims, Set<String>> admitted = new HashMap<>();

  /** The rows of the latest commit that could have lost in a deadlock. */
  private Footprint latestExposed = new Footprint();

  Habit of(String firstText) {
    if (byText.size() > HABITS_MAX) {
      byText.remove(byText.keySet().iterator().next());
    }
    return byText.computeIfAbsent(Objects.hashCode(firstText), first -> new Habit());
  }

  /** Whether a request waits for a holder, whatever their rows are. */
  boolean keepsOut(Claims holder, Claims waiting) {
    Set<String> tables = waiting.oneAtATime ? admitted.get(holder) : null;
    return tables != null
        && (!Collections.disjoint(tables, waiting.habit.tables())
            || (holder.habit.isNew() && !admitted.containsKey(waiting)));
  }

  /** A request has its turn, and takes the place of those that have lent it or given way. */
  void granted(Claims claims) {
    if (claims.oneAtATime) {
      admitted.keySet().removeIf(other -> other != claims && keepsOut(other, claims));
      admitted.put(claims, claims.habit.tables());
    }
  }

  /** The transaction is no holder any more. */
  void left(Claims claims) {
    admitted.remove(claims);
  }

  /** A transaction is about to commit: others that begin alike will probably do the same. */
  void learnFrom(Claims claims) {
    if (claims.habit != null) {
      claims.habit.committed(claims, latestExposed);
    }
    if (claims.isExposed() && !claims.beganUnknown && !claims.held.isEverything()) {
      latestExposed = claims.held;
    }
  }
}
