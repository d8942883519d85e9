package dev.lockstep.sql.facts.bytecode;

import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Estimates the {@link StatementCost} of compiled statements, taking the schema's sequences into
 * account.
 */
public final class StatementCosts {
  private final Connection connection;

  /**
   * The tables that are known to be small: those that implement sequences, and {@code
   * sqlite_sequence}. Each is identified by its b-tree root page, as in SQLite's bytecode.
   */
  private final Set<Integer> smallRoots = new HashSet<>();

  public StatementCosts(Connection connection) throws SQLException {
    this.connection = connection;
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT rootpage FROM sqlite_schema WHERE name = 'sqlite_sequence' OR "
                    + SequenceUpdate.IS_SEQUENCE)) {
      while (rows.next()) {
        smallRoots.add(rows.getInt(1));
      }
    }
  }

  /**
   * Returns the estimated cost of a compiled statement. {@code nextval()} runs an UPDATE that the
   * bytecode does not show, on a sequence whose name may be known only at run time. A statement
   * that calls {@code nextval()} is therefore charged for the triggers of all sequences.
   */
  public StatementCost of(Program program) throws SQLException {
    StatementCost cost = program.cost(smallRoots);
    if (program.calls(NextValueFunction.NAME)) {
      for (String table : tablesWithTriggers()) {
        cost = cost.plus(ofNextNumber(table));
      }
    }
    return cost;
  }

  private List<String> tablesWithTriggers() throws SQLException {
    List<String> tables = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT DISTINCT tbl_name FROM sqlite_schema WHERE type = 'trigger'")) {
      while (rows.next()) {
        tables.add(rows.getString(1));
      }
    }
    return tables;
  }

  private StatementCost ofNextNumber(String table) throws SQLException {
    try {
      return Program.explain(connection, SequenceUpdate.ofOne(table)).cost(smallRoots);
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      // The table lacks the columns of a sequence, so nextval() would fail at once.
      return StatementCost.NONE;
    }
  }
}
