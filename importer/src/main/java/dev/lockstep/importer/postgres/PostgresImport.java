package dev.lockstep.importer.postgres;

import dev.lockstep.importer.api.DumpDialect;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.ImportOptions;
import dev.lockstep.importer.api.Progress;
import dev.lockstep.importer.api.ScriptOptions;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.core.ImportBatch;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpSplitter;
import dev.lockstep.importer.foreign.LargeObjects;
import dev.lockstep.importer.rights.TargetRights;
import dev.lockstep.importer.shared.Counts;
import dev.lockstep.importer.shared.TargetSettings;
import dev.lockstep.importer.sqlite.DanglingRows;
import dev.lockstep.importer.sqlite.DatabaseCopy;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Imports a dump of PostgreSQL into a database in the standard mode:
 *
 * <ol>
 *   <li>{@link OutlineReader} collects the definitions.
 *   <li>A {@link Rehearsal} finds out which of them the node accepts.
 *   <li>A dry run over the rows finds the values that would be lost. Nothing has changed so far.
 *   <li>One transaction creates the tables, the rows follow in batches, and a last transaction
 *       creates routines, views, triggers and rights. {@link Staging} makes these steps atomic.
 * </ol>
 */
public final class PostgresImport {
  private static final DumpRows.Sink DRY_RUN =
      new DumpRows.Sink() {
        @Override
        public void insert(String sql, List<Object> values, SourcePosition place) {}

        @Override
        public void execute(String sql, boolean insertsRows, SourcePosition place) {}
      };

  private final Path file;
  private final ImportOptions options;
  private final ScriptOptions choices;
  private final Connection connection;
  private final Progress progress;
  private final ImportReport report;
  private final LargeObjects largeObjects = new LargeObjects();
  private DumpOutline outline;
  private TargetNames names;

  public PostgresImport(
      Path file,
      ImportOptions options,
      ScriptOptions choices,
      Connection connection,
      Progress progress,
      ImportReport report) {
    this.file = file;
    this.options = options;
    this.choices = choices;
    this.connection = connection;
    this.progress = progress;
    this.report = report;
  }

  /** Runs the import, and returns the summary that precedes the report. */
  public String run() throws IOException, SQLException, ImportException {
    // A schema that is named after the user would otherwise hide public.
    connection.setSchema(QualifiedName.PUBLIC);
    // Otherwise any change of the catalog, even new statistics, could abort the rehearsal.
    connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    try (largeObjects;
        Staging staging = new Staging(connection)) {
      // Rows may precede those that they refer to, and tables are dropped in any order.

      Staging.switchOffForeignKeys(connection);
      readOutline();
      ImportPlan plan = rehearse();
      if (!options.acceptDataLoss()) {
        report.refuseLosses(file.toString());
      }
      if (choices.isStrict()) {
        report.refuseOmissions(file.toString());
      }
      boolean isAllNew =
          !plan.replaces
              && !outline.readsRows
              && !outline.altersOtherTables
              && outline.otherTables.isEmpty()
              && choices.fromLine() <= 1;
      return isAllNew ? importAtomically(plan, staging) : importInPlace(plan);
    }
  }

  private DumpSplitter open() throws IOException, ImportException {
    return new DumpSplitter(file, options.charset(), DumpDialect.postgresql);
  }

  private void readOutline() throws IOException, SQLException, ImportException {
    progress.at("reading " + file.getFileName(), "");
    try (DumpSplitter in = open()) {
      outline = new OutlineReader(largeObjects, report).read(in);
    }
    MergedPartitions.merge(outline.tables.values(), report);
    SerialKeys.restore(outline);
    outline.creationOrder = ForeignKeys.inline(outline);
    Set<String> present = DatabaseCopy.present(connection).keySet();
    names = new TargetNames(outline, present, report);
  }

  /** Rehearses definitions and rows, again if the rows show that a column must become a TEXT. */
  private ImportPlan rehearse() throws IOException, SQLException, ImportException {
    Set<String> textColumns = new HashSet<>();
    TargetRights target = TargetRights.of(connection);
    while (true) {
      progress.at("checking the definitions", "");
      Rehearsal rehearsal;
      try (Trial trial = new Trial(connection)) {
        rehearsal =
            new Rehearsal(
                trial, outline, names, largeObjectColumns(), textColumns, choices.fromLine());
        rehearsal.run(target);
      }
      progress.at("checking the rows", "");
      DumpRows rows =
          new DumpRows(outline, names, rehearsal.plan, UnaryOperator.identity(), rehearsal.report);
      try (DumpSplitter in = open()) {
        rows.read(in, TargetSettings.of(connection), largeObjects, DRY_RUN);
      }
      if (!textColumns.addAll(rows.needText)) {
        report.addAll(rehearsal.report);
        largeObjects.reportUnused(report);
        return rehearsal.plan;
      }
    }
  }

  private Set<String> largeObjectColumns() throws ImportException {
    Set<String> labels = new HashSet<>();
    for (String given : choices.largeObjectColumns()) {
      int dot = given.lastIndexOf('.');
      DumpName wanted = DumpName.parse(given.substring(0, Math.max(0, dot)));
      String column = given.substring(dot + 1);
      DumpName name = wanted.withDefaultSchema("public");
      List<String> found =
          outline.otherTables.contains(name)
              ? List.of(names.of(name) + "." + column)
              : outline.tables.values().stream()
                  .filter(table -> SqlNames.same(table.name.toString(), name.toString()))
                  .flatMap(table ->
                      table.columns.keySet().stream()
                          .filter(each -> SqlNames.same(each, column))
                          .map(each -> names.of(table.root().name) + "." + each))
                  .toList();
      if (found.isEmpty()) {
        throw new ImportException("--large-objects: there is no column " + given);
      }
      labels.addAll(found);
    }
    return labels;
  }

  private String importAtomically(ImportPlan plan, Staging staging) throws ImportException {
    try {
      progress.at("creating the tables", "");
      staging.begin(plan);
      long rows = sendRows(plan, staging::provisional, ImportBatch.After.TAKEN_BACK);
      if (!options.acceptDanglingRows()) {
        List<String> dangling = dangling(plan, staging::provisional);
        if (!dangling.isEmpty()) {
          throw DanglingRows.refused(file.toString(), dangling);
        }
      }
      progress.at("creating routines, views and triggers", "");
      staging.finish(plan);
      return summary(plan, rows);
    } catch (IOException | SQLException | ImportException | RuntimeException e) {
      throw staging.takenBack(e);
    }
  }

  /** Imports a dump that uses or replaces what the database has, or that reads its own rows. */
  private String importInPlace(ImportPlan plan) throws IOException, SQLException, ImportException {
    Staging.commit(connection, plan.beforeRows);
    ImportBatch.After after =
        plan.beforeRows.isEmpty() ? ImportBatch.After.GOES_ON : ImportBatch.After.TABLES_STAY;
    long rows = sendRows(plan, UnaryOperator.identity(), after);
    try {
      Staging.commit(connection, plan.afterRows);
    } catch (SQLException e) {
      throw new ImportException(
          "all rows were imported, but no routine, view or trigger: " + e.getMessage(), e);
    }
    List<String> dangling = dangling(plan, UnaryOperator.identity());
    return summary(plan, rows) + (dangling.isEmpty() ? "" : "\nNow " + String.join("\n", dangling));
  }

  private long sendRows(
      ImportPlan plan, UnaryOperator<QualifiedName> staged, ImportBatch.After after)
      throws IOException, SQLException, ImportException {
    long size = Files.size(file);
    try (DumpSplitter in = open();
        RowSender sender =
            new RowSender(
                connection,
                after,
                choices.fromLine(),
                () -> progress.at(file.getFileName().toString(), in.chars(), size))) {
      new DumpRows(outline, names, plan, staged, new ImportReport())
          .read(in, TargetSettings.of(connection), largeObjects, sender);
      return sender.finish();
    }
  }

  /** Describes the violated foreign keys from and to the tables that were created or written. */
  private List<String> dangling(ImportPlan plan, UnaryOperator<QualifiedName> staged)
      throws SQLException {
    Set<String> tables = new LinkedHashSet<>();
    tablesOf(plan).forEach(table -> tables.add(SqlNames.lower(staged.apply(table).stored())));
    return DanglingRows.around(connection, tables);
  }

  private Set<QualifiedName> tablesOf(ImportPlan plan) {
    Set<QualifiedName> tables = new LinkedHashSet<>(plan.tables);
    plan.columns.keySet().forEach(table -> tables.add(names.of(table)));
    return tables;
  }

  private String summary(ImportPlan plan, long rows) {
    StringBuilder summary = new StringBuilder(Counts.imported(tablesOf(plan).size(), rows));
    plan.counts.forEach((noun, count) ->
        summary.append(count == 0 ? "" : "\n" + Counts.withVerb(count, noun) + " created"));
    return summary.toString();
  }
}
