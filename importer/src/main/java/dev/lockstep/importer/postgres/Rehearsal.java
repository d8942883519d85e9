package dev.lockstep.importer.postgres;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.ColumnKind;
import dev.lockstep.importer.core.FirstColumn;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.importer.foreign.DumpType;
import dev.lockstep.importer.foreign.NotImportable;
import dev.lockstep.importer.rights.TargetRights;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.legacy.schema.TypeView;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Sends all definitions of a dump to the target, in a transaction that is rolled back. The result
 * is the plan of the import, and the report of what the target has refused or warned about.
 */
final class Rehearsal {
  private static final String COLUMNS =
      "SELECT name, type, hidden > 1, pk = 1 AND NOT EXISTS"
          + " (SELECT 1 FROM pragma_index_list(?1) WHERE origin = 'pk')"
          + " FROM pragma_table_xinfo(?1) WHERE hidden <> 1 ORDER BY cid";

  private static final String PROBE = GeneratedNames.IMPORT_PREFIX + "probe";

  final ImportPlan plan = new ImportPlan();
  final ImportReport report = new ImportReport();
  final TypeSubstitutes substitutes = new TypeSubstitutes(report);
  final Trial trial;
  final TargetNames names;
  final MeaningGuard guard;

  /** The columns, as TABLE.COLUMN, that the user has named as holding large objects. */
  final Set<String> largeObjectColumns;

  /** The columns, as TABLE.COLUMN, whose types cannot hold one of their values. */
  final Set<String> textColumns;

  private final DumpOutline outline;
  private final long fromLine;
  private final RoutineRehearsal routines;

  /**
   * Prepares a rehearsal.
   *
   * @param fromLine the line at which an earlier import is continued, or 1
   */
  Rehearsal(
      Trial trial,
      DumpOutline outline,
      TargetNames names,
      Set<String> largeObjectColumns,
      Set<String> textColumns,
      long fromLine) {
    this.trial = trial;
    this.outline = outline;
    this.names = names;
    this.guard = new MeaningGuard(outline, names);
    this.largeObjectColumns = largeObjectColumns;
    this.textColumns = textColumns;
    this.fromLine = fromLine;
    this.routines = new RoutineRehearsal(this, outline);
  }

  void run(TargetRights target) throws SQLException, ImportException {
    RightsRehearsal rights = new RightsRehearsal(this, target);
    if (fromLine <= 1) {
      dropReplaced();
    }
    rights.followReplacements();

    for (DumpDefinition definition : outline.beforeRows) {
      if (!definition.kind().equals("table") && !needsTables(definition)) {
        createBeforeRows(definition);
      }
    }
    List<DumpedTable> created = new ArrayList<>();
    for (DumpedTable table : outline.creationOrder) {
      if (createTable(table)) {
        created.add(table);
      }
    }
    for (DumpDefinition definition : outline.beforeRows) {
      if (needsTables(definition)) {
        createBeforeRows(definition);
      }
    }
    completeTables(created);
    readColumns();
    trySequenceValues();
    rights.followReplacements();
    plan.continueAfterRows();
    routines.createRest();
    createInAnyOrder(outline.afterRows);
    routines.reportFailing();
    rights.apply(outline, fromLine > 1);
  }

  private static boolean needsTables(DumpDefinition definition) {
    DumpTokens in = definition.first();
    return in.contains("OWNED", "BY") || in.skip("ALTER") && in.isAt("TABLE", "SEQUENCE");
  }

  /** Runs statements, adds them to the plan, and reports their warnings. */
  void define(List<String> statements, String description) throws SQLException, NotImportable {
    for (String warning : trial.run(statements, true)) {
      // That other programs cannot read the node's file is no difference from PostgreSQL.
      if (!warning.contains("needs functions of Lockstep")) {
        report.changed(warning, description);
      }
    }
    plan.add(statements);
  }

  private void dropReplaced() throws SQLException {
    List<DumpTokens> drops = new ArrayList<>(outline.drops);
    // A sequence cannot be dropped while a default uses it.
    drops.sort(
        Comparator.comparing(drop -> drop.peek(1).is("SEQUENCE") || drop.contains("SCHEMA")));
    String count =
        "SELECT count(*) FROM sqlite_schema AS stored_schema WHERE name NOT GLOB 'sqlite_*'";
    List<String> before = FirstColumn.of(trial.connection(), count);
    for (DumpTokens drop : drops) {
      try {
        trial.run(List.of(names.sql(drop)), false);
        plan.add(List.of(names.sql(drop)));
      } catch (NotImportable e) {
        // If the object is in the way, its CREATE says so.
      }
    }
    plan.replaces = !before.equals(FirstColumn.of(trial.connection(), count));
    if (!plan.replaces) {
      plan.beforeRows.clear();
    }
  }

  private void createBeforeRows(DumpDefinition definition) throws SQLException, ImportException {
    boolean isType = definition.kind().matches("type|domain");
    if (definition.kind().equals("schema")) {
      try {
        createSchema(definition.name().name());
      } catch (NotImportable e) {
        throw new ImportException(
            definition.description() + ": " + e.getMessage() + "; nothing was imported", e);
      }
      return;
    } else if (definition.kind().equals("sequence")
        && exists(names.of(definition.name()).stored())) {
      requireResumed("sequence", definition.name(), "");
      return;
    } else if (isType && isKnownType(definition)) {
      return;
    }
    routines.createCalledIn(definition.first().toString());
    try {
      create(definition);
      if (isType || definition.kind().matches("sequence|collation")) {
        String name = TargetNames.sql(names.of(definition.name()));
        plan.addUndo("DROP " + definition.kind() + " IF EXISTS " + name);
      }
    } catch (NotImportable e) {
      if (!substitutes.add(definition)) {
        report.leftOut(definition.description() + ": " + e.getMessage());
      }
    }
  }

  private void createSchema(String name) throws SQLException, NotImportable {
    String find = "SELECT 1 FROM information_schema.schemata WHERE schema_name = ?";
    if (FirstColumn.of(trial.connection(), find, name).isEmpty()) {
      String create = "CREATE SCHEMA " + ImportSql.quoted(name);
      trial.run(List.of(create), false);
      plan.add(List.of(create));
      plan.addUndo("DROP SCHEMA IF EXISTS " + ImportSql.quoted(name));
    }
  }

  /** Whether the target has this type with the same definition. */
  private boolean isKnownType(DumpDefinition type) throws SQLException {
    QualifiedName name = names.of(type.name());
    String known = typeDefinition(name.stored());
    if (known == null) {
      return false;
    }
    DumpTokens body = type.first();
    body.skipPast(type.kind());
    body.name();
    try {
      trial.run(List.of("CREATE " + type.kind() + " " + PROBE + " " + names.sql(body)), false);
      String wanted = typeDefinition(PROBE);
      trial.run(List.of("DROP " + type.kind() + " " + PROBE), false);
      return known.replace(name.stored(), name.name()).equals(wanted.replace(PROBE, name.name()));
    } catch (NotImportable e) {
      return false;
    }
  }

  private String typeDefinition(String stored) throws SQLException {
    String find = "SELECT sql FROM sqlite_schema AS stored_schema WHERE lower(name) = lower(?)";
    return FirstColumn.of(trial.connection(), find, TypeView.PREFIX + stored).stream()
        .map(TypeView::definitionIn)
        .findFirst()
        .orElse(null);
  }

  private boolean exists(String stored) throws SQLException {
    String find = "SELECT 1 FROM sqlite_schema AS stored_schema WHERE lower(name) = lower(?)";
    return !FirstColumn.of(trial.connection(), find, stored).isEmpty();
  }

  private void requireResumed(String kind, DumpName name, String place) throws ImportException {
    if (fromLine <= 1) {
      throw new ImportException(place + ImportException.exists(kind, names.of(name).toString()));
    }
  }

  /** Returns false if the target has the table from the import that is being continued. */
  private boolean createTable(DumpedTable table) throws SQLException, ImportException {
    QualifiedName name = names.of(table.name);
    if (names.isPresent(name) && exists(name.stored())) {
      requireResumed("table", table.name, table.place + ": ");
      return false;
    }
    routines.createCalledIn(table.columns.values() + " " + table.constraints);
    try {
      new TableRehearsal(table, this).run();
    } catch (NotImportable e) {
      throw new ImportException("table " + table.name + ": " + e.getMessage(), e).at(table.place);
    }
    plan.tables.add(name);
    return true;
  }

  /** Adds defaults, indexes and then foreign keys, which may refer to unique indexes. */
  private void completeTables(List<DumpedTable> tables) throws SQLException {
    for (DumpedTable table : tables) {
      for (DumpTokens action : table.actions) {
        if (!action.contains("FOREIGN", "KEY")) {
          alter(table, action);
        }
      }
      for (DumpDefinition index : table.indexes) {
        routines.createCalledIn(index.first().toString());
        createInAnyOrder(List.of(index));
      }
    }
    for (DumpedTable table : tables) {
      for (DumpTokens action : table.actions) {
        if (action.contains("FOREIGN", "KEY")) {
          alter(table, action);
        }
      }
    }
  }

  private void alter(DumpedTable table, DumpTokens action) throws SQLException {
    DumpDefinition alteration = TableReader.alteration(table.name, action);
    routines.createCalledIn(action.toString());
    try {
      guard.check(action, table);
      create(alteration);
    } catch (NotImportable e) {
      report.leftOut(alteration.description() + ": " + e.getMessage());
      DumpTokens in = action.copy();
      if (in.skip("ALTER") && in.contains("DEFAULT")) {
        in.skip("COLUMN");
        plan.withoutDefault.add(names.of(table.name) + "." + in.take().folded());
      }
    }
  }

  private void readColumns() throws SQLException {
    Set<DumpName> tables = new HashSet<>(outline.otherTables);
    outline.tables.values().stream()
        .filter(table -> table.hasRows)
        .forEach(table -> tables.add(table.root().name));
    try (PreparedStatement query = trial.connection().prepareStatement(COLUMNS)) {
      for (DumpName table : tables) {
        List<ImportPlan.Column> columns = new ArrayList<>();
        query.setString(1, names.of(table).stored());
        try (ResultSet rows = query.executeQuery()) {
          while (rows.next()) {
            String label = names.of(table) + "." + rows.getString(1);
            DumpType type = DumpType.ofStored(rows.getString(2), rows.getInt(4) == 1);
            if (plan.largeObjectColumns.contains(label) || largeObjectColumns.contains(label)) {
              type = type.written(DumpType.Notation.LARGE_OBJECT);
            } else if (!outline.tables.containsKey(table) && type.kind() == ColumnKind.BLOB) {
              type = type.written(DumpType.Notation.UNKNOWN);
            }
            columns.add(new ImportPlan.Column(rows.getString(1), type, rows.getInt(3) == 1));
          }
        }
        plan.columns.put(table, columns);
      }
    }
  }

  private void trySequenceValues() throws SQLException {
    for (DumpTokens call : outline.sequenceValues) {
      DumpTokens in = call.copy();
      in.skipPast("(");
      DumpName sequence = DumpName.parse(in.peek().text()).withDefaultSchema("public");
      if (outline.tables.values().stream()
          .anyMatch(table -> sequence.equals(table.serialSequence))) {
        continue;
      }
      try {
        trial.run(List.of(names.sql(call)), false);
      } catch (NotImportable e) {
        plan.refusedCalls.add(names.sql(call));
        report.leftOut(call + ": " + e.getMessage());
      }
    }
  }

  /** Creates definitions until no more are accepted, since one may need another that follows it. */
  private void createInAnyOrder(List<DumpDefinition> definitions) throws SQLException {
    List<DumpDefinition> pending = definitions;
    while (true) {
      List<DumpDefinition> refused = new ArrayList<>();
      List<String> reasons = new ArrayList<>();
      boolean mayHelp = false;
      for (DumpDefinition definition : pending) {
        try {
          create(definition);
          mayHelp |= definition.isView() && !refused.isEmpty();
        } catch (NotImportable e) {
          refused.add(definition);
          reasons.add(definition.description() + ": " + e.getMessage());
        }
      }
      if (!mayHelp) {
        reasons.forEach(report::leftOut);
        return;
      }
      pending = refused;
    }
  }

  private void create(DumpDefinition definition) throws SQLException, NotImportable {
    guard.check(definition);
    String description = definition.description();
    DumpTokens statement = substitutes.withNoCase(definition.first(), description);
    if (definition.isView()) {
      define(List.of(names.sql(statement)), description);
      plan.count("view");
    } else {
      Weakening.strongest(
          statement, description, report, form -> define(List.of(names.sql(form)), description));
      plan.count(definition.kind());
    }
  }
}
