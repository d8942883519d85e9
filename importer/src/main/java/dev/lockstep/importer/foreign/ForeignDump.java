package dev.lockstep.importer.foreign;

import dev.lockstep.importer.api.DumpDialect;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.Progress;
import dev.lockstep.importer.core.ColumnKind;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.core.StatementSource;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpSplitter;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.importer.shared.Counts;
import dev.lockstep.importer.shared.TargetSettings;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A dump of MySQL, or one of PostgreSQL for a database in SQLite's mode, seen as statements in
 * SQLite's dialect. The file is read three times, by one thread:
 *
 * <ol>
 *   <li>{@link #readSchema} collects the definitions. A dump adds keys after the rows, but SQLite
 *       needs them in CREATE TABLE.
 *   <li>The first reader is a dry run, which completes the report.
 *   <li>The second reader yields the statements to execute.
 * </ol>
 *
 * <p>{@link #finish} then adds the views.
 */
public final class ForeignDump implements AutoCloseable {
  private final Path file;
  private final Charset charset;
  private final Connection target;
  private final DumpContext context;

  private final Map<DumpTable, TableWriter> tables = new LinkedHashMap<>();

  /**
   * Prepares to translate a dump.
   *
   * @param target the database to import into, which only {@link #finish} changes
   * @param report records everything that the translation changes, omits or loses
   */
  public ForeignDump(
      Path file, Charset charset, DumpDialect dialect, Connection target, ImportReport report)
      throws SQLException {
    this.file = file;
    this.charset = charset;
    this.target = target;
    this.context =
        new DumpContext(
            dialect, TargetSettings.of(target), new DumpSchema(target), new LargeObjects(), report);
  }

  /**
   * Reads and translates the dump's DDL statements.
   *
   * @param largeObjectColumns columns, as TABLE.COLUMN, that hold numbers of large objects although
   *     their type is not oid
   */
  public void readSchema(List<String> largeObjectColumns, Progress progress)
      throws IOException, SQLException, ImportException {
    try (DefinitionProbe probe = new DefinitionProbe(target)) {

      collect(progress);
      DumpSchema schema = context.schema();
      Partitions.merge(schema.tables(), context.report());
      Identities.assign(context);
      schema.assignTargetNames(context.report());
      for (String column : largeObjectColumns) {
        markLargeObjects(column);
      }
      for (DumpTable table : schema.tables()) {
        if (table.partitionOf == null) {
          tables.put(table, new TableWriter(context, table, probe));
        }
      }
    }
  }

  private void collect(Progress progress) throws IOException, SQLException, ImportException {
    SchemaCollector collector = new SchemaCollector(context);
    long size = Files.size(file);
    try (DumpSplitter in = new DumpSplitter(file, charset, context.dialect())) {
      for (DumpTokens next = in.nextStatement(); next != null; next = in.nextStatement()) {
        context.report().setLine(in.place().line());
        try {
          collector.read(next);
        } catch (ImportException e) {
          throw e.at(in.place());
        }
        progress.at("checking " + file.getFileName(), in.chars(), size);
      }
      context.report().setLine(0);
      if (in.lacksClosingComment()) {
        context.report().lost("the end of the dump: its closing comment is missing");
      }
    }
  }

  private void markLargeObjects(String name) throws ImportException {
    int dot = name.lastIndexOf('.');
    DumpName tableName = DumpName.parse(name.substring(0, Math.max(0, dot)));
    DumpTable table = context.schema().findTable(tableName.withDefaultSchema("public"));
    DumpColumn column = table == null ? null : table.root().findColumn(name.substring(dot + 1));
    if (column == null) {
      throw new ImportException("--large-objects: there is no column " + name);
    }
    String type = column.type.kind() == ColumnKind.TEXT ? "TEXT" : "BLOB";
    column.type = DumpType.of(type).written(DumpType.Notation.LARGE_OBJECT);
  }

  /** Begins a pass over the translated statements. */
  public StatementSource open() throws IOException, ImportException {
    return new DumpTranslator(new DumpSplitter(file, charset, context.dialect()), context, tables);
  }

  public boolean hasViews() {
    return !context.schema().views.isEmpty();
  }

  /**
   * Creates the views. Call this once the target has the tables and rows.
   *
   * @return a line for the import's summary; empty if nothing was created
   */
  public String finish() throws ImportException {
    try {
      int views = new LateViews(context, target).create();
      return views == 0 ? "" : "\n" + Counts.withVerb(views, "view") + " created";
    } catch (SQLException e) {
      throw new ImportException(
          "all rows were imported, but views may be missing: "
              + e.getMessage()
              + context.report().text(),
          e);
    }
  }

  @Override
  public void close() throws IOException {
    context.largeObjects().close();
  }
}
