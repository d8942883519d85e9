package dev.lockstep.sql.analysis;

import dev.lockstep.sql.catalog.SqlCatalog;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.rules.TextRules;
import dev.lockstep.sql.runtime.feed.FeedStatement;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.stored.TableDigests;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.statement.ModeEffects;
import dev.lockstep.sql.statement.OneTimeWarning;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.StatementKind;
import dev.lockstep.sql.text.StatementShape;
import dev.lockstep.sql.text.Words;
import dev.lockstep.sql.translate.ddl.ColumnTyping;
import dev.lockstep.sql.translate.expand.Expander;
import dev.lockstep.sql.translate.mode.ColumnDeclarations;
import dev.lockstep.sql.translate.mode.ModeSwitch;
import dev.lockstep.sql.translate.mode.ModeWarnings;
import dev.lockstep.sql.translate.mode.TypedDefinitions;
import dev.lockstep.sql.translate.rewrite.RewrittenStatement;
import dev.lockstep.sql.translate.rewrite.StatementRewriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Applies the database's SQL mode to a statement, before and after SQLite compiles the statement.
 * The standard mode rewrites the SQL; the SQLite mode only adds warnings. An instance is valid
 * until the schema changes.
 */
final class ModeCompiler {

  private final Connection connection;
  private final SqliteCompiler sqlite;
  private final SqlCatalog catalog;
  private final boolean standard;
  private final ModeWarnings warnings;
  private final StatementRewriter rewriter;
  private final TypedDefinitions definitions;

  /** The cached schema digest; 0 until first computed. */
  private int schemaDigest;

  /** The cached {@link TableDigests}, or null. */
  private Map<String, Integer> tableDigests;

  ModeCompiler(Connection connection, SqliteCompiler sqlite, ModeWarnings warnings)
      throws SQLException {
    this.catalog = new SqlCatalog(connection, SqlMode.isStandard(connection));
    this.connection = connection;
    this.sqlite = sqlite;
    this.warnings = warnings;
    this.standard = catalog.convertsValues();
    this.rewriter = new StatementRewriter(catalog);
    this.definitions = new TypedDefinitions(connection, catalog, rewriter);
  }

  ModeWarnings warnings() {
    return warnings;
  }

  boolean isStandard() {
    return standard;
  }

  SqlCatalog catalog() {
    return catalog;
  }

  ColumnTyping typing() {
    return standard ? definitions : ColumnTyping.NONE;
  }

  /**
   * Returns a checksum of the schema, which keeps statements that were rewritten for one schema
   * from running under another. Returns 0 if none of the statements depends on the schema.
   */
  int schemaDigest(List<AnalyzedStatement> text) throws SQLException {
    if (text.stream().noneMatch(this::reliesOnSchema)) {
      return 0;
    }
    if (schemaDigest == 0) {
      schemaDigest = SqlMode.schemaDigest(connection);
    }
    return schemaDigest;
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
    if (!standard) {
      return DatabaseSettings.isSwitch(statement.sql());
    }
    return switch (statement.kind()) {
      case DML, DDL -> true;
      // After these, as after DDL, only the digest guards the queries of a transaction.
      case PRAGMA_WRITE, MAINTENANCE, ACCESS -> true;
      default -> false;
    };
  }

  /**
   * Preprocesses a statement before it is compiled or translated. In the standard SQL mode, this
   * replaces syntax that SQLite cannot parse, such as {@code x::date}.
   */
  StatementShape prepare(StatementShape shape) throws StatementException {
    if (shape.word(1).equals("VIEW")
        && SqlNames.same(SqlMode.MARKER_VIEW, TextRules.definedName(shape))) {
      return StatementShape.of(SqlMode.SWITCH);
    }
    if (!standard
        || AccessStatements.isMeantBy(shape)
        || ExplainLockstep.isMeantBy(shape)
        || FeedStatement.isMeantBy(shape.sql())) {
      return shape;
    }

    ParsedStatement parsed;
    try {
      parsed = ParsedStatement.of(shape.sql(), Dialect.EXTENDED);
    } catch (StatementException e) {
      return shape;
    }
    String sql = Expander.expand(parsed);

    return sql.equals(shape.sql()) ? shape : StatementShape.of(sql);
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

  /**
   * Applies the SQL mode to a compiled statement and returns the statements to run in its place.
   */
  List<AnalyzedStatement> finish(StatementShape shape, AnalyzedStatement compiled)
      throws StatementException, SQLException {
    if (!standard) {
      return List.of(withWarning(shape, compiled));
    }
    try {
      return switch (compiled.kind()) {
        case DDL -> definition(shape, compiled);
        // Do not rewrite a query for a sequence's next value: the leader recognises such a query by
        // its SQL.
        case QUERY, DML, EXPLAIN ->
            List.of(SequenceUpdate.queryOf(compiled.sql()) == null ? rewrite(compiled) : compiled);
        default -> List.of(compiled);
      };
    } catch (SQLException e) {
      throw new StatementException(SqliteCompiler.statementError(e));
    }
  }

  private List<AnalyzedStatement> definition(StatementShape shape, AnalyzedStatement compiled)
      throws StatementException, SQLException {
    definitions.checkDependents(shape.sql(), TextRules.definedName(shape));
    List<String> parts = definitions.rewrite(shape.sql());
    if (parts == null) {
      return List.of(rewrite(compiled));
    }
    if (compiled.parameterCount() > 0) {
      throw Refusal.unsupported(
          "in the standard mode, CREATE TABLE … AS takes no parameters; use INSERT … SELECT");
    }
    return Stream.concat(
            Stream.of(recompile(compiled, parts.get(0)).withPlain(compiled.plain())),
            parts.stream().skip(1).map(AnalyzedStatement::ofDefinition))
        .toList();
  }

  private AnalyzedStatement rewrite(AnalyzedStatement original)
      throws StatementException, SQLException {
    RewrittenStatement rewritten = rewriter.rewrite(original.sql());
    AnalyzedStatement compiled = recompile(original, rewritten.sql());
    return new BoundStatement(original.sql(), rewritten, rewriter.assumptions())
        .appliedTo(compiled);
  }

  private AnalyzedStatement recompile(AnalyzedStatement original, String sql)
      throws StatementException, SQLException {
    return sql.equals(original.sql()) ? original : sqlite.compile(StatementShape.of(sql));
  }

  private AnalyzedStatement withWarning(StatementShape shape, AnalyzedStatement compiled)
      throws SQLException {
    String warning =
        switch (shape.kind()) {
          case DDL -> ColumnDeclarations.warning(shape);
          case QUERY, DML -> quotedNameWarning(shape);
          default -> null;
        };
    List<OneTimeWarning> pending = warnings.pendingFor(shape);
    return warning == null && pending.isEmpty()
        ? compiled
        : compiled.withMode(
            new ModeEffects(
                null,
                List.of(),
                List.of(),
                Stream.ofNullable(warning).toList(),
                pending,
                List.of()),
            compiled.columns());
  }

  /**
   * Returns a warning if SQLite treats an unknown double-quoted name as a string literal, or else
   * null. The check compiles the statement with backticks instead, in which unknown names are
   * errors.
   */
  private String quotedNameWarning(StatementShape shape) throws SQLException {
    if (shape.sql().indexOf('"') < 0) {
      return null;
    }
    Words words = new Words(shape.sql(), shape.tokens());
    String strict =
        words.replaceEach(i -> mayBecomeText(shape, i) ? Words.name(shape.text(i)) : null);
    try {
      if (!strict.equals(shape.sql())) {
        connection.prepareStatement(strict).close();
      }
      return null;
    } catch (SQLException e) {
      return SqliteCompiler.statementError(e).message()
          + "; SQLite takes the name in double quotes for a text. After "
          + SqlMode.SWITCH
          + " this is an error";
    }
  }

  private static boolean mayBecomeText(StatementShape shape, int index) {
    return index > 0
        && shape.sql().charAt(shape.tokens().get(index).start()) == '"'
        && !shape.isSymbol(index - 1, '.')
        && !shape.isSymbol(index + 1, '.');
  }
}
