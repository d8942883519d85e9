package dev.lockstep.testkit.soak;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the promise of each write's SQLSTATE against the rows of one database. Each write has a
 * token of its own, and stores it in two rows, {@link #PARTS}. So the rows show whether the write
 * is missing, repeated or incomplete. Thread-safe.
 */
final class TokenChecker {
  static final String SUCCESS = "00000";
  static final String UNKNOWN = "08007";
  static final List<Integer> PARTS = List.of(1, 2);

  /** Reads the parts that are stored for each token, in ascending order. */
  interface Rows {
    Map<String, List<Integer>> read() throws SQLException;
  }

  private enum Promise {
    EXACTLY_ONCE,
    AT_MOST_ONCE,
    NEVER;

    /** Returns the promise that docs/ERRORS.md makes, or null if no fault explains the state. */
    static Promise of(String state) {
      return switch (state) {
        case SUCCESS, "54L01" -> EXACTLY_ONCE;
        case UNKNOWN -> AT_MOST_ONCE;
        case "08001", "08003", "08006" -> NEVER;
        case "25L01", "25P03", "25P04", "40001", "40P01" -> NEVER;
        case "53000", "55P03", "57014", "57P01" -> NEVER;
        default -> null;
      };
    }

    boolean allows(List<Integer> parts) {
      return parts.isEmpty() ? this != EXACTLY_ONCE : parts.equals(PARTS) && this != NEVER;
    }
  }

  private record Write(String form, ClientFault fault, String state) {}

  private final String prefix;
  private final SoakReport report;
  private final List<Write> writes = new ArrayList<>();

  TokenChecker(String database, SoakReport report) {
    this.prefix = database + "-token-";
    this.report = report;
  }

  /**
   * Notes a write before it is sent, and returns its token. Until its end, its outcome is unknown.
   *
   * @param fault the fault that is aimed at the write, or null
   */
  synchronized String begin(String form, ClientFault fault) {
    writes.add(new Write(form, fault, UNKNOWN));
    return prefix + (writes.size() - 1);
  }

  /** Notes what the client was told. */
  synchronized void end(String token, String state, String message) {
    int number = Integer.parseInt(token.substring(prefix.length()));
    Write write = writes.get(number);
    report.count("Outcomes of writes with tokens", state.equals(SUCCESS) ? "success" : state);
    if (Promise.of(state) == null) {
      report.violation(write.form() + " with " + state, "no fault explains " + message);
    } else {
      writes.set(number, new Write(write.form(), write.fault(), state.intern()));
    }
  }

  /** May run beside writers, since it takes the outcomes before it reads the rows. */
  void check(Rows rows) throws SQLException {
    List<Write> earlier = writes();
    Map<String, List<Integer>> stored = new HashMap<>(rows.read());
    int begun = writes().size();
    for (int number = 0; number < begun; number++) {
      List<Integer> parts = stored.remove(prefix + number);
      if (number < earlier.size()) {
        check(earlier.get(number), prefix + number, parts == null ? List.of() : parts);
      }
    }
    if (!stored.isEmpty()) {
      report.violation("the tokens", "no write has stored " + stored);
    }
  }

  private void check(Write write, String token, List<Integer> parts) {
    Promise promise = Promise.of(write.state());
    if (!promise.allows(parts)) {
      report.violation(
          write.form() + " with " + write.state(),
          "promised \"%s\", but %s has the parts %s (%s)"
              .formatted(
                  SoakReport.words(promise),
                  token,
                  parts,
                  write.fault() == null ? "no fault of its own" : write.fault()));
    }
  }

  private synchronized List<Write> writes() {
    return List.copyOf(writes);
  }
}
