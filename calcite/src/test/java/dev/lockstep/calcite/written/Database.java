package dev.lockstep.calcite.written;

import dev.lockstep.sql.catalog.CatalogRow;
import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.StoredCatalog;
import dev.lockstep.sql.ddl.source.CreateText;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.stored.ObjectTable;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.stored.WrittenTexts;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.text.Words;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A database without a node. It runs each text atomically, as a replica would. */
final class Database implements AutoCloseable {
  private final SqliteWriter writer;
  private final StatementAnalyzer analyzer;

  Database(Path file) throws SQLException {
    writer = SqliteWriter.open(file);
    writer.offerSequences();
    writer.offerAllFunctions();
    writer.createInternalTable(AccessTable.CREATE_TABLE);
    analyzer = StatementAnalyzer.open(file);
  }

  static Database inStandardMode(Path file) throws Exception {
    Database database = new Database(file);
    database.run(SqlMode.SWITCH);
    return database;
  }

  Analysis analyze(String sql) throws StatementException, SQLException {
    return analyzer.analyze(sql);
  }

  void run(String sql) throws StatementException, SQLException {
    apply(analyze(sql));
  }

  void run(String sql, ClientOptions options) throws StatementException, SQLException {
    apply(analyzer.in(options).analyze(sql));
  }

  /**
   * Creates an object as an earlier release has stored it.
   *
   * @param written null if the object has no text
   * @param dialect null if the stored catalog does not tell it
   */
  void plant(String stored, String written, String dialect) throws SQLException {
    List<String> updates = new ArrayList<>();
    if (written != null) {
      updates.add(WrittenTexts.store(stored, written));
    }
    CreateText object = CreateText.of(stored, Dialect.SQLITE);
    boolean isTrigger = object.kind().equals("TRIGGER");
    if (dialect != null) {
      updates.add(ObjectTable.add(object.name(), isTrigger));
      updates.add(
          ObjectTable.change(object.name(), isTrigger, "dialect = " + Words.string(dialect)));
    }
    apply(
        new Analysis(
            List.of(AnalyzedStatement.ofDefinition(stored)),
            Analysis.NO_VERSION,
            0,
            0,
            Map.of(),
            Map.of(0, updates)));
  }

  List<String> migrations() throws StatementException, SQLException {
    return analyzer.migrations();
  }

  /** Runs a text as a cluster of log format 3 does. */
  void runWithoutTexts(String sql) throws StatementException, SQLException {
    apply(new Analysis(analyze(sql).statements()), /* storesCatalog= */ false);
  }

  void apply(Analysis analysis) throws SQLException {
    apply(analysis, /* storesCatalog= */ true);
  }

  private void apply(Analysis analysis, boolean storesCatalog) throws SQLException {
    writer.control("BEGIN");
    try {
      if (storesCatalog && SqlMode.isStandard(writer.connection())) {
        ObjectTable.create(writer);
      }
      for (int i = 0; i < analysis.statements().size(); i++) {
        if (analysis.statements().get(i).access() == null) {
          writer.beginStatement(0, 0, 0);
          try (Statement statement = writer.connection().createStatement()) {
            statement.execute(analysis.statements().get(i).sql());
          }
        }
        for (String update : analysis.textUpdates().getOrDefault(i, List.of())) {
          if (WrittenTexts.isUpdate(update)) {
            WrittenTexts.update(writer, update);
          } else {
            ObjectTable.create(writer);
            ObjectTable.update(writer.connection(), update);
          }
        }
      }
      if (storesCatalog && ObjectTable.exists(writer.connection())) {
        ObjectTable.reconcile(writer.connection());
      }
      writer.control("COMMIT");
    } catch (SQLException e) {
      writer.control("ROLLBACK");
      writer.forgetSchema();
      throw e;
    }
    analyzer.schemaChanged(writer.schemaVersion());
  }

  /** Returns the rows of a client's query, with spaces between their values. */
  List<String> query(String sql) throws StatementException, SQLException {
    return queryFile(analyze(sql).statements().get(0).sql());
  }

  List<String> queryFile(String sql) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = writer.connection().createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      while (row.next()) {
        List<String> values = new ArrayList<>();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
          values.add(row.getString(i));
        }
        rows.add(String.join(" ", values));
      }
    }
    return rows;
  }

  void updateFile(String sql) throws SQLException {
    writer.execute(sql);
  }

  Schema schema() throws SQLException {
    return new SchemaReader().read(writer.connection());
  }

  Map<ObjectId, CatalogRow> storedRows() throws SQLException {
    return StoredCatalog.read(writer.connection());
  }

  String text(String name) throws StatementException, SQLException {
    return query("SELECT sql FROM sqlite_schema WHERE name = " + Words.string(name)).get(0);
  }

  /** Returns the texts of all objects, tables first. */
  List<String> texts() throws StatementException, SQLException {
    return query(
        "SELECT sql FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*' ORDER BY type <> 'table',"
            + " rowid");
  }

  @Override
  public void close() throws SQLException {
    try (writer) {
      analyzer.close();
    }
  }
}
