package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.core.ImportReport;
import dev.lockstep.cli.importer.core.TargetSettings;
import dev.lockstep.cli.importer.dialect.DumpDialect;

/** What all parts of the translation of one dump share. */
record DumpContext(
    DumpDialect dialect,
    TargetSettings target,
    DumpSchema schema,
    LargeObjects largeObjects,
    ImportReport report) {

  boolean isMySql() {
    return dialect == DumpDialect.mysql;
  }

  /** Reports a statement without a translation, which may have written rows. */
  void loseStatement(Object statement) {
    report.lost("the effect of " + ImportReport.shortened(statement.toString()));
  }
}
