package dev.lockstep.importer.foreign;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.importer.foreign.DumpConstraint.Kind;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.text.SqlNames;

/** Reads MySQL's CREATE TABLE, ALTER TABLE and CREATE INDEX into the {@link DumpSchema}. */
final class MySqlTableParser {
  private final DumpContext context;
  private final DumpSession session;
  private final DumpSchema schema;
  private final ImportReport report;

  MySqlTableParser(DumpContext context, DumpSession session) {
    this.context = context;
    this.session = session;
    this.schema = context.schema();
    this.report = context.report();
  }

  /** Parses a CREATE TABLE, starting at the table name. */
  void create(DumpTokens in) throws ImportException {
    DumpTable table = new DumpTable(session.qualified(in.name()));

    DumpTokens elements = in.isAt("(") ? in.group() : DumpTokens.of();
    if (in.isAt("AS", "LIKE") || in.contains("SELECT")) {
      context.report().lostEffect("CREATE TABLE " + table.name + " " + in);
      return;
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
    context.addTable(table);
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

    if (in.skip("PRIMARY", "KEY")) {
      addConstraint(table, Kind.PRIMARY_KEY, name, in);
    } else if (in.skip("FOREIGN", "KEY")) {
      addConstraint(table, Kind.FOREIGN_KEY, name, in);
    } else if (in.skip("CHECK")) {
      addConstraint(table, Kind.CHECK, name, in);
    } else if (in.isAt("UNIQUE", "KEY", "INDEX")) {
      Kind kind = in.skip("UNIQUE") ? Kind.UNIQUE_INDEX : Kind.INDEX;
      in.skipAny("KEY", "INDEX");
      addConstraint(table, kind, in.isAt("(", "USING") ? name : in.take().text(), in);

    } else if (in.isAt("FULLTEXT", "SPATIAL")) {
      report.leftOut("a full-text or spatial index of " + table.name);

    } else if (isNamed || in.copy().skip("PERIOD", "FOR")) {
      report.leftOut(in + " of " + table.name);
    } else if (in.isAt("LIKE") || table.isExisting) {
      context.report().lostEffect(in + " in table " + table.name);

    } else {
      in.skip("COLUMN");
      in.skip("IF", "NOT", "EXISTS");
      addColumn(table, in);
    }
  }

  private void addColumn(DumpTable table, DumpTokens in) throws ImportException {
    DumpColumn column = new DumpColumn(in.take().text());

    table.put(column);
    new MySqlColumnParser(context, session, table, column).readDefinition(in);
  }

  /** Adds a constraint or index, which is standard SQL once MySQL's options are removed. */
  private void addConstraint(DumpTable table, Kind kind, String name, DumpTokens in)
      throws ImportException {
    in.until("(");
    String content = " (" + in.group() + ")";
    if (kind != Kind.INDEX && kind != Kind.UNIQUE_INDEX) {
      String options = kind == Kind.PRIMARY_KEY ? "" : " " + in;
      new DefinitionCollector(context, session)
          .addConstraint(table, name, kind.sql() + content + options);
      return;
    }
    String sql =
        "CREATE %s %s ON t%s %s"
            .formatted(
                kind.sql(),
                ImportSql.quoted(name),
                content,
                in.skipPast("WHERE") ? "WHERE " + in : "");
    if (DefinitionCollector.parse(sql) instanceof Definition.CreateIndex index) {
      new ConstraintCollector(report, table, sql).add(index);
    } else {
      report.leftOut(SqlNames.lower(kind.sql()) + " " + name + " of " + table.name);
    }
  }

  /** Reads a CREATE INDEX from after the keyword INDEX. */
  void createIndex(boolean isUnique, DumpTokens in) throws ImportException {
    in.skip("IF", "NOT", "EXISTS");
    String name = in.isAt("ON") ? "" : in.take().text();
    in.skipPast("ON");

    DumpName tableName = session.qualified(in.name());
    DumpTable table = schema.findTable(tableName);
    if (table == null) {

      report.leftOut("index " + name + " of " + tableName);
    } else {
      addConstraint(table, isUnique ? Kind.UNIQUE_INDEX : Kind.INDEX, name, in);
    }
  }

  /** Applies one action of ALTER TABLE. Returns false if it has no translation. */
  boolean alter(DumpTable table, DumpTokens action) throws ImportException {
    if (action.skip("ADD")) {
      addElement(table, action);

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

    if (column == null || !action.skip("SET") || action.isAt("DATA")) {
      return false;
    }
    column.hasLateDefault |= table.hasRows && action.isAt("DEFAULT");
    new MySqlColumnParser(context, session, table, column).readClauses(action);
    return true;
  }
}
