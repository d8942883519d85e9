package dev.lockstep.cli.importer;

/**
 * A column into which another database's dump puts values.
 *
 * @param isGenerated whether SQLite computes it, so that it takes none
 */
record ForeignColumn(String name, ColumnKind kind, boolean isGenerated) {}
