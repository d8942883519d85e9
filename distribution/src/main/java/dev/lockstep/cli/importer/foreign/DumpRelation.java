package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.core.ImportSql;
import dev.lockstep.cli.importer.dialect.DumpName;

/** A table or a sequence. Both become tables, so they share one namespace. */
abstract sealed class DumpRelation permits DumpTable, DumpSequence {
  final DumpName name;

  /** The name in the target database, which has no schemas. */
  String targetName;

  /** Whether the target database has the relation already, and the dump does not create it. */
  boolean isExisting;

  /** Whether the dump drops the relation again, as it does with the placeholder of a view. */
  boolean isDropped;

  DumpRelation(DumpName name) {
    this.name = name;
    this.targetName = name.name();
  }

  final String quotedName() {
    return ImportSql.quoted(targetName);
  }
}
