package dev.lockstep.testkit.simulation;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.sql.runtime.connection.QueryMemory;
import java.util.ArrayList;
import java.util.List;

/** Queries that are no part of a history, and lead a transaction on its less usual paths. */
enum SideRequest {
  /** Has a large value, for which it asks the {@link #COUNTED_ROOM}. */
  LARGE_READ("SELECT typeof(zeroblob(" + (QueryMemory.MEDIUM_BYTES + 1) + "))", null),
  /** The bound value chooses a partial index, and so the first row. */
  FIRST_OPEN_JOB("SELECT id FROM job WHERE state = ? LIMIT 1", "open"),
  FIRST_DONE_JOB("SELECT id FROM job WHERE state = ? LIMIT 1", "done"),
  PRAGMA("PRAGMA foreign_keys", null),
  SCHEMA("SELECT * FROM sqlite_master", null);

  /** Counts a transaction's memory without limiting it. */
  static final QueryMemory COUNTED_ROOM =
      new QueryMemory() {
        @Override
        public int valueBytesMax() {
          return VALUE_BYTES_MAX;
        }

        @Override
        public boolean widen() {
          return false;
        }

        @Override
        public boolean holdSort(long bytes) {
          return true;
        }
      };

  private final String sql;

  /** Of its one parameter; null if it has none. */
  private final String value;

  SideRequest(String sql, String value) {
    this.sql = sql;
    this.value = value;
  }

  /** What a transaction asks first; often nothing. */
  static List<SideRequest> beforeTheLists(Chance chance) {
    List<SideRequest> requests = new ArrayList<>();
    if (chance.with(0.1)) {
      requests.add(LARGE_READ);
      requests.add(chance.pick(List.of(values())));
    }
    if (chance.with(0.3)) {
      requests.add(chance.with(0.7) ? FIRST_OPEN_JOB : chance.pick(List.of(values())));
    }
    return requests;
  }

  /** Statements for an autocommit write that change what the queries of jobs show. */
  static List<StatementCommand> writes(Chance chance) {
    if (chance.with(0.05)) {
      return List.of(new StatementCommand(new StatementCall("ANALYZE"), Kind.DEFINITION));
    }
    Object[] values = {chance.between(0, 9), chance.between(1, 2)};
    StatementCall rank =
        new StatementCall("UPDATE job SET rank = ? WHERE id = ?", List.<Object[]>of(values));
    return chance.with(0.7) ? List.of(new StatementCommand(rank, Kind.CHANGE)) : List.of();
  }

  /**
   * Whether it becomes a part of the script. The answers to the others may differ between nodes.
   */
  boolean isStep() {
    return this != PRAGMA && this != SCHEMA;
  }

  StatementCommand query() {
    Object[] values = value == null ? new Object[0] : new Object[] {value};
    return new StatementCommand(
        new StatementCall(sql, List.<Object[]>of(values)), Kind.QUERY, Rows.RESULT, 0);
  }
}
