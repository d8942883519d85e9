package dev.lockstep.cli.importer.script;

import dev.lockstep.cli.importer.core.ColumnKind;

/**
 * A column into which another database's dump puts values.
 *
 * @param isGenerated whether SQLite computes it, so that it takes none
 */
record ForeignColumn(String name, ColumnKind kind, boolean isGenerated) {}
