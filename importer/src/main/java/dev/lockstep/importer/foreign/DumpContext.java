package dev.lockstep.importer.foreign;

import dev.lockstep.importer.api.DumpDialect;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.shared.TargetSettings;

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

  void addTable(DumpTable table) throws ImportException {
    if (table.columns().isEmpty()) {
      report.leftOut("table " + table.name + ", which has no columns");
    } else {
      schema.add(table);
    }
  }
}
