package dev.lockstep.importer.foreign;

import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.dialect.DumpName;

/**
 * A table or sequence of a dump. Sequences are imported as tables, so the two share one namespace.
 */
abstract sealed class DumpRelation permits DumpTable, DumpSequence {
  final DumpName name;

  /** The name in the target database, which has no schemas. */
  String targetName;

  /**
   * Whether this table or sequence already exists in the target database, as opposed to being
   * created by the dump.
   */
  boolean isExisting;

  /**
   * Whether this table or sequence is dropped later in the dump. For example, a dump may create a
   * placeholder table and later replace it with a view.
   */
  boolean isDropped;

  DumpRelation(DumpName name) {
    this.name = name;
    this.targetName = name.name();
  }

  final String quotedName() {
    return ImportSql.quoted(targetName);
  }
}
