package dev.lockstep.benchmarks.queries;

import java.io.PrintStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Runs statements on both databases, compares their results, and prints a table of the times. */
public final class Comparison {
  private final Connection ours;
  private final Connection theirs;
  private final Duration duration;
  private final PrintStream out;

  /** Creates a comparison that repeats each statement for {@code duration} on each database. */
  public Comparison(Connection ours, Connection theirs, Duration duration, PrintStream out) {
    this.ours = ours;
    this.theirs = theirs;
    this.duration = duration;
    this.out = out;
  }

  /** Repeats small statements on Lockstep, whose first thousands of requests are interpreted. */
  public void warmUp(Duration time) throws SQLException {
    List<String> statements =
        List.of(
            "SELECT * FROM loaded WHERE scale > ?",
            "SELECT * FROM loaded WHERE scale > ? FOR UPDATE SKIP LOCKED",
            "UPDATE loaded SET scale = scale WHERE scale > ?");
    for (String sql : statements) {
      Timing.of(new Query("", sql, List.of("i:0")), ours, time.dividedBy(statements.size()));
    }
  }

  /** Returns whether all statements gave equal results. Only those that did count for the mean. */
  public boolean run(List<Query> queries) {
    out.println("| statement | Lockstep ms | PostgreSQL ms | ratio |");
    out.println("|---|--:|--:|--:|");
    List<Double> ratios = new ArrayList<>();
    for (Query query : queries) {
      try {
        compare(query, ratios);
      } catch (SQLException e) {
        out.printf(
            "| %s | fails with %s: %s | | |%n", query.name(), e.getSQLState(), e.getMessage());
      }
    }
    out.printf(
        Locale.ROOT,
        "%n%d of %d results are equal. The geometric mean of their ratios is %.2f; %d are above"
            + " 10.%n",
        ratios.size(),
        queries.size(),
        Math.exp(ratios.stream().mapToDouble(Math::log).average().orElse(Double.NaN)),
        ratios.stream().filter(ratio -> ratio > 10).count());
    return ratios.size() == queries.size();
  }

  private void compare(Query query, List<Double> ratios) throws SQLException {
    Timing expected = Timing.of(query, theirs, duration);
    Timing actual = Timing.of(query, ours, duration);
    if (!actual.rows().equals(expected.rows())) {
      out.printf(
          "| %s | differs: %s | | |%n", query.name(), difference(actual.rows(), expected.rows()));
      return;
    }
    double ratio = actual.millis() / expected.millis();
    ratios.add(ratio);
    out.printf(
        Locale.ROOT,
        "| %s | %,.2f | %,.2f | %.1f |%n",
        query.name(),
        actual.millis(),
        expected.millis(),
        ratio);
  }

  private static String difference(List<String> actual, List<String> expected) {
    for (int i = 0; i < Math.min(actual.size(), expected.size()); i++) {
      if (!actual.get(i).equals(expected.get(i))) {
        return "(" + actual.get(i) + ") instead of (" + expected.get(i) + ")";
      }
    }
    return actual.size() + " rows instead of " + expected.size();
  }
}
