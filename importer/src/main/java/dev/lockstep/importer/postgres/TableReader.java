package dev.lockstep.importer.postgres;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.importer.foreign.DumpSession;
import dev.lockstep.importer.shared.Excerpt;
import java.util.List;

/** Collects each table of a dump from its CREATE TABLE, ALTER TABLE and CREATE INDEX. */
final class TableReader {
  private final DumpOutline outline;
  private final DumpSession session;
  private final RightsReader rights;
  private final ImportReport report;
  private boolean hasRows;

  TableReader(DumpOutline outline, DumpSession session, RightsReader rights, ImportReport report) {
    this.rights = rights;
    this.outline = outline;
    this.session = session;
    this.report = report;
  }

  /** Reads a CREATE TABLE from behind its name. */
  void create(DumpName name, DumpTokens in, DumpTokens statement, SourcePosition place)
      throws ImportException {
    if (outline.tables.containsKey(name)) {
      throw new ImportException("the file creates " + name + " twice; dump one database at a time");
    }
    DumpedTable table = new DumpedTable(name, place);
    if (in.skip("PARTITION", "OF")) {
      table.partitionOf = parent(in);
      table.inheritColumns(table.partitionOf);
    }
    List<DumpTokens> elements = in.group().items();
    if (in.copy().until("AS", "OF").toList().size() < in.toList().size()) {
      report.lostEffect(statement);
      return;
    }
    for (DumpTokens parent : in.skip("INHERITS") ? in.group().items() : List.<DumpTokens>of()) {
      table.parents.add(parent(parent.copy()));
      table.inheritColumns(parent(parent));
    }
    table.isPartitioned = in.contains("PARTITION", "BY");
    for (DumpTokens element : elements) {
      if (table.partitionOf == null || DumpedTable.isConstraint(element)) {
        table.add(element);
      } else {
        report.leftOut(element + " of partition " + name);
      }
    }
    if (table.columns.isEmpty() && table.constraints.isEmpty()) {
      report.leftOut("table " + name + ", which has no columns");
      outline.tablesWithoutColumns.add(name);
      return;
    }
    outline.tablesWithoutColumns.remove(name);
    outline.tables.put(name, table);
    outline.beforeRows.add(DumpDefinition.creating("table", name, statement));
  }

  private DumpedTable parent(DumpTokens in) throws ImportException {
    DumpName name = name(in);
    if (!outline.tables.containsKey(name)) {
      throw new ImportException("the file does not create the parent table " + name);
    }
    return outline.tables.get(name);
  }

  /** Reads a CREATE INDEX from the index's name on. */
  void createIndex(DumpTokens in, DumpTokens statement) {
    String name = in.isAt("ON") ? null : in.take().folded();
    in.skip("ON");
    in.skip("ONLY");
    DumpName table = name(in);
    DumpDefinition index =
        new DumpDefinition(
            "index",
            name == null ? null : new DumpName(table.schema(), name),
            (statement.peek(1).is("UNIQUE") ? "unique index " : "index ")
                + (name == null ? "without a name" : name)
                + " of "
                + table,
            List.of(statement));
    (outline.tables.containsKey(table) ? outline.tables.get(table).indexes : outline.afterRows)
        .add(index);
  }

  void dropIndex(DumpName name) {
    for (DumpedTable table : outline.tables.values()) {
      table.indexes.removeIf(index -> name.equals(index.name()));
    }
  }

  void noteRows(DumpName name) {
    hasRows = true;
    DumpedTable table = outline.tables.get(name);
    if (table == null) {
      if (!outline.tablesWithoutColumns.contains(name)) {
        outline.otherTables.add(name);
      }
      return;
    }
    table.hasRows = true;
    if (table.actionAfterRows != null) {
      report.lost("the effect on later rows of " + table.actionAfterRows);
    }
  }

  /** Reads an ALTER TABLE from behind the keyword TABLE. */
  void alter(DumpTokens in) throws ImportException {
    in.skip("IF", "EXISTS");
    in.skip("ONLY");
    DumpName name = name(in);
    DumpedTable table = outline.tables.get(name);
    for (DumpTokens action : in.items()) {
      // With --clean, pg_dump first takes apart the tables that it is about to drop.
      boolean isCleanup =
          table == null
              && (action.contains("DROP", "CONSTRAINT") || action.contains("DROP", "DEFAULT"));
      if (action.isAt("OWNER")) {
        rights.add(alteration(name, action).first());
      } else if (action.contains("ROW", "LEVEL", "SECURITY")) {
        if (action.isAt("ENABLE")) {
          rights.loseRowSecurity(name);
        }
      } else if (changesValues(action.copy())) {
        report.lostEffect(alteration(name, action).first());
      } else if (table != null && !action.contains("TRIGGER", "ALL")) {
        alter(table, action);
      } else if (!isCleanup && !action.contains("TRIGGER", "ALL")) {
        boolean isEarly = !hasRows && action.isAt("ADD") && !addsConstraint(action);
        outline.altersOtherTables |= isEarly;
        (isEarly ? outline.beforeRows : outline.afterRows).add(alteration(name, action));
      }
    }
  }

  private void alter(DumpedTable table, DumpTokens action) throws ImportException {
    DumpTokens in = action.copy();
    if (in.skip("ATTACH", "PARTITION")) {
      attach(table, name(in));
    } else if (action.contains("NOT", "VALID")) {
      outline.afterRows.add(alteration(table.name, action));
    } else if (addsConstraint(action)) {
      in.take();
      boolean isKey = DumpedColumn.rule(in).isAt("PRIMARY", "UNIQUE") && !in.contains("INDEX");
      if (isKey) {
        table.constraints.add(in.copy());
      } else {
        table.actions.add(action);
      }
    } else if (in.skip("ADD")) {
      in.skip("COLUMN");
      in.skip("IF", "NOT", "EXISTS");
      table.add(in);
    } else if (in.isAt("ALTER") && (!table.hasRows || in.contains("ADD", "GENERATED"))) {
      table.actions.add(action);
    } else {
      if (in.contains("DEFAULT")) {
        table.actionAfterRows = alteration(table.name, action).description();
      }
      outline.afterRows.add(alteration(table.name, action));
    }
  }

  private static boolean addsConstraint(DumpTokens action) {
    DumpTokens in = action.copy();
    return in.skip("ADD") && DumpedTable.isConstraint(in);
  }

  static DumpDefinition alteration(DumpName table, DumpTokens action) {
    return new DumpDefinition(
        "",
        null,
        Excerpt.of("ALTER TABLE " + table + " " + action),
        List.of(DumpTokens.words("ALTER TABLE").followedBy(table.tokens()).followedBy(action)));
  }

  private void attach(DumpedTable table, DumpName name) {
    DumpedTable partition = outline.tables.get(name);
    if (partition == null || partition.equals(table.root())) {
      report.lost("the rows of partition " + name + ", which the dump does not create");
    } else if (partition.partitionOf == null) {
      partition.partitionOf = table;
    }
  }

  /** Whether the place of an action among the rows matters, which the import does not keep. */
  private static boolean changesValues(DumpTokens action) {
    if (action.skip("DROP")) {
      return !action.isAt("CONSTRAINT");
    }
    if (action.skip("ALTER")) {
      action.skip("COLUMN");
      action.take();
      return action.skip("TYPE") || action.skip("SET", "DATA");
    }
    return action.isAt("RENAME", "DETACH") || action.skip("SET", "SCHEMA");
  }

  private DumpName name(DumpTokens in) {
    return session.qualified(in.foldedName());
  }
}
