package dev.lockstep.server.transaction;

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

  /** So many commits are compared with one that has read without a lock, if no other one comes. */
  private static final int COMMITS_REMEMBERED = 10 * Habit.TRUSTED;

  /** By the hash of a transaction's first text, the least recently used first. */
  private final Map<Integer, Habit> byText = new LinkedHashMap<>(16, 0.75f, true);

  /** The holders among those that go one at a time, with the tables that they have for that. */
  private final Map<Claims, Set<String>> admitted = new HashMap<>();

  /** The latest commit that could have lost in a deadlock, or null. */
  private Claims latestExposed;

  /** The latest of those that has read without a lock, or null; and the commits since. */
  private Claims latestUnlocked;

  private int commitsSinceUnlocked;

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
    if (claims.habit == null) {
      return;
    }
    claims.habit.committed(claims, meetsOthers(claims));
    if (++commitsSinceUnlocked > COMMITS_REMEMBERED) {
      latestUnlocked = null;
    }
    if (claims.isExposed() && !claims.beganUnknown && !claims.held.isEverything()) {
      latestExposed = claims;
      if (claims.hasReadUnlocked()) {
        latestUnlocked = claims;
        commitsSinceUnlocked = 0;
      }
    }
  }

  /** Who locks what it reads can lose too, to one that does not. */
  private boolean meetsOthers(Claims claims) {
    return (latestExposed != null && claims.meets(latestExposed.held))
        || (latestUnlocked != null && claims.isExposed() && latestUnlocked.meets(claims.held));
  }

  /** The victim gives way in a deadlock. */
  void deadlocked(Claims victim, Claims winner) {
    boolean overUnlocked =
        victim.hasReadUnlocked(winner.wanted) || winner.hasReadUnlocked(victim.wanted);
    victim.habit.deadlocked(overUnlocked);
    if (overUnlocked && winner.hasRead()) {
      winner.habit.deadlocked(true);
    }
  }
}
