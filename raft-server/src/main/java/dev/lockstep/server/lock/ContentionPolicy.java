package dev.lockstep.server.lock;

import dev.lockstep.sql.rows.KeyRange;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Learns from finished transactions which locks the next ones should take. All its numbers stand at
 * the top. Transactions that begin with the same SQL, literals aside, share a {@link Profile}.
 *
 * <ul>
 *   <li><b>Update locks.</b> A query takes one if its transaction has recently gone on to change
 *       what that query read. So two read-modify-write transactions queue, and neither is lost.
 *   <li><b>No locks</b> are taken by transactions whose profile has not written for long.
 *   <li><b>Admission control.</b> If a deadlock ends in 40001, fewer transactions of the profiles
 *       involved may be open at once. Clean commits raise that limit again. A profile is also
 *       limited before any loss, by its {@link DeadlockForecast}.
 * </ul>
 *
 * Safe for use by several threads.
 */
public final class ContentionPolicy {
  /** For how many transactions a profile remembers a write, or a read followed by a change. */
  static final int MEMORY = 256;

  /** For how many transactions a new query takes update locks. */
  static final int PROBATION = 16;

  /** The number of commits without a lost deadlock after which a group's limit doubles. */
  static final int CLEAN_COMMITS = 1_000;

  private static final int PROFILES_MAX = 1_024;
  private static final int SITES_MAX = 512;

  /**
   * A table as one query of a profile reads it.
   *
   * @param shape the {@link #shapeOf} the query
   * @param table null if the query counts as reading the whole database
   */
  public record Site(int shape, String table) {}

  /** The learned behavior of the transactions that begin with the same SQL. */
  public static final class Profile {
    /** For each site, in how many more transactions it takes update locks. */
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

    /** Whether a recent transaction has changed what it read at the site; false for a new site. */
    public boolean hasRewritten(Site site) {
      return updateLocksLeft.getOrDefault(site, 0) > PROBATION;
    }

    public boolean takesUpdateLock(Site site) {
      return updateLocksLeft.getOrDefault(site, PROBATION) > 0;
    }

    /**
     * Whether the profile has been used repeatedly, which suggests a program rather than a person.
     */
    public boolean isRecurring() {
      return recurring;
    }

    /** Whether key ranges have once missed a dependency between the steps of such a transaction. */
    public boolean needsFullReplay() {
      return needsFullReplay;
    }

    public void requireFullReplay() {
      needsFullReplay = true;
    }
  }

  /** Admits transactions to a number of slots in turn, each of which is a lock. */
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

  /** Profiles whose transactions have lost deadlocks to each other. */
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

  /** A hash of a text without its numbers and string literals. */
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

  /** A transaction begins with this text. {@link #ended} must follow. */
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

  /** The lock that a new transaction needs before its first step; null if it needs none. */
  public synchronized Lock admission(Profile profile) {
    int forecast = profile.forecast.limit();
    Group group = profile.group;
    if (group != null) {
      return group.gate.next(Math.min(group.limit, forecast));
    }
    return forecast == DeadlockForecast.NO_LIMIT ? null : profile.gate.next(forecast);
  }

  /**
   * Learns from a transaction, whether it has committed or not: else a retry would never learn.
   *
   * @param sites for each site of its queries, whether it has tried to change what it read there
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

  /** A transaction that is over has read these single rows, and then changed them. */
  public synchronized void learnRewritten(Profile profile, List<KeyRange> rows) {
    profile.forecast.learn(rows);
  }

  /** A transaction is over. */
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

  /** A transaction gets 40001 because it has given way to another in a deadlock. */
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
