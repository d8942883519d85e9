package dev.lockstep.testkit.isolation;

import dev.lockstep.testkit.LocalCluster;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/** Runs schedules on a cluster, lets PostgreSQL judge them, and shrinks those with a fault. */
final class ComparedSchedules implements AutoCloseable {
  private static final int SHRINKS_MAX = 150;
  private static final int SHRINKS_WITH_KILL_MAX = 15;

  private final LocalCluster cluster;
  private final Callable<?> killLeader;
  private final Clients lockstep;
  private final Clients postgres;
  private final Map<String, Integer> counts = new TreeMap<>();

  ComparedSchedules(LocalCluster cluster, Callable<?> killLeader, String postgresUrl)
      throws SQLException {
    this.cluster = cluster;
    this.killLeader = killLeader;
    lockstep = new Clients(cluster.jdbcUrl() + Sql.OPTIONS);
    try {
      postgres = new Clients(postgresUrl + PostgresOracle.OPTIONS);
    } catch (SQLException e) {
      lockstep.close();
      throw e;
    }
  }

  /** Runs a text on both databases. */
  void prepare(String sql) throws SQLException {
    postgres.prepare(sql);
    lockstep.prepare(sql);
  }

  /** Returns the description of a fault, in a schedule that is as short as could be found. */
  Optional<String> faultOf(GrammarSubject subject, List<Step> schedule) throws Exception {
    List<Event> history = play(subject, schedule);
    count(history);
    PostgresOracle oracle = new PostgresOracle(postgres, subject);
    Optional<String> fault = oracle.faultOf(history);
    if (fault.isEmpty()) {
      return fault;
    }
    List<Step> shortest = schedule;
    int tries = schedule.contains(Step.KILL) ? SHRINKS_WITH_KILL_MAX : SHRINKS_MAX;
    for (int length : new int[] {8, 3, 1, 1}) {
      for (int end = shortest.size(); end > 0 && tries > 0; end -= length, tries--) {
        List<Step> shorter = new ArrayList<>(shortest);
        shorter.subList(Math.max(0, end - length), end).clear();
        Optional<String> remaining = oracle.faultOf(play(subject, shorter));
        if (remaining.isPresent()) {
          shortest = shorter;
          fault = remaining;
        }
      }
    }
    return fault;
  }

  /** Returns how many schedules have run, with how many steps, commits, waits and errors. */
  Map<String, Integer> counts() {
    return counts;
  }

  /** A busy machine can cause an election. The schedule then runs again. */
  private List<Event> play(GrammarSubject subject, List<Step> schedule) throws Exception {
    while (true) {
      lockstep.prepare(subject.reset());
      String term = term();
      List<Event> history =
          new TurnTaking(cluster, lockstep, killLeader, subject.storedRows()).play(schedule);
      if (schedule.contains(Step.KILL) || term().equals(term)) {
        return history;
      }
    }
  }

  private String term() {
    return cluster.status(cluster.awaitLeader(GeneratedSchedulesIT.PATIENCE)).values().get("term");
  }

  private void count(List<Event> history) {
    counts.merge("schedules", 1, Integer::sum);
    for (Event event : history) {
      counts.merge("steps", 1, Integer::sum);
      counts.merge("commits", event.isCommit() ? 1 : 0, Integer::sum);
      counts.merge("waits", Math.min(1, event.overlapped()), Integer::sum);
      if (event.answer().isError()) {
        counts.merge(event.answer().sqlState(), 1, Integer::sum);
      }
    }
  }

  @Override
  public void close() throws SQLException {
    try (lockstep) {
      postgres.close();
    }
  }
}
