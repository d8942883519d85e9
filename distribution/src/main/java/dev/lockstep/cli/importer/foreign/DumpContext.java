package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.ImportReport;
import dev.lockstep.cli.importer.core.TargetSettings;
import dev.lockstep.cli.importer.dialect.DumpDialect;
import java.util.regex.Pattern;

/** The state shared by all classes that translate one dump. */
record DumpContext(
    DumpDialect dialect,
    TargetSettings target,
    DumpSchema schema,
    LargeObjects largeObjects,
    ImportReport report) {
  /** Matches a string, a quoted name, or a comparison that pg_dump qualifies, as for citext. */
  private static final Pattern OPERATOR =
      Pattern.compile("('[^']*+'|\"[^\"]*+\")|OPERATOR ?\\(\\w+\\.(=|<>|[<>]=?|!?~~?\\*?)\\)");

  /** Returns a definition with {@code =} for {@code OPERATOR(public.=)}, and so on. */
  String withPlainOperators(String sql) {
    return keepsTypes() ? OPERATOR.matcher(sql).replaceAll("$1$2") : sql;
  }

  /** Whether the target has the dump's types and operators, and so needs no substitutes. */
  boolean keepsTypes() {
    return target.isStandardMode() && !isMySql();
  }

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
