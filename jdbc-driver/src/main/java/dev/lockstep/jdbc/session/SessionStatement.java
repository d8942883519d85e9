package dev.lockstep.jdbc.session;

import dev.lockstep.protocol.Column;
import java.util.List;

/**
 * A statement that changes the state of a session. The driver executes it, because that state must
 * survive a failover. {@link SessionParser} reads these statements.
 */
sealed interface SessionStatement {

  /**
   * SET or RESET of one setting.
   *
   * @param name in lower case
   * @param value without quotes; null to reset the setting
   * @param isEscaped whether the value is a string such as {@code E'\n'}, as it was written
   */
  record Assignment(String name, String value, boolean isEscaped, boolean isLocal)
      implements SessionStatement {}

  /** RESET ALL, or DISCARD ALL, which also releases the advisory locks. */
  record ResetAll(boolean discards) implements SessionStatement {}

  /** A SELECT of nothing but such calls, in the order in which they run. */
  record Calls(List<Call> calls) implements SessionStatement {}

  /**
   * A query that calls advisory functions for each of its rows; see {@link RowCallsParser}.
   *
   * @param pieces the whole text, cut into pieces
   * @param query the indexes of the pieces that form the node's query, which gives the arguments
   * @param calls in the order of their columns
   * @param filters whether the only call is a condition, and not a column
   * @param limit the index of the piece with the LIMIT that the driver applies, or -1
   */
  record RowCalls(
      List<Fragment> pieces, List<Integer> query, List<Call> calls, boolean filters, int limit)
      implements SessionStatement {}

  /**
   * A piece of a text, and what stands for it with the same parameters.
   *
   * @param sent in the query that a node executes
   * @param described in the text that a node describes
   */
  record Fragment(String written, String sent, String described) {}

  /**
   * One call, and the column that it gives.
   *
   * @param arguments the SQL of each argument
   */
  record Call(Function function, List<String> arguments, Shown shown, String label) {

    Column column() {
      String type =
          switch (shown) {
            case RESULT -> function.returnsBoolean() ? "BOOLEAN" : "TEXT";
            case TEXT -> "TEXT";
            case ONE -> label.equals("count") ? "BIGINT" : "INTEGER";
          };
      return new Column(label, "", type);
    }

    /** Returns the column's value for a result, which is a boolean, a text or null. */
    Object cell(Object result) {
      return switch (shown) {
        case RESULT -> result instanceof Boolean truth ? (Object) (truth ? 1L : 0L) : result;
        case TEXT -> result == null ? null : result.toString();
        case ONE -> 1L;
      };
    }
  }

  /** What the column of a call has. */
  enum Shown {
    RESULT,
    /** The result, cast to a text. */
    TEXT,
    /** The number 1, as in {@code SELECT count(*) FROM pg_advisory_lock(7)}. */
    ONE
  }

  /** The functions that change a session, by their names in SQL. */
  enum Function {
    SET_CONFIG(3, 3),
    PG_ADVISORY_LOCK(1, 2),
    PG_TRY_ADVISORY_LOCK(1, 2),
    PG_ADVISORY_XACT_LOCK(1, 2),
    PG_TRY_ADVISORY_XACT_LOCK(1, 2),
    PG_ADVISORY_UNLOCK(1, 2),
    PG_ADVISORY_LOCK_SHARED(1, 2),
    PG_TRY_ADVISORY_LOCK_SHARED(1, 2),
    PG_ADVISORY_XACT_LOCK_SHARED(1, 2),
    PG_TRY_ADVISORY_XACT_LOCK_SHARED(1, 2),
    PG_ADVISORY_UNLOCK_SHARED(1, 2),
    PG_ADVISORY_UNLOCK_ALL(0, 0);

    private final int argumentsMin;
    private final int argumentsMax;

    Function(int argumentsMin, int argumentsMax) {
      this.argumentsMin = argumentsMin;
      this.argumentsMax = argumentsMax;
    }

    boolean takes(int arguments) {
      return arguments >= argumentsMin && arguments <= argumentsMax;
    }

    boolean returnsBoolean() {
      return name().contains("_TRY_") || unlocksOne();
    }

    boolean unlocksOne() {
      return this == PG_ADVISORY_UNLOCK || this == PG_ADVISORY_UNLOCK_SHARED;
    }

    boolean endsWithTransaction() {
      return name().contains("_XACT_");
    }

    boolean isShared() {
      return name().endsWith("_SHARED");
    }
  }
}
