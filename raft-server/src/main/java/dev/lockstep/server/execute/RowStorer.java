package dev.lockstep.server.execute;

import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.RowListing;
import dev.lockstep.server.command.SessionContext;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.trigger.DeferredEvents;
import dev.lockstep.sql.runtime.trigger.RowEvents;
import java.sql.SQLException;
import java.util.List;

/**
 * Stores listed rows: for a commit on every replica, and for a replay on the leader. Keys, checks,
 * feeds and indexes see each row, but the user's AFTER triggers do not run again.
 *
 * <p>Each execution of a listed statement concerns one row, whose rowid is its first parameter. If
 * the statement has a range of numbers, that parameter is NULL, and the range numbers the {@link
 * NewRows}. A cascade may do the work of later statements, which then find nothing to do. So a step
 * has stored just its rows if it has changed as many as its digest says.
 */
public final class RowStorer {
  private static final RowEvents.Listener DEAF =
      new RowEvents.Listener() {
        @Override
        public void deleting(String table) {}

        @Override
        public void cascading(String table, String operation) {}

        @Override
        public boolean changed(String table, String operation, List<Object> values) {
          return true;
        }
      };

  private final StateConnection connection;
  private final ScriptRunner runner;

  public RowStorer(StateConnection connection, ScriptRunner runner) {
    this.connection = connection;
    this.runner = runner;
  }

  /** Returns the digest of a step that changes so many rows. */
  public static Digest digestOf(long changes) {
    return new Digest(0, changes);
  }

  /** Whether the rows are still as the transaction has found them. */
  public boolean areUnchanged(List<RowListing.OldRows> oldRows) throws SQLException {
    try {
      return haveTheirDigests(oldRows);
    } catch (SQLException e) {
      if (SqlErrors.classify(e).isStatementError()) {
        return false;
      }
      throw e;
    }
  }

  private boolean haveTheirDigests(List<RowListing.OldRows> oldRows) throws SQLException {
    for (RowListing.OldRows rows : oldRows) {
      long digest = 0;
      for (long rowid : rows.rowids()) {
        Object[] row = RowImages.read(connection.writer(), rows.query(), rowid);
        if (row == null) {
          return false;
        }
        digest += RowImages.hashOf(row);
      }
      if (digest != rows.digest()) {
        return false;
      }
    }
    return true;
  }

  /** Stores a commit's rows, as {@link #store} does, and gives its session their values. */
  public boolean commit(TransactionCommand command, ScriptContext script, boolean withSavepoints)
      throws SQLException, Interrupted {
    if (!store(command.steps(), script, withSavepoints)
        || (script.mayHaveDeferred && !connection.rowEvents().deferred().isEmpty())) {
      return false;
    }
    script.setValues(valuesAfter(command.listing(), script.newRows()));
    return true;
  }

  /** Returns the values that a commit leaves to its session. */
  public static SessionValues valuesAfter(RowListing listing, NewRows newRows) {
    Long newRowid = listing.isNewRow() ? newRows.rowidOf(listing.lastInsertRowid()) : null;
    return new SessionValues(
        newRowid == null ? listing.lastInsertRowid() : newRowid,
        listing.changes(),
        listing.totalChanges());
  }

  /**
   * Returns false if a statement fails, or the steps change other rows than they list. The caller
   * must then undo all of them.
   */
  public boolean store(List<Step> steps, ScriptContext script, boolean withSavepoints)
      throws Interrupted {
    connection.rowEvents().reportTo(DEAF);
    try {
      for (Step step : steps) {
        if (!store(step, script, withSavepoints)) {
          return false;
        }
      }
      return true;
    } catch (TransactionAbortedException failure) {
      return false;
    } finally {
      connection.rowEvents().reportTo(null);
    }
  }

  private boolean store(Step step, ScriptContext script, boolean withSavepoints)
      throws TransactionAbortedException, Interrupted {
    long before = script.values().totalChanges();
    // Only the first statement carries the zone and the settings.
    SessionContext session = step.statements().getFirst().session();
    for (StatementCommand listed : step.statements()) {
      StatementCall call = listed.call();
      NumberRange newRows = listed.numbers().isEmpty() ? null : listed.numbers().getFirst();
      boolean inserts = StatementRunner.mayInsert(call.sql());
      if (newRows != null && !inserts) {
        call = withRowids(call, newRows, script.newRows());
      }
      script.mayHaveDeferred |= DeferredEvents.addsRow(call.sql());
      StatementCommand write =
          new StatementCommand(call, listed.kind(), listed.rows(), 0, session)
              .withPlain(listed.plain());
      if (!(runner.replay(List.of(write), script, withSavepoints)
          instanceof CommandResult.Executed)) {
        return false;
      }
      if (newRows != null && inserts) {
        long firstRowid = script.values().lastInsertRowid() - newRows.count() + 1;
        script.newRows().add(newRows.first(), firstRowid, newRows.count());
      }
    }
    return step.seen().equals(digestOf(script.values().totalChanges() - before));
  }

  private static StatementCall withRowids(StatementCall call, NumberRange numbers, NewRows rows) {
    return call.mapRows((listed, index) -> {
      Object[] values = listed.clone();
      values[0] = rows.rowidOf(numbers.number(index));
      return values;
    });
  }
}
