package dev.lockstep.server.policy;

import com.google.common.cache.CacheBuilder;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.lock.LockMode;
import dev.lockstep.server.log.CommitDelay;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.RangeIndex;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Makes the guesses that {@link Rule} lists. It learns from finished transactions, which share a
 * {@link Profile} if they begin with the same SQL apart from literals. A wrong guess costs a wait
 * or a 40001, never a wrong commit. Thread-safe.
 */
public final class TransactionPolicy {
  /** Work that takes longer than this is worth protecting from reruns. */
  public static final long SHORT_MILLIS = 50;

  private static final long SHORT_NANOS = TimeUnit.MILLISECONDS.toNanos(SHORT_MILLIS);

  /** The cost of a replay that nobody notices, in SQLite's operations. */
  private static final int CHEAP_OPERATIONS_MAX = 50_000;

  /** What running any step costs beside its own operations. */
  private static final int STEP_OPERATIONS = 400;

  /** How many writers replay all their steps after a profile's first missed dependency. */
  static final int FULL_REPLAYS_MIN = 1_000;

  private static final int FULL_REPLAYS_MAX = 64_000;
  private static final Duration ASKED_KEY_MEMORY = Duration.ofSeconds(10);

  /**
   * The number of transactions that must finish without a deadlock abort before their concurrency
   * limit is doubled.
   */
  static final int CLEAN_COMMITS = 1_000;

  /** The maximum number of deadlock aborts in a row that are tolerated without a limit. */
  static final int TOLERATED_LOSSES_MAX = 3;

  private static final int PROFILES_MAX = 1_024;
  private static final int SITES_MAX = 512;

  /** A transaction must hold the gate's lock, which at most {@code limit} may hold at once. */
  public record Admission(Lock gate, int limit) {}

  private final Map<Integer, Profile> profiles =
      new LinkedHashMap<>(64, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Integer, Profile> eldest) {
          return size() > PROFILES_MAX;
        }
      };

  /**
   * The shapes of the INSERTs whose keys clients have recently read with {@code
   * last_insert_rowid()}.
   */
  private final Set<Integer> asked =
      Collections.newSetFromMap(
          CacheBuilder.newBuilder()
              .maximumSize(PROFILES_MAX)
              .expireAfterWrite(ASKED_KEY_MEMORY)
              .<Integer, Boolean>build()
              .asMap());

  private final Rules rules = new Rules();
  private long gates;

  public Rules rules() {
    return rules;
  }

  // ---- profiles and admission

  /**
   * Registers a new transaction, and returns the locking statistics shared by all transactions that
   * begin with this SQL. The caller must call {@link #ended} when the transaction ends.
   */
  public synchronized Profile began(String sql) {
    int shape = SqlShape.of(sql);
    Profile profile = profiles.get(shape);
    if (profile == null) {
      profile = new Profile();
      profiles.put(shape, profile);
    } else {
      profile.recurring = true;
    }
    profile.open++;
    return profile;
  }

  /** Returns what a new transaction needs before its first statement; null without a limit. */
  public synchronized Admission admission(Profile profile) {
    AdmissionGroup group = profile.group;
    return rules.fires(Rule.ADMISSION, group != null)
        ? new Admission(group.gate, group.limit)
        : null;
  }

  private Lock newGate() {
    return new Lock(LockMode.ADMISSION, KeyRange.wholeTable("gate " + ++gates));
  }

  /**
   * Records what a transaction wrote, so that later transactions that begin with the same SQL take
   * suitable locks. Aborted transactions are recorded too, for the benefit of their retries.
   *
   * @param sites for each query and table, whether the transaction tried to change the rows that it
   *     read
   */
  public synchronized void learn(Profile profile, boolean wrote, Map<Site, Boolean> sites) {
    if (wrote) {
      profile.wrote = true;
      profile.fullReplaysLeft = Math.max(0, profile.fullReplaysLeft - 1);
    }
    if (wrote && profile.group == null) {
      profile.tokens = Math.min(profile.tokens + 1, TOLERATED_LOSSES_MAX * CLEAN_COMMITS);
    }
    profile.locksLeft = wrote ? Profile.MEMORY : Math.max(0, profile.locksLeft - 1);
    if (profile.updateLocksLeft.size() > SITES_MAX) {
      profile.updateLocksLeft.clear();
    }
    sites.forEach((site, changed) ->
        profile.updateLocksLeft.put(
            site,
            changed
                ? Profile.MEMORY
                : Math.max(0, profile.updateLocksLeft.getOrDefault(site, Profile.PROBATION) - 1)));
  }

  /**
   * Records that a transaction has ended. If deadlocks have led to a limit on how many such
   * transactions run at once, relaxes that limit after {@code CLEAN_COMMITS} transactions without a
   * deadlock abort.
   */
  public synchronized void ended(Profile profile) {
    profile.open--;

    AdmissionGroup group = profile.group;
    if (group != null && ++group.cleanCommits >= CLEAN_COMMITS) {
      group.cleanCommits = 0;
      if (group.limit > group.open()) {
        group.members.forEach(member -> member.group = null);
      }
      group.limit *= 2;
    }
  }

  /**
   * Records that a deadlock aborted a transaction. Unless such aborts are rare, the transactions of
   * both profiles now share one limit on how many may run at once, and each further abort halves
   * that limit.
   *
   * @param loser the profile of the aborted transaction
   * @param winner the profile of the transaction that it deadlocked with
   */
  public synchronized void lostDeadlock(Profile loser, Profile winner) {
    if (loser.group == null && loser.tokens >= CLEAN_COMMITS) {
      loser.tokens -= CLEAN_COMMITS;
      return;
    }
    AdmissionGroup group = loser.group != null ? loser.group : new AdmissionGroup(newGate());
    for (Profile member :
        winner.group == null ? Set.of(winner) : Set.copyOf(winner.group.members)) {
      member.group = group;
      group.members.add(member);
    }
    loser.group = group;
    group.members.add(loser);
    group.limit = Math.max(1, Math.min(group.limit, group.open()) / 2);
    group.cleanCommits = 0;
  }

  // ---- locks

  /**
   * Returns the mode in which a query should lock a range that it reads, or null if it needs no
   * lock.
   */
  public LockMode modeOfRead(Profile profile, Site site, KeyRange range, boolean wrote) {
    if (range.table() == null) {
      // This query counts as reading the whole database, so its lock would block every writer. Take
      // the lock only if recent transactions ran the query and then changed what it had read.
      return rules.fires(Rule.UPDATE_LOCKS, profile.hasRewritten(site)) ? LockMode.UPDATE : null;
    }
    if (rules.fires(Rule.UPDATE_LOCKS, profile.takesUpdateLock(site) && profile.takesLocks())) {
      return LockMode.UPDATE;
    }
    // Lock a bounded range in any case. An unbounded ("open") range may cover a whole table, so
    // lock it only if the transaction is likely to be a writer: it has written, or a similar
    // earlier transaction has.
    return !range.isOpen() || wrote || profile.hasWritten() ? LockMode.SHARED : null;
  }

  /**
   * Whether the transaction is changing rows that it read earlier in {@code read}. If so, future
   * transactions should take an update lock for that read.
   *
   * <p>The rule is stricter for a read that counts as covering the whole database, such as a
   * full-text search, because its update lock would block all writers. Two conditions must then
   * hold. First, the write locks the whole database anyway. Second, this transaction ({@code lost})
   * or a similar one was aborted.
   */
  public boolean isRewritten(
      Profile profile, Site site, KeyRange read, RangeIndex<KeyRange> changes, boolean lost) {
    if (read.table() == null) {
      return changes.stream().anyMatch(KeyRange.EVERYTHING::equals)
          && (lost || profile.hasRewritten(site));
    }
    return changes.mayOverlap(read);
  }

  public boolean readsWithoutLocks(Profile profile) {
    return rules.fires(Rule.UNLOCKED_READS, !profile.takesLocks());
  }

  /**
   * Whether a write that has changed none of its targets takes an update lock on a range that it
   * read.
   */
  public boolean locksMissedRow(KeyRange read, RangeIndex<KeyRange> targets) {
    return rules.fires(Rule.MISSED_ROW_LOCKS, read.isOneRow() && targets.mayOverlap(read));
  }

  /**
   * Whether an idle transaction keeps its locks for longer. Takes no monitor, as the lock manager
   * asks.
   */
  public boolean allowsLongPause(Profile profile) {
    return rules.fires(Rule.LONG_PAUSES, profile.isRecurring());
  }

  // ---- snapshots

  /** Whether a reader stays on its snapshot, given what running its queries again would take. */
  public boolean isTooSlowToMove(long rerunNanos) {
    return rules.fires(Rule.SLOW_READERS, rerunNanos > SHORT_NANOS);
  }

  /** Learns that one of the profile's readers could not do without its snapshot. */
  public void neededSnapshot(Profile profile) {
    profile.needsSnapshot = true;
  }

  public boolean needsSnapshot(Profile profile) {
    return rules.fires(Rule.KEPT_SNAPSHOTS, profile.needsSnapshot);
  }

  /**
   * Whether a transaction that begins with this SQL keeps its snapshot while snapshots are scarce.
   */
  public synchronized boolean needsSnapshot(String sql) {
    Profile profile = profiles.get(SqlShape.of(sql));
    return profile != null && needsSnapshot(profile);
  }

  // ---- replays

  /**
   * Learns that a step's result changed although none of its ranges did. The profile's next writers
   * do without the ranges, and so take turns. Each relapse doubles their number (exponential
   * backoff).
   */
  public synchronized void missedDependency(Profile profile) {
    if (profile.fullReplaysLeft == 0) {
      profile.fullReplays =
          Math.min(Math.max(FULL_REPLAYS_MIN, 2 * profile.fullReplays), FULL_REPLAYS_MAX);
    }
    profile.fullReplaysLeft = profile.fullReplays;
  }

  public boolean needsFullReplay(Profile profile) {
    return rules.fires(Rule.FULL_REPLAY, profile.fullReplaysLeft > 0);
  }

  /** Estimates the cost of replaying some steps, in SQLite's operations. */
  public static long costOf(int steps, long operations) {
    return (long) steps * STEP_OPERATIONS + operations;
  }

  public static boolean isCheap(long cost) {
    return cost <= CHEAP_OPERATIONS_MAX;
  }

  /** Whether a replay of this cost should not be repeated after each write of others. */
  public boolean isCostly(long cost) {
    return rules.fires(Rule.COSTLY_WORK, !isCheap(cost));
  }

  /**
   * Whether the retry of a writer that lost a conflict gets priority. One that would use up its
   * blocking budget is better off without.
   *
   * @param queryNanos the processor time of the failed attempt's queries
   * @param elapsedNanos the time since that attempt began
   */
  public boolean prioritizesRetry(long queryNanos, long elapsedNanos, long budgetMillis) {
    return rules.fires(
        Rule.RETRY_PRIORITY,
        queryNanos > SHORT_NANOS && TimeUnit.NANOSECONDS.toMillis(elapsedNanos) < budgetMillis / 2);
  }

  // ---- keys and commits

  /** Notes that a transaction has asked for the key of this INSERT in a later statement. */
  public void noteKeyAsked(String insert) {
    asked.add(SqlShape.of(insert));
  }

  /** Whether transactions are known to ask for the key of this INSERT in a later statement. */
  public boolean isKeyAsked(String insert) {
    return rules.fires(Rule.ASKED_KEYS, !asked.isEmpty() && asked.contains(SqlShape.of(insert)));
  }

  /** Returns how long a commit that nobody waits for may wait for those of its busy siblings. */
  public CommitDelay commitDelay(long queuedNanos, int siblings) {
    CommitDelay delay = CommitDelay.after(queuedNanos, siblings);
    return rules.fires(Rule.GROUP_COMMIT, !delay.equals(CommitDelay.NONE))
        ? delay
        : CommitDelay.NONE;
  }
}
