package dev.lockstep.server.transaction.script;

/**
 * Names a row for the whole of a transaction.
 *
 * @param id the rowid, or the number of a new row
 * @param isNew whether SQLite chooses the rowid anew whenever the row's insert runs
 */
public record RowKey(String table, long id, boolean isNew) {}
