package dev.lockstep.server.transaction.script;

import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.sql.runtime.function.TakenNumbers;
import java.util.List;

/**
 * What a write has done in its first run, in the form that replays and the commit store.
 *
 * @param steps the rows, as statements for {@code RowStorer}
 * @param newRows those of them whose rowids SQLite chooses
 * @param lastInsert the row that {@code last_insert_rowid()} names afterwards; null if that stays
 * @param changes the value of {@code changes()} afterwards
 * @param moreChanges the growth of {@code total_changes()}
 * @param taken the numbers that it has taken, for {@code currval()}
 */
public record ListedStep(
    List<Step> steps,
    List<RowKey> newRows,
    RowKey lastInsert,
    long changes,
    long moreChanges,
    TakenNumbers taken) {

  /** Returns a session's values after this step. */
  public SessionValues after(SessionValues before) {
    return new SessionValues(
        lastInsert == null ? before.lastInsertRowid() : lastInsert.id(),
        changes,
        before.totalChanges() + moreChanges,
        before.taken().withGain(TakenNumbers.NONE, taken));
  }
}
