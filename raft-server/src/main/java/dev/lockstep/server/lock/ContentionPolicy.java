package dev.lockstep.server.lock;

import dev.lockstep.sql.rows.KeyRange;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Learns from finished transactions which locks future transactions should take. Transactions that
 * begin with the same SQL, ignoring literals, share a {@link Profile}.
 *
 * <ul>
 *   <li><b>Update locks.</b> A query takes an update lock if recent transactions changed the rows
 *       that it read. Two read-modify-write transactions then run in turn instead of conflicting.
 *   <li><b>No locks.</b> Queries take no locks if no recent transaction of the profile has written.
 *   <li><b>Admission control.</b> If a deadlock aborts a transaction, fewer transactions of the
 *       profiles involved may be open at once. The limit rises again while there are no such
 *       aborts. A {@link DeadlockForecast} can also set a limit before the first deadlock.
 * </ul>
 *
 * Thread-safe.
 */
public final class ContentionPolicy {
  /**
   * The number of transactions for which an observed write influences locking. After a transaction
   * writes, this many similar transactions take read locks. After a transaction changes rows that
   * it has queried, that query takes update locks in this many transactions.
   */
  static final int MEMORY = 256;

  /**
   * A query seen for the first time takes update locks, in case its transaction goes on to change
   * the rows. The query stops doing so after this many transactions have left the rows unchanged.
   */
  static final int PROBATION = 16;

  /**
   * The number of transactions that must finish without a deadlock abort before their concurrency
   * limit is doubled.
   */
  static final int CLEAN_COMMITS = 1_000;

  private static final int PROFILES_MAX = 1_024;
  private static final int SITES_MAX = 512;

  /**
   * A read site: the combination of a query and one table that it reads.
   *
   * @param shape the query's hash from {@link #shapeOf}
   * @param table the table, or null if the query counts as reading the whole database
   */
  public record Site(int shape, String table) {}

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
    private final DeadlockForecast forecast = new DeadlockForecast();
    private final Gate gate;
    private int open;
    private Group group;

    private Profile(Gate gate) {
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
     * Whether a recent transaction changed rows after reading them with this query from this table.
     * False for a previously unseen query.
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
     * Whether these transactions must replay all their earlier statements, rather than only those
     * that a new statement depends on. Set once the dependency analysis has proved wrong for one of
     * them.
     */
    public boolean needsFullReplay() {
      return needsFullReplay;
    }

    public void requireFullReplay() {
      needsFullReplay = true;
    }
  }

  /**
   * Limits concurrency by assigning transactions round-robin to a number of slots. Each slot is an
   * exclusive lock.
   */
  private static final class Gate {
    private final long id;
    private long admitted;

    Gate(long id) {
      this.id = id;
    }

    Lock next(int slots) {
      return new Lock(LockMode.ADMISSION, KeyRange.wholeTable(id + "/" + admitted++ % slots));
    }
  }

  /**
   * Profiles that share a concurrency limit, because their transactions were aborted in deadlocks
   * with each other.
   */
  private static final class Group {
    final Set<Profile> members = new HashSet<>();
    final Gate gate;
    int limit = Integer.MAX_VALUE;
    int cleanCommits;

    Group(Gate gate) {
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

  /** Returns a hash of the SQL that ignores numeric and string literals. */
  public static int shapeOf(String sql) {
    int hash = 0;
    boolean inString = false;
    boolean inName = false;
    for (int i = 0; i < sql.length(); i++) {
      char c = sql.charAt(i);
      boolean digit = c >= '0' && c <= '9';
      inString ^= c == '\'';
      inName = !inString && (Character.isLetter(c) || c == '_' || (inName && digit));
      if (inName || !(inString || digit || c == '\'')) {
        hash = 31 * hash + c;
      }
    }
    return hash;
  }

  /**
   * Registers a new transaction, and returns the locking statistics shared by all transactions that
   * begin with this SQL. The caller must call {@link #ended} when the transaction ends.
   */
  public synchronized Profile began(String sql) {
    int shape = shapeOf(sql);
    Profile profile = profiles.get(shape);
    if (profile == null) {
      profile = new Profile(new Gate(++gates));
      profiles.put(shape, profile);
    } else {
      profile.recurring = true;
    }
    profile.open++;
    return profile;
  }

  /**
   * Returns the admission lock that a new transaction must take before its first statement, or null
   * if the profile's concurrency is unlimited.
   */
  public synchronized Lock admission(Profile profile) {
    int forecast = profile.forecast.limit();
    Group group = profile.group;
    if (group != null) {
      return group.gate.next(Math.min(group.limit, forecast));
    }
    return forecast == DeadlockForecast.NO_LIMIT ? null : profile.gate.next(forecast);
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
   * Updates the profile's deadlock forecast with the rows that a finished transaction read and then
   * changed.
   */
  public synchronized void learnRewritten(Profile profile, List<KeyRange> rows) {
    profile.forecast.learn(rows);
  }

  /**
   * Records the end of a transaction, and relaxes its group's concurrency limit after enough
   * transactions without a deadlock abort.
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
   * Records that a deadlock aborted a transaction. From now on, transactions like the loser and
   * like the winner share one limit on how many may run at once. Each call halves that limit.
   */
  public synchronized void lostDeadlock(Profile loser, Profile winner) {
    Group group = loser.group != null ? loser.group : new Group(new Gate(++gates));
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
