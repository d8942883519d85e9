package dev.lockstep.server.transaction;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.sql.connection.ScriptConnection;
import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.rows.KeyRange;
import dev.lockstep.sql.rows.StatementRanges;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The key ranges of the statements of one step, or of one log entry.
 *
 * @param ranges one for each statement
 */
record StepRanges(List<StatementCommand> statements, List<StatementRanges> ranges) {
  /** Finds the ranges of a text under the committed schema. */
  interface Source {
    StatementRanges of(String sql) throws SQLException;
  }

  static StepRanges of(List<StatementCommand> statements, Source source) throws SQLException {
    List<StatementRanges> ranges = new ArrayList<>(statements.size());
    for (StatementCommand statement : statements) {
      boolean hasRanges = statement.kind() == Kind.CHANGE || isPlainQuery(statement);
      ranges.add(hasRanges ? source.of(statement.call().sql()) : StatementRanges.OPAQUE);
    }
    return new StepRanges(statements, ranges);
  }

  /** Whether a reader gives the writer's result. Not for PRAGMAs: some describe the connection. */
  static boolean arePlainQueries(List<StatementCommand> statements) {
    for (StatementCommand statement : statements) {
      if (!isPlainQuery(statement)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isPlainQuery(StatementCommand statement) {
    String sql = statement.call().sql();
    return statement.kind() == Kind.QUERY
        && (sql.regionMatches(true, 0, "SELECT", 0, 6)
            || sql.regionMatches(true, 0, "WITH", 0, 4)
            || sql.regionMatches(true, 0, "VALUES", 0, 6));
  }

  static boolean writes(StatementCommand statement) {
    return statement.kind() != Kind.QUERY && statement.kind() != Kind.SAVEPOINT;
  }

  boolean writes() {
    return statements.stream().anyMatch(StepRanges::writes);
  }

  /** Whether later steps may depend on it in ways that no range describes. */
  boolean hasHiddenEffects() {
    for (int i = 0; i < ranges.size(); i++) {
      if (ranges.get(i).isOpaque() && statements.get(i).kind() != Kind.QUERY) {
        return true;
      }
    }
    return false;
  }

  boolean returnsRows() {
    return statements.stream().anyMatch(each -> each.rows() != StatementCommand.Rows.NONE);
  }

  /** Whether the step is a single write whose changed rows SQLite's update hook can report. */
  boolean canCapture() {
    return ranges.size() == 1
        && statements.get(0).kind() == Kind.CHANGE
        && !ranges.get(0).isOpaque();
  }

  /** The parameters of its only statement. */
  List<Object[]> parameterRows() {
    return statements.get(0).call().parameterRows();
  }

  /** Returns the read ranges that follow from the parameters alone. */
  List<KeyRange> reads() {
    if (ranges.size() == 1) {
      return ranges.get(0).reads(parameterRows());
    }
    List<KeyRange> reads = new ArrayList<>();
    for (int i = 0; i < ranges.size(); i++) {
      reads.addAll(ranges.get(i).reads(statements.get(i).call().parameterRows()));
    }
    return reads;
  }

  /** Whether {@link #reads(ScriptConnection)} may tell more than {@link #reads()}. */
  boolean needsLookups() {
    return ranges.size() == 1 && ranges.get(0).needsLookups();
  }

  /** Returns the read ranges in the connection's state, with join keys looked up. */
  List<KeyRange> reads(ScriptConnection connection) throws SQLException {
    try {
      return needsLookups() ? ranges.get(0).reads(parameterRows(), connection) : reads();
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      // The connection has another schema than the analysis had.
      return reads();
    }
  }

  /** Returns the ranges that the step may change in any state. */
  List<KeyRange> coarseChanges() {
    List<KeyRange> changes = new ArrayList<>();
    for (int i = 0; i < ranges.size(); i++) {
      if (writes(statements.get(i))) {
        changes.addAll(ranges.get(i).coarseChanges(statements.get(i).call().parameterRows()));
      }
    }
    return changes;
  }

  /** Whether a rowid that SQLite chooses for it may reach the client, or a trigger's table. */
  boolean exposesRowids() {
    return returnsRows() || coarseChanges().stream().map(KeyRange::table).distinct().count() > 1;
  }

  /** The tables in which SQLite may choose a rowid for it. */
  Set<String> appendedTables() {
    Set<String> tables = new HashSet<>(0);
    for (int i = 0; i < ranges.size(); i++) {
      if (!ranges.get(i).appendedTables().isEmpty()) {
        tables.addAll(ranges.get(i).appendedTables(statements.get(i).call().parameterRows()));
      }
    }
    return tables;
  }
}
