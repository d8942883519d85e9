package dev.lockstep.importer.sqlite;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.ImportOptions;
import dev.lockstep.importer.api.Progress;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.core.FirstColumn;
import dev.lockstep.importer.core.ImportBatch;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.core.StandardValues;
import dev.lockstep.importer.dumpformat.GuardSettings;
import dev.lockstep.importer.meaning.SqliteMeaning;
import dev.lockstep.importer.meaning.UtcKeys;
import dev.lockstep.importer.shared.Counter;
import dev.lockstep.importer.shared.Counts;
import dev.lockstep.importer.shared.TargetSettings;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.ddl.source.ExportedTexts;
import dev.lockstep.sql.legacy.schema.TypeView;
import dev.lockstep.sql.runtime.feed.ExportedFeeds;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.syntax.SqliteGrouping;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.QualifiedText;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Atomically copies a SQLite database into a cluster in which the copied tables do not exist yet.
 * Foreign keys are disabled during the copy, so rows may come in any order.
 */
public final class DatabaseCopy {
  private static final String DEFINITIONS =
      "SELECT type, name, tbl_name, sql FROM sqlite_schema WHERE sql IS NOT NULL"
          + " AND name NOT LIKE 'sqlite^_%' ESCAPE '^'"
          + " AND tbl_name NOT IN (SELECT name FROM pragma_table_list"
          + " WHERE schema = 'main' AND type = 'shadow')"
          + " ORDER BY rowid";

  private static final int VALUE_CHARS = 16;

  private final Connection source;
  private final String sourceName;
  private final ImportOptions options;
  private final ImportReport report;
  private final List<SchemaObject> definitions = new ArrayList<>();
  private final MaterializedViews materialized;

  /** Whether a table or index calls a routine, so that the routines must come before the tables. */
  private boolean hasEarlyRoutines;

  /**
   * By their labels, the stored forms of the definitions that a backup has as they were written.
   */
  private final Map<String, String> storedForms = new HashMap<>();

  private boolean isStandardTarget;

  /** Whether the source is a backup of a database of PostgreSQL's kind. */
  private boolean isStandardSource;

  /**
   * Reads the source database's schema.
   *
   * @param source a connection whose view of the data must not change during the copy
   * @param sourceName the name of the source in messages
   * @param report records values that the standard SQL mode would round or reject
   */
  public DatabaseCopy(
      Connection source, String sourceName, ImportOptions options, ImportReport report)
      throws SQLException {
    this.source = source;
    this.sourceName = sourceName;
    this.options = options;
    this.report = report;
    try (Statement statement = source.createStatement();
        ResultSet rows = statement.executeQuery(DEFINITIONS)) {
      while (rows.next()) {
        definitions.add(
            SchemaObject.of(
                rows.getString(1), rows.getString(2), rows.getString(3), rows.getString(4)));
      }
    }
    // The target derives these triggers itself.
    definitions.removeIf(
        each -> each.type().equals("trigger") && Routines.isDerivedTrigger(each.name()));
    materialized = new MaterializedViews(source);
    definitions.removeIf(each -> each.isTable() && materialized.isPart(each));
    SchemaObject.sortForCreation(definitions, materialized);
  }

  /**
   * Copies everything, and returns a summary for the user.
   *
   * @param settings those of the source, if it is of PostgreSQL's kind
   */
  public String into(Connection target, GuardSettings settings, Progress progress)
      throws SQLException, ImportException {
    isStandardTarget = TargetSettings.of(target).isStandardMode();
    checkMode();
    checkSource();
    checkValues(target);
    if (isStandardTarget) {
      // A schema that is named after the user would otherwise hide public.
      target.setSchema(QualifiedName.PUBLIC);
      adaptToStandardMode(target);
      skipKnownTypes(target);
      definitions.sort(Comparator.comparing(each -> !isEarly(each)));
    }
    boolean hasForeignKeys =
        !FirstColumn.of(
                source,
                "SELECT 1 FROM sqlite_schema AS s, pragma_foreign_key_list(s.name)"
                    + " WHERE s.type = 'table' LIMIT 1")
            .isEmpty();
    List<String> names =
        definitions.stream().filter(SchemaObject::hasRows).map(SchemaObject::name).toList();
    try (StagedTables staged = new StagedTables(target, names)) {
      checkTarget(target);
      boolean wasEmpty = GuardSettings.isEmpty(target);
      if (hasForeignKeys) {
        switchForeignKeys(target, "OFF");
      }
      try {
        long rows = copy(target, staged, progress);
        staged.finish(statement -> {
          finish(statement);
          if (isStandardSource) {
            settings.giveTo(target, wasEmpty, report);
          }
        });
        return Counts.imported(
            definitions.stream().filter(each -> each.isTable() && !each.isSequence()).count(),
            rows);
      } catch (SQLException | ImportException e) {
        throw staged.takenBack(e);
      } finally {
        if (hasForeignKeys) {
          switchForeignKeys(target, "ON");
        }
      }
    }
  }

  static void switchForeignKeys(Connection target, String to) throws SQLException {
    try (Statement statement = target.createStatement()) {
      statement.execute("PRAGMA foreign_keys = " + to);
    }
  }

  /**
   * Throws if the source database is in the standard SQL mode and the target is not.
   *
   * <p>Also excludes from the copy the view whose presence marks a database as being in that mode.
   * Copying it would switch the target's mode permanently, which only the user may decide.
   */
  private void checkMode() throws ImportException {
    isStandardSource =
        definitions.removeIf(definition -> definition.name().equals(SqlMode.MARKER_VIEW));
    if (isStandardSource && !isStandardTarget) {
      throw ImportException.needsPostgresKind(sourceName);
    }
  }

  /**
   * Leaves out the types and early routines that the target has with the same definition, as after
   * a killed import.
   */
  private void skipKnownTypes(Connection target) throws SQLException {
    List<String> views =
        FirstColumn.of(
            target, "SELECT sql FROM sqlite_schema AS stored_schema WHERE type = 'view'");
    definitions.removeIf(each -> isEarly(each) && views.contains(each.sql()));
  }

  private void adaptToStandardMode(Connection target) throws SQLException {
    Map<String, String> callers = ExportedTexts.ofCallers(source);
    for (int i = 0; i < definitions.size(); i++) {
      SchemaObject each = definitions.get(i);
      String text = callers.get(each.sql());
      String sql =
          QualifiedText.unambiguous(text != null ? text : SqliteGrouping.explicit(each.sql()));
      if (text != null) {
        storedForms.put(each.label(), each.sql());
      }
      if (each.isTable() || each.isIndex()) {
        hasEarlyRoutines |= text != null;
        // The others read tables, and so must wait until the target has those.
        definitions.set(i, each.translated(meant(each, sql, target)));
      } else {
        definitions.set(
            i,
            text != null
                ? each.translated(sql)
                : SchemaObject.of(each.type(), each.name(), each.table(), sql));
      }
    }
  }

  private String meant(SchemaObject definition, String sql, Connection target) throws SQLException {
    String stored = storedForms.get(definition.label());
    return stored == null
        ? SqliteMeaning.of(sql, target)
        : SqliteMeaning.likeStored(sql, stored, target);
  }

  private boolean isEarly(SchemaObject definition) {
    return definition.isType() || (hasEarlyRoutines && definition.isRoutine());
  }

  private void checkSource() throws SQLException, ImportException {
    for (SchemaObject definition : definitions) {
      if (definition.isWithoutTexts()) {
        throw new ImportException(
            sourceName
                + " has the full-text table "
                + definition.name()
                + " without its texts, which only a new cluster can take: 'lockstep import FILE.db"
                + " --data …'");
      }
    }
    if (!options.acceptDanglingRows()) {
      try (Statement statement = source.createStatement()) {
        // Check only the foreign keys whose referenced table is in the source database too. Those
        // that reference a table of the target database are checked there, after the copy.
        List<String> dangling =
            DanglingRows.in(
                statement,
                "pragma_foreign_key_check WHERE lower(parent) IN"
                    + " (SELECT lower(name) FROM sqlite_schema WHERE type = 'table')");
        if (!dangling.isEmpty()) {
          throw DanglingRows.refused(sourceName, dangling);
        }
      }
    }
  }

  /** Reads all rows once, to find values that the standard mode would round or refuse. */
  private void checkValues(Connection target) throws SQLException, ImportException {
    if (options.acceptDataLoss() || !isStandardTarget) {
      return;
    }
    for (SchemaObject table : definitions.stream().filter(SchemaObject::hasRows).toList()) {
      try (SourceRows rows = rows(table, target)) {
        while (rows.next() != null) {
          // Reading is enough: next() converts each value, and adds any that would be rounded or
          // rejected to the report.
        }
      }
    }
    report.refuseLosses(sourceName);
  }

  private SourceRows rows(SchemaObject table, Connection target) throws SQLException {
    StandardValues conversion =
        new StandardValues(TargetSettings.of(target), source, table.name(), report);
    return new SourceRows(source, sourceName, table, new StoredText(options.charset()), conversion);
  }

  /** Maps the lower-case name of each table, index, view and trigger to its table. */
  public static Map<String, String> present(Connection connection) throws SQLException {
    Map<String, String> present = new HashMap<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT name, tbl_name FROM sqlite_schema")) {
      while (rows.next()) {
        present.put(SqlNames.lower(rows.getString(1)), rows.getString(2));
      }
    }
    return present;
  }

  /**
   * Fails if the target already has an object with an imported name, then tests all CREATE
   * statements in a transaction that is rolled back.
   */
  private void checkTarget(Connection target) throws SQLException, ImportException {
    Map<String, String> present = present(target);
    for (SchemaObject definition : definitions) {
      String table = present.get(SqlNames.lower(definition.name()));
      if (table != null) {
        throw new ImportException(
            table.startsWith(StagedTables.PREFIX)
                ? "another import of "
                    + definition.name()
                    + " runs, or was killed within the last minute; nothing was imported"
                : definition.isType()
                    ? ImportException.exists(
                        definition.collation() == null ? "type" : "collation",
                        definition.collation() == null
                            ? definition.name().substring(TypeView.PREFIX.length())
                            : definition.collation().name())
                    : ImportException.exists(definition.type(), definition.name()));
      }
    }
    target.setAutoCommit(false);
    try {
      for (SchemaObject definition : definitions) {
        create(target, definition);
      }
    } finally {
      target.rollback();
      target.setAutoCommit(true);
    }
  }

  private void create(Connection target, SchemaObject definition)
      throws SQLException, ImportException {
    try (Statement statement = target.createStatement()) {
      statement.setEscapeProcessing(false);
      create(statement, definition);
    } catch (SQLException e) {
      throw new ImportException(
          definition.label() + ": " + e.getMessage() + "; nothing was imported", e);
    }
  }

  private void create(Statement statement, SchemaObject definition) throws SQLException {
    List<String> parts = materialized.creation(definition);
    if (parts.isEmpty()) {
      parts =
          List.of(
              definition.isType()
                  ? definition.typeDefinition()
                  : ExportedFeeds.creation(source, definition.sql()));
    }
    for (String part : parts) {
      UtcKeys.execute(
          statement,
          isStandardTarget && definition.hasQuery()
              ? meant(definition, part, statement.getConnection())
              : part);
    }
  }

  private boolean isIndexOfTable(SchemaObject definition) {
    return definition.isIndex() && !materialized.isPart(definition);
  }

  /** Creates and fills the tables under their temporary names, and returns the number of rows. */
  private long copy(Connection target, StagedTables staged, Progress progress)
      throws SQLException, ImportException {
    for (SchemaObject definition : definitions) {
      if (definition.isType()) {
        staged.createType(definition);
      } else if (isEarly(definition)) {
        staged.createRoutine(definition);
      }
    }
    long rows = 0;
    List<SchemaObject> tables = definitions.stream().filter(SchemaObject::hasRows).toList();
    for (SchemaObject table : tables) {
      staged.create(table);
    }
    // Create unique indexes before copying rows, because foreign keys may reference the indexed
    // columns.
    for (SchemaObject index : definitions) {
      if (isIndexOfTable(index) && index.isUniqueIndex()) {
        staged.create(index);
      }
    }
    for (SchemaObject table : tables) {
      long copied = copyRows(target, table, staged.name(table.name()), progress);
      rows += table.isSequence() ? 0 : copied;
    }
    for (SchemaObject index : definitions) {
      if (isIndexOfTable(index) && !index.isUniqueIndex()) {
        progress.at("index " + index.name(), "");
        staged.create(index);
      }
    }
    return rows;
  }

  /**
   * Creates the remaining schema objects: views, triggers, and virtual tables that store no rows of
   * their own. Then restores the AUTOINCREMENT counters.
   */
  private void finish(Statement statement) throws SQLException, ImportException {
    List<SchemaObject> others =
        definitions.stream()
            .filter(d -> !d.hasRows() && !isIndexOfTable(d) && !isEarly(d))
            .toList();
    for (SchemaObject other : others) {
      create(statement, other);
    }
    for (SchemaObject other : others) {
      if (other.isSearch()) {
        String name = ImportSql.quoted(other.name());
        statement.execute("INSERT INTO " + name + "(" + name + ") VALUES ('rebuild')");
      }
    }
    for (String refresh : materialized.refreshes(others)) {
      statement.execute(refresh);
    }
    for (Counter counter : counters()) {
      for (String sql : counter.statements()) {
        statement.execute(sql);
      }
    }
    for (String number : List.of("user_version", "application_id")) {
      String value = FirstColumn.of(source, "PRAGMA " + number).get(0);
      boolean isFree =
          FirstColumn.of(statement.getConnection(), "PRAGMA " + number).get(0).equals("0");
      if (isFree && !value.equals("0")) {
        statement.execute("PRAGMA " + number + " = " + value);
      }
    }
    List<String> dangling = new ArrayList<>();
    for (String child : options.acceptDanglingRows() ? List.<String>of() : childrenOfOthers()) {
      dangling.addAll(
          DanglingRows.in(
              statement, "pragma_foreign_key_check('" + child.replace("'", "''") + "')"));
    }
    if (!dangling.isEmpty()) {
      throw DanglingRows.refused(sourceName, dangling);
    }
  }

  private List<Counter> counters() throws SQLException {
    List<Counter> counters = new ArrayList<>();
    if (FirstColumn.of(source, "SELECT 1 FROM sqlite_schema WHERE name = 'sqlite_sequence'")
        .isEmpty()) {
      return counters;
    }
    try (Statement statement = source.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT s.name, max(q.seq) FROM sqlite_sequence AS q JOIN sqlite_schema AS s"
                    + " ON s.name = q.name WHERE s.sql LIKE '%AUTOINCREMENT%' GROUP BY s.name")) {
      while (rows.next()) {
        counters.add(new Counter(rows.getString(1), rows.getLong(2)));
      }
    }
    return counters;
  }

  /** The tables with a foreign key to a table that is not in the source. */
  private List<String> childrenOfOthers() throws SQLException {
    return FirstColumn.of(
        source,
        "SELECT DISTINCT s.name FROM sqlite_schema AS s, pragma_foreign_key_list(s.name) AS f"
            + " WHERE s.type = 'table' AND lower(f.\"table\") NOT IN"
            + " (SELECT lower(name) FROM sqlite_schema WHERE type = 'table')");
  }

  private long copyRows(Connection target, SchemaObject table, String name, Progress progress)
      throws SQLException, ImportException {
    ImportBatch batch = new ImportBatch("rows of " + table.name(), ImportBatch.After.TAKEN_BACK);
    try (SourceRows rows = rows(table, target);
        PreparedStatement insert =
            target.prepareStatement(ImportSql.insert(name, rows.columns()))) {
      for (List<Object> row = rows.next(); row != null; row = rows.next()) {
        SourcePosition at = rows.place();
        long chars = 0;
        for (int i = 0; i < row.size(); i++) {
          insert.setObject(i + 1, row.get(i));
          chars += sizeOf(row.get(i));
        }
        insert.addBatch();
        batch.added(insert, at, chars);
        if (batch.isSent()) {
          progress.at("table " + table.name(), ": " + at.line() + " rows");
        }
      }
      batch.send();
    }
    return batch.done();
  }

  private static long sizeOf(Object value) {
    if (value instanceof String text) {
      return text.length();
    }
    return value instanceof byte[] bytes ? bytes.length : VALUE_CHARS;
  }
}
