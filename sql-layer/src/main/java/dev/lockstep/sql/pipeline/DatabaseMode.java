package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.bind.SchemaViews;
import dev.lockstep.sql.bind.tree.BoundStatement;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.information.InformationSchema;
import dev.lockstep.sql.ddl.mode.ModeSwitch;
import dev.lockstep.sql.ddl.mode.ModeWarnings;
import dev.lockstep.sql.ddl.mode.TypedDefinitions;
import dev.lockstep.sql.ddl.plan.ColumnTyping;
import dev.lockstep.sql.pipeline.standard.StandardTranslator;
import dev.lockstep.sql.pipeline.standard.TranslatedStatement;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.stored.TableDigests;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.function.StoredCall;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A database's SQL mode, with the catalog that its translations share and the digests that tie them
 * to the schema. An instance is valid until the schema changes.
 */
final class DatabaseMode {

  private final Connection connection;
  private final Catalog catalog;
  private final boolean standard;
  private final ModeWarnings warnings;
  private final StandardTranslator translator;
  private final TypedDefinitions definitions;

  /** The cached schema digest; 0 until first computed. */
  private int schemaDigest;

  /** The cached catalog digest; 0 until first computed. */
  private int catalogDigest;

  /** How many translations have taken rows from the views of the catalog. */
  private int catalogReads;

  /** The cached {@link TableDigests}, or null. */
  private Map<String, Integer> tableDigests;

  DatabaseMode(Catalog catalog, ModeWarnings warnings) {
    this.catalog = catalog;
    this.connection = catalog.connection();

    this.warnings = warnings;
    this.standard = catalog.convertsValues();
    this.translator = new StandardTranslator(catalog);
    this.definitions = new TypedDefinitions(catalog, translator);
  }

  ModeWarnings warnings() {
    return warnings;
  }

  boolean isStandard() {
    return standard;
  }

  Catalog catalog() {
    return catalog;
  }

  StandardTranslator translator() {
    return translator;
  }

  TypedDefinitions definitions() {
    return definitions;
  }

  ColumnTyping typing() {
    return standard ? definitions : ColumnTyping.NONE;
  }

  /**
   * Returns a checksum of the schema, which keeps statements that were rewritten for one schema
   * from running under another. Returns 0 if none of the statements depends on the schema.
   */
  int schemaDigest(List<AnalyzedStatement> text, boolean readsCatalog) throws SQLException {
    if (!readsCatalog && text.stream().noneMatch(this::reliesOnSchema)) {
      return 0;
    }
    if (schemaDigest == 0) {
      schemaDigest = SqlMode.schemaDigest(connection);
    }
    return schemaDigest;
  }

  int catalogDigest() throws SQLException {
    if (catalogDigest == 0) {
      catalogDigest = SqlMode.catalogDigest(connection);
    }
    return catalogDigest;
  }

  /** Binds and lowers a statement of the standard mode. */
  TranslatedStatement translate(ParsedStatement statement) throws StatementException, SQLException {
    InformationSchema views = InformationSchema.of(statement, catalog);
    if (views == null) {
      return translator.translate(statement);
    }
    try {
      return translator.translate(statement, views);
    } finally {
      catalogReads += views.wasRead() ? 1 : 0;
    }
  }

  BoundStatement bind(ParsedStatement statement) throws StatementException, SQLException {
    InformationSchema views = InformationSchema.of(statement, catalog);
    return translator.bind(statement, views == null ? SchemaViews.NONE : views);
  }

  /** See {@link StandardTranslator#chooseOverloads}. */
  List<StoredCall> chooseOverloads(ParsedStatement statement, Map<String, SqlType> variables)
      throws StatementException, SQLException {
    InformationSchema views = InformationSchema.of(statement, catalog);
    return translator.chooseOverloads(
        statement, views == null ? SchemaViews.NONE : views, variables);
  }

  int catalogReads() {
    return catalogReads;
  }

  /**
   * Returns the digest of the table that a write was translated for, or 0 if it needs none. In the
   * standard mode, the {@link #schemaDigest} serves instead.
   */
  int tableDigest(String typed, AnalyzedStatement analyzed) throws SQLException {
    boolean writes = analyzed.kind() == StatementKind.DML || analyzed.kind() == StatementKind.DDL;
    if (standard || !writes || analyzed.sql().equals(typed)) {
      return 0;
    }
    String table = TableDigests.reliedOnBy(StatementShape.of(typed));
    if (table == null) {
      return 0;
    }
    if (tableDigests == null) {
      tableDigests = TableDigests.ofAllTables(connection);
    }
    return tableDigests.getOrDefault(table, 0);
  }

  private boolean reliesOnSchema(AnalyzedStatement statement) {
    if (statement.program() != null) {
      return true;
    }
    if (!standard) {
      return DatabaseSettings.isSwitch(statement.sql());
    }
    return switch (statement.kind()) {
      case DML, DDL -> true;
      // After these, as after DDL, only the digest guards the queries of a transaction.
      case PRAGMA_WRITE, MAINTENANCE, ACCESS -> true;
      case QUERY -> statement.lock() != null || (statement.writes() && isTranslated(statement));
      default -> false;
    };
  }

  /** A plain call for a named lock needs no digest, so that it can wait through a migration. */
  private static boolean isTranslated(AnalyzedStatement query) {
    return query.callerView() != null
        || (query.mode().isRewritten() && !query.mode().originalSql().equals(query.sql()));
  }

  /**
   * Returns the statements to run for {@code change}, a statement that changes users or settings.
   * Normally that is only {@code change} itself. If it enables the standard SQL mode, the
   * statements that convert the database come first.
   */
  List<AnalyzedStatement> withSwitch(AnalyzedStatement change)
      throws StatementException, SQLException {
    if (standard || !DatabaseSettings.isSwitch(change.sql())) {
      return List.of(change);
    }
    return Stream.concat(
            ModeSwitch.statements(connection).stream().map(AnalyzedStatement::ofDefinition),
            Stream.of(change))
        .toList();
  }
}
