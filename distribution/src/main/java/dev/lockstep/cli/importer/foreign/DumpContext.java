package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.ImportReport;
import dev.lockstep.cli.importer.core.TargetSettings;
import dev.lockstep.cli.importer.dialect.DumpDialect;

/** The state shared by all classes that translate one dump. */
record DumpContext(
    DumpDialect dialect,
    TargetSettings target,
    DumpSchema schema,
    LargeObjects largeObjects,
    ImportReport report) {

  boolean isMySql() {
    return dialect == DumpDialect.mysql;
  }

  /**
   * Reports an untranslatable statement as data loss, because the statement might have written
   * rows.
   */
  void loseStatement(Object statement) {
    report.lost("the effect of " + ImportReport.shortened(statement.toString()));
  }

  void addTable(DumpTable table) throws ImportException {
    if (table.columns().isEmpty()) {
      report.leftOut("table " + table.name + ", which has no columns");
    } else {
      schema.add(table);
    }
  }
}
