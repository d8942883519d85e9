package dev.lockstep.server.lock;

import dev.lockstep.sql.rows.KeyRange;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides which locks a transaction should take, based on how similar transactions behaved.
 * Transactions are similar, and share a {@link Profile}, if they begin with the same SQL apart from
 * literals.
 *
 * <ul>
 *   <li><b>Update locks.</b> A query takes an update lock if recent transactions changed the rows
 *       that it read. Two read-modify-write transactions then run in turn instead of conflicting.
 *   <li><b>No locks.</b> Queries take no locks if no recent transaction of the profile has written.
 *   <li><b>Admission control.</b> If deadlocks abort more than one transaction in a thousand, fewer
 *       transactions of the profiles involved may be open at once. The limit rises again while
 *       there are no such aborts. A {@link DeadlockForecast} can also set a limit before the first
 *       deadlock.
 * </ul>
 *
 * Thread-safe.
 */
public final class ContentionPolicy {
  /**
   * For how many later transactions the policy remembers a write. This applies in two ways, each
   * among transactions that begin with the same SQL:
   *
   * <ul>
   *   <li>After a transaction writes, the next {@code MEMORY} transactions take read locks.
   *   <li>After a transaction changes rows that it read with a query, that query takes update locks
   *       in the next {@code MEMORY} transactions.
   * </ul>
   */
  static final int MEMORY = 256;

  /**
   * The number of transactions in which a previously unseen query takes update locks as a
   * precaution. If none of them changes the rows that the query read, the query stops taking update
   * locks.
   */
  static final int PROBATION = 16;

  /**
   * The number of transactions that must finish without a deadlock abort before their concurrency
   * limit is doubled.
   */
  static final int CLEAN_COMMITS = 1_000;

  /** The maximum number of deadlock aborts in a row that are tolerated without a limit. */
  static final int TOLERATED_LOSSES_MAX = 3;

  private static final int PROFILES_MAX = 1_024;
  private static final int SITES_MAX = 512;

  /**
   * Identifies a query and one of the tables that it reads. The policy decides for each such pair
   * whether to take update locks.
   *
   * @param shape the query's hash from {@link #shapeOf}
   * @param table the table, or null if the query counts as reading the whole database
   */
  public record Site(int shape, String table) {}

  /** A transaction must hold the gate's lock, which at most {@code limit} may hold at once. */
  public record Admission(Lock gate, int limit) {}

  /** The learned behavior of the transactions that begin with the same SQL. */
  public static final class Profile {
    /**
     * For each query and table, the number of further transactions in which the query takes update
     * locks.
     */
    private final Map<Site, Integer> updateLocksLeft = new ConcurrentHashMap<>();

    private volatile int locksLeft = MEMORY;
    private volatile boolean wrote;
    private volatile boolean recurring;
    private volatile boolean needsFullReplay;
    private volatile boolean needsSnapshot;
    private final DeadlockForecast forecast = new DeadlockForecast();
    private final Lock gate;
    private int open;
    private Group group;

    /**
     * A token bucket for deadlock aborts. Each transaction that writes while the profile is in no
     * group adds a token, and tolerating an abort takes {@code CLEAN_COMMITS} tokens.
     */
    private int tokens;

    private Profile(Lock gate) {
      this.gate = gate;
    }

    public boolean takesLocks() {
      return locksLeft > 0;
    }

    /** Whether one of the profile's transactions has tried to write. */
    public boolean hasWritten() {
      return wrote;
    }

    /**
     * Whether a recent transaction read rows and then changed them. {@code site} identifies the
     * query that read the rows, and their table. False for a previously unseen query.
     */
    public boolean hasRewritten(Site site) {
      return updateLocksLeft.getOrDefault(site, 0) > PROBATION;
    }

    public boolean takesUpdateLock(Site site) {
      return updateLocksLeft.getOrDefault(site, PROBATION) > 0;
    }

    /**
     * Whether several transactions have begun with this profile's SQL, which suggests an
     * application rather than an interactive user.
     */
    public boolean isRecurring() {
      return recurring;
    }

    /**
     * Whether a transaction of this profile must rerun all its earlier statements to restore its
     * uncommitted changes. Normally it reruns only those that its next statement depends on.
     * Becomes true once that shortcut has proved wrong for a transaction of this profile.
     */
    public boolean needsFullReplay() {
      return needsFullReplay;
    }

    public void requireFullReplay() {
      needsFullReplay = true;
    }

    /**
     * Whether one of the profile's readers could not do without its snapshot, because its rows had
     * changed, or its queries could not be rerun.
     */
    public boolean needsSnapshot() {
      return needsSnapshot;
    }

    public void requireSnapshot() {
      needsSnapshot = true;
    }
  }

  /**
   * Profiles that share a concurrency limit, because their transactions were aborted in deadlocks
   * with each other.
   */
  private static final class Group {
    final Set<Profile> members = new HashSet<>();
    final Lock gate;
    int limit = Integer.MAX_VALUE;
    int cleanCommits;

    Group(Lock gate) {
      this.gate = gate;
    }

    int open() {
      return members.stream().mapToInt(profile -> profile.open).sum();
    }
  }

  private final Map<Integer, Profile> profiles =
      new LinkedHashMap<>(64, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Integer, Profile> eldest) {
          return size() > PROFILES_MAX;
        }
      };

  private long gates;

  /** Returns a hash of the SQL that ignores numbers, strings and the length of a list of values. */
  public static int shapeOf(String sql) {
    int hash = 0;
    char last = 0;
    boolean inString = false;
    boolean inName = false;
    for (int i = 0; i < sql.length(); i++) {
      char c = sql.charAt(i);
      boolean digit = c >= '0' && c <= '9';
      inString ^= c == '\'';
      inName = !inString && (isLetter(c) || c == '_' || (inName && digit));
      boolean extendsList = c == ',' || c <= ' ' || (c == '?' && last == '?');
      if (inName || !(inString || digit || c == '\'' || extendsList)) {
        hash = 31 * hash + c;
        last = c;
      }
    }
    return hash;
  }

  /** Whether the character is a letter for SQLite's tokenizer, as every non-ASCII character is. */
  private static boolean isLetter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c >= 0x80;
  }

  /**
   * Registers a new transaction, and returns the locking statistics shared by all transactions that
   * begin with this SQL. The caller must call {@link #ended} when the transaction ends.
   */
  public synchronized Profile began(String sql) {
    int shape = shapeOf(sql);
    Profile profile = profiles.get(shape);
    if (profile == null) {
      profile = new Profile(newGate());
      profiles.put(shape, profile);
    } else {
      profile.recurring = true;
    }
    profile.open++;
    return profile;
  }

  /**
   * Whether the profile of this first SQL {@linkplain Profile#needsSnapshot needs its snapshot}.
   */
  public synchronized boolean needsSnapshot(String sql) {
    Profile profile = profiles.get(shapeOf(sql));
    return profile != null && profile.needsSnapshot;
  }

  /** Returns what a new transaction needs before its first statement; null without a limit. */
  public synchronized Admission admission(Profile profile) {
    int forecast = profile.forecast.limit();
    Group group = profile.group;
    if (group != null) {
      return new Admission(group.gate, Math.min(group.limit, forecast));
    }
    return forecast == DeadlockForecast.NO_LIMIT ? null : new Admission(profile.gate, forecast);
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
    }
    if (wrote && profile.group == null) {
      profile.tokens = Math.min(profile.tokens + 1, TOLERATED_LOSSES_MAX * CLEAN_COMMITS);
    }
    profile.forecast.count(wrote);
    profile.locksLeft = wrote ? MEMORY : Math.max(0, profile.locksLeft - 1);
    if (profile.updateLocksLeft.size() > SITES_MAX) {
      profile.updateLocksLeft.clear();
    }
    sites.forEach(
        (site, changed) ->
            profile.updateLocksLeft.put(
                site,
                changed
                    ? MEMORY
                    : Math.max(0, profile.updateLocksLeft.getOrDefault(site, PROBATION) - 1)));
  }

  /**
   * Records which rows a finished transaction read and then changed. They are used to predict
   * deadlocks among transactions of the same profile.
   */
  public synchronized void learnRewritten(Profile profile, Object client, List<KeyRange> rows) {
    profile.forecast.learn(client, rows);
  }

  /**
   * Records that a transaction has ended. If deadlocks have led to a limit on how many such
   * transactions run at once, relaxes that limit after {@code CLEAN_COMMITS} transactions without a
   * deadlock abort.
   */
  public synchronized void ended(Profile profile) {
    profile.open--;

    Group group = profile.group;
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
    Group group = loser.group != null ? loser.group : new Group(newGate());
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
}
