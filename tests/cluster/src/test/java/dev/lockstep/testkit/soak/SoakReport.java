package dev.lockstep.testkit.soak;

import com.google.common.base.Ascii;
import com.google.common.base.Stopwatch;
import com.google.common.base.Throwables;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Collects counts and violations from all threads of a soak test. */
final class SoakReport {
  private static final int DESCRIPTION_CHARS_MAX = 3_000;

  /** The SQLSTATEs of lost connections, overload and time limits, which faults may cause. */
  private static final String TOLERATED_STATES = "0800[1367]|53...|57014|55P03|25P0[34]|25L01";

  private final Map<String, Map<String, Long>> sections = new TreeMap<>();
  private final List<String> levels = new ArrayList<>();
  private final Map<String, String> violations = new LinkedHashMap<>();
  private final Stopwatch time = Stopwatch.createStarted();
  private final Consumer<String> out;
  private volatile boolean recoveryExpected;

  /** Creates a report that also tells {@code out} of the progress and of the first violation. */
  SoakReport(Consumer<String> out) {
    this.out = out;
  }

  static String words(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  void count(String section, String what) {
    count(section, what, 1);
  }

  synchronized void count(String section, String what, long amount) {
    sections.computeIfAbsent(section, name -> new TreeMap<>()).merge(what, amount, Long::sum);
  }

  synchronized void level(String line) {
    levels.add(line);
  }

  void progress(String line) {
    Duration elapsed = time.elapsed();
    out.accept("%3d:%02d  %s".formatted(elapsed.toMinutes(), elapsed.toSecondsPart(), line));
  }

  /** Fails the run. Only the first violation of each check is kept. */
  synchronized void violation(String check, String description) {
    String shortened = Ascii.truncate(description, DESCRIPTION_CHARS_MAX, "...");
    if (violations.isEmpty()) {
      progress("VIOLATION in " + check + ": " + shortened);
    }
    violations.putIfAbsent(check, shortened);
  }

  /** Says whether a recovery may end connections now. */
  void expectRecovery(boolean expected) {
    recoveryExpected = expected;
  }

  /** Counts an exception, and fails the run unless a fault can explain it. */
  void exception(SQLException e) {
    String state = String.valueOf(e.getSQLState());
    if (state.equals("40001")) {
      return;
    }
    count("Errors other than conflicts", "SQLSTATE " + state);
    boolean byRecovery =
        recoveryExpected && state.equals("57P01") && e.getMessage().contains("was recovered");
    // A login that finds no majority in time reports a node's refusal, if one has answered.
    boolean byLogin = state.equals("57P03") && e.getCause() instanceof IOException;
    if (!state.matches(TOLERATED_STATES) && !byRecovery && !byLogin) {
      violation("SQLSTATE " + state, Throwables.getStackTraceAsString(e));
    }
  }

  synchronized boolean passed() {
    return violations.isEmpty();
  }

  synchronized String text() {
    List<String> lines = new ArrayList<>();
    sections.forEach((section, counts) -> {
      lines.add(section);
      counts.forEach((what, count) -> lines.add("%9s  %s".formatted(count, what)));
    });
    if (!levels.isEmpty()) {
      lines.add("Resources (medians of the first and the last third after the warm-up)");
      levels.forEach(level -> lines.add("  " + level));
    }
    violations.forEach(
        (check, description) -> lines.add("VIOLATION in " + check + ": " + description));
    lines.add(passed() ? "PASSED" : "FAILED");
    return String.join("\n", lines) + "\n";
  }
}
