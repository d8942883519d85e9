package dev.lockstep.testkit.soak;

import java.sql.Connection;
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
final class TokenChecker implements Recovery.Witness {
  static final String SUCCESS = "00000";
  static final String UNKNOWN = "08007";
  static final List<Integer> PARTS = List.of(1, 2);

  /** The form whose writes have no connection, and so belong to no history until they arrive. */
  static final String WEB_PORT = "web port";

  /** Reads the parts that are stored for each token, in ascending order. */
  interface Rows {
    Map<String, List<Integer>> read() throws SQLException;
  }

  private enum Promise {
    EXACTLY_ONCE,
    AT_MOST_ONCE,
    NEVER;

    /**
     * Returns the promise that docs/reference/ERRORS.md makes, or null if no fault explains the
     * state.
     */
    static Promise of(String state) {
      return switch (state) {
        case SUCCESS, "54L01" -> EXACTLY_ONCE;
        case UNKNOWN -> AT_MOST_ONCE;
        case "08001", "08003", "08006" -> NEVER;
        case "25L01", "25P03", "25P04", "40001", "40P01" -> NEVER;
        case "53000", "53100", "55P03", "57014", "57P01", "57P03" -> NEVER;
        default -> null;
      };
    }

    boolean allows(List<Integer> parts) {
      return parts.isEmpty() ? this != EXACTLY_ONCE : parts.equals(PARTS) && this != NEVER;
    }
  }

  private record Write(String form, ClientFault fault, String state, Promise promise) {
    Write told(String newState, Promise newPromise) {
      return new Write(form, fault, newState.intern(), newPromise);
    }
  }

  private final String prefix;
  private final SoakReport report;
  private final List<Write> writes = new ArrayList<>();

  /** The writes as they stood when a recovery began. */
  private List<Write> beforeRecovery = List.of();

  /** The number of the first write that cannot have reached the recovered node's old log. */
  private int firstLost;

  /** The number of the first write that cannot have reached the old history. */
  private int firstNew;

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
    writes.add(new Write(form, fault, UNKNOWN, Promise.AT_MOST_ONCE));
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
      writes.set(number, write.told(state, Promise.of(state)));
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
    Promise promise = write.promise();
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

  @Override
  public synchronized void markSafeWrites() {
    beforeRecovery = writes();
  }

  @Override
  public synchronized void markLostWrites() {
    firstLost = writes.size();
  }

  @Override
  public synchronized void markNewHistory() {
    firstNew = writes.size();
  }

  @Override
  public void examine(Connection oldCopy) throws SQLException {
    examine(WriteForm.storedParts(oldCopy));
  }

  /** Holds the old history to all its promises, and notes what the new one may have instead. */
  synchronized void examine(Map<String, List<Integer>> oldRows) {
    Map<String, List<Integer>> stored = new HashMap<>(oldRows);
    for (int number = 0; number < firstNew; number++) {
      Write write = writes.get(number);
      List<Integer> parts = stored.remove(prefix + number);
      boolean safe =
          number < beforeRecovery.size() && !beforeRecovery.get(number).state().equals(UNKNOWN);
      if (!safe
          && parts == null
          && write.form().equals(WEB_PORT)
          && write.promise() != Promise.NEVER) {
        // The request may have waited for the new history, which must then keep the promise.
        continue;
      }
      check(
          write.told(write.state() + " in the old copy", write.promise()),
          prefix + number,
          parts == null ? List.of() : parts);
      if (number >= firstLost) {
        // The new history can have this write only if it was sent again.
        writes.set(number, write.told(write.state() + " in a replaced history", Promise.NEVER));
        if (write.promise() == Promise.EXACTLY_ONCE) {
          report.count("Checked", "acknowledged writes that only an old copy has");
        }
      } else if (!safe) {
        // The recovered node may lack the write, or the later entries that have undone it.
        writes.set(number, write.told(write.state(), Promise.AT_MOST_ONCE));
      }
    }
    if (!stored.isEmpty()) {
      report.violation("the old copy", "has served after the recovery, and stored " + stored);
    }
    beforeRecovery = List.of();
  }

  private synchronized List<Write> writes() {
    return List.copyOf(writes);
  }
}
