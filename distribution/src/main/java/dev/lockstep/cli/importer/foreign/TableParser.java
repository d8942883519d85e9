package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.ImportReport;
import dev.lockstep.cli.importer.dialect.DumpName;
import dev.lockstep.cli.importer.dialect.DumpTokens;
import dev.lockstep.cli.importer.foreign.DumpConstraint.Kind;

/** Reads CREATE TABLE, ALTER TABLE and CREATE INDEX into the {@link DumpSchema}. */
final class TableParser {
  private final DumpContext context;
  private final DumpSession session;
  private final DumpSchema schema;
  private final ImportReport report;

  TableParser(DumpContext context, DumpSession session) {
    this.context = context;
    this.session = session;
    this.schema = context.schema();
    this.report = context.report();
  }

  /** Skips the words before the table's name, if the statement is a CREATE TABLE. */
  static boolean skipCreateTable(DumpTokens in) {
    boolean found = in.skip("CREATE", "TABLE") || in.skip("CREATE", "UNLOGGED", "TABLE");
    in.skip("IF", "NOT", "EXISTS");
    return found;
  }

  /** Parses a CREATE TABLE, starting at the table name. */
  void create(DumpTokens in) throws ImportException {
    DumpTable table = new DumpTable(session.qualified(in.name()));
    if (in.skip("PARTITION", "OF")) {
      table.partitionOf = table(in);
      inheritColumns(table, table.partitionOf);
    }
    DumpTokens elements = in.isAt("(") ? in.group() : DumpTokens.of();
    if (in.isAt("AS", "LIKE", "OF") || in.contains("SELECT")) {
      context.loseStatement("CREATE TABLE " + table.name + " " + in);
      return;
    }
    if (in.skip("INHERITS")) {
      for (DumpTokens parentName : in.group().items()) {
        DumpTable parent = table(parentName);
        table.inheritsFrom.add(parent);
        inheritColumns(table, parent);
      }
    }
    DumpTokens collation = in.copy();
    if (collation.skipPast("COLLATE")) {
      collation.skip("=");
      table.defaultCollation = collation.take().text();
    }
    for (DumpTokens element : elements.items()) {
      addElement(table, element);
    }
    readOptions(table, in);
    if (table.columns().isEmpty()) {
      report.leftOut("table " + table.name + ", which has no columns");
    } else {
      schema.add(table);
    }
  }

  private static void inheritColumns(DumpTable child, DumpTable parent) {
    for (DumpColumn inherited : parent.columns()) {
      DumpColumn column = new DumpColumn(inherited.name);
      column.inherit(inherited);
      child.put(column);
    }
  }

  /**
   * Parses the table options after the column list. Storage options, such as ENGINE, are ignored.
   */
  private void readOptions(DumpTable table, DumpTokens in) throws ImportException {
    table.isPartitioned |= in.contains("PARTITION", "BY");
    if (in.contains("SYSTEM", "VERSIONING")) {
      report.leftOut("system versioning of " + table.name);
    }
    if (in.contains("COMMENT")) {
      report.leftOut("comments");
    }
    if (in.skipPast("AUTO_INCREMENT")) {
      in.skip("=");
      long next = in.integer();
      for (DumpColumn column : table.columns()) {
        if (column.sequence != null && !column.sequence.isDeclared) {
          column.sequence.setValue(next, false);
        }
      }
    }
  }

  /** Adds a column, a constraint, or an index of MySQL. */
  private void addElement(DumpTable table, DumpTokens in) throws ImportException {
    boolean isNamed = in.skip("CONSTRAINT") && !in.isAt("PRIMARY", "UNIQUE", "FOREIGN", "CHECK");
    String name = isNamed ? in.take().text() : "";
    boolean isMySql = context.isMySql();
    if (in.skip("PRIMARY", "KEY")) {
      addConstraint(table, Kind.PRIMARY_KEY, name, in);
    } else if (in.skip("FOREIGN", "KEY")) {
      addConstraint(table, Kind.FOREIGN_KEY, name, in);
    } else if (in.skip("CHECK")) {
      addConstraint(table, Kind.CHECK, name, in);
    } else if (isMySql && in.isAt("UNIQUE", "KEY", "INDEX")) {
      Kind kind = in.skip("UNIQUE") ? Kind.UNIQUE_INDEX : Kind.INDEX;
      in.skipAny("KEY", "INDEX");
      addConstraint(table, kind, in.isAt("(", "USING") ? name : in.take().text(), in);
    } else if (in.skip("UNIQUE")) {
      addConstraint(table, Kind.UNIQUE, name, in);
    } else if (isMySql && in.isAt("FULLTEXT", "SPATIAL")) {
      report.leftOut("a full-text or spatial index of " + table.name);
    } else if (in.skip("NOT", "NULL")) {
      table.column(in.take().text()).isNotNull = true;
    } else if (isNamed || in.copy().skip("EXCLUDE", "USING") || in.copy().skip("PERIOD", "FOR")) {
      report.leftOut(in + " of " + table.name);
    } else if (in.isAt("LIKE") || table.isExisting) {
      context.loseStatement(in + " in table " + table.name);
    } else if (table.partitionOf != null) {
      report.leftOut(in + " of partition " + table.name);
    } else {
      in.skip("COLUMN");
      in.skip("IF", "NOT", "EXISTS");
      addColumn(table, in);
    }
  }

  private void addColumn(DumpTable table, DumpTokens in) throws ImportException {
    DumpColumn column = new DumpColumn(in.take().text());
    DumpColumn former = table.findColumn(column.name);
    if (former != null && !former.name.equals(column.name) && !context.isMySql()) {
      throw new ImportException(
          "the columns %s and %s of %s differ only in case; rename one of them"
              .formatted(former.name, column.name, table.name));
    }
    table.put(column);
    new ColumnParser(context, session, table, column).readDefinition(in);
  }

  private void addConstraint(DumpTable table, Kind kind, String name, DumpTokens in) {
    if (in.contains("NULLS", "NOT", "DISTINCT")) {
      report.leftOut("NULLS NOT DISTINCT of key " + name + " of " + table.name);
    }
    DumpTokens method = in.until("(");
    DumpConstraint constraint = new DumpConstraint(kind, name, in.group(), in);
    boolean isSpecial = method.skip("USING") && !method.keyword().matches("BTREE|HASH");
    if (isSpecial || table.isExisting && !constraint.isIndex()) {
      report.leftOut(constraint.description() + " of " + table.name);
    } else {
      table.constraints.add(constraint);
    }
  }

  /** Reads a CREATE INDEX from after the keyword INDEX. */
  void createIndex(boolean isUnique, DumpTokens in) {
    in.skip("CONCURRENTLY");
    in.skip("IF", "NOT", "EXISTS");
    String name = in.isAt("ON") ? "" : in.take().text();
    in.skipPast("ON");
    in.skip("ONLY");
    DumpName tableName = session.qualified(in.name());
    DumpTable table = schema.findTable(tableName);
    if (table == null) {
      // The index is not on a known table; it may belong to a materialized view.
      report.leftOut("index " + name + " of " + tableName);
    } else {
      addConstraint(table, isUnique ? Kind.UNIQUE_INDEX : Kind.INDEX, name, in);
    }
  }

  /** Reads an ALTER TABLE from after the keyword TABLE. */
  void alter(DumpTokens in) throws ImportException {
    in.skip("IF", "EXISTS");
    in.skip("ONLY");
    DumpName name = session.qualified(in.name());
    for (DumpTokens action : in.items()) {
      String description = "ALTER TABLE " + name + " " + action;
      // With --clean, pg_dump first drops the constraints and defaults of tables that it is about
      // to drop. Ignore those actions.
      boolean isCleanup =
          schema.find(name) == null
              && (action.contains("DROP", "CONSTRAINT") || action.contains("DROP", "DEFAULT"));
      if (isCleanup || isLoadingSwitch(action.copy())) {
        continue;
      }
      DumpTable table = schema.findTable(name);
      if (table != null && apply(table, action.copy())) {
        continue;
      }
      if (changesValues(action)) {
        context.loseStatement(description);
      } else {
        report.leftOut(description);
      }
    }
  }

  /**
   * Whether an ALTER TABLE action only disables or enables indexes or triggers, as dumps do around
   * loading rows.
   */
  private static boolean isLoadingSwitch(DumpTokens action) {
    return action.skipAny("ENABLE", "DISABLE")
        && (action.skip("KEYS") || action.skip("TRIGGER", "ALL"));
  }

  private static boolean changesValues(DumpTokens action) {
    if (action.skip("DROP")) {
      return !action.isAt("CONSTRAINT", "INDEX", "KEY", "FOREIGN", "PRIMARY", "CHECK");
    }
    if (action.skip("ALTER")) {
      action.skip("COLUMN");
      action.take();
      return action.skip("TYPE") || action.skip("SET", "DATA");
    }
    return action.isAt("RENAME", "CHANGE", "DETACH", "TRUNCATE", "EXCHANGE");
  }

  /** Applies one action of ALTER TABLE. Returns false if it has no translation. */
  private boolean apply(DumpTable table, DumpTokens action) throws ImportException {
    if (action.skip("ADD")) {
      addElement(table, action);
    } else if (action.skip("ATTACH", "PARTITION")) {
      DumpName name = session.qualified(action.name());
      if (schema.find(name) instanceof DumpTable partition && !partition.equals(table.root())) {
        partition.partitionOf = partition.partitionOf == null ? table : partition.partitionOf;
      } else {
        report.lost("the rows of partition " + name + ", which the dump does not create");
      }
    } else if (table.isExisting) {
      return false;
    } else if (action.skip("MODIFY")) {
      action.skip("COLUMN");
      addColumn(table, action);
    } else if (action.isAt("AUTO_INCREMENT")) {
      readOptions(table, action);
    } else {
      return action.skip("ALTER") && alterColumn(table, action);
    }
    return true;
  }

  private boolean alterColumn(DumpTable table, DumpTokens action) throws ImportException {
    action.skip("COLUMN");
    DumpColumn column = table.findColumn(action.take().text());
    if (column != null && column.sequence != null && action.isAt("RESTART")) {
      column.sequence.readOptions(action, report);
      return true;
    }
    if (column == null || !action.skipAny("SET", "ADD") || action.isAt("DATA")) {
      return false;
    }
    column.hasLateDefault |= table.hasRows && action.isAt("DEFAULT");
    new ColumnParser(context, session, table, column).readClauses(action);
    return true;
  }

  private DumpTable table(DumpTokens in) throws ImportException {
    return schema.table(session.qualified(in.name()));
  }
}
