package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.ddl.mode.ColumnDeclarations;
import dev.lockstep.sql.pipeline.sqlitemode.StandardSql;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ModeEffects;
import dev.lockstep.sql.pipeline.statement.OneTimeWarning;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.TwoPhaseUpdate;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Analyses a statement in SQLite's mode. What SQLite accepts runs as it is. Only what SQLite
 * rejects is translated.
 */
final class SqliteModeCompiler {
  /**
   * The SQLSTATEs with which SQLite may reject valid standard SQL that it does not support. After
   * such an error, translating the statement may help.
   */
  private static final Set<String> MAYBE_STANDARD =
      Set.of(
          Refusal.SYNTAX,
          Refusal.NO_SUCH_COLUMN,
          SqlState.UNDEFINED_FUNCTION.code(),
          SqlState.GROUPING_ERROR.code(),
          SqlState.WINDOWING_ERROR.code(),
          SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION.code());

  private final StatementCompiler compiler;
  private final DefinitionCompiler definitions;
  private final LockingCompiler locks;
  private boolean translating;

  SqliteModeCompiler(
      StatementCompiler compiler, DefinitionCompiler definitions, LockingCompiler locks) {
    this.compiler = compiler;
    this.definitions = definitions;
    this.locks = locks;
  }

  List<AnalyzedStatement> analyze(StatementShape shape) throws StatementException, SQLException {
    try {
      AnalyzedStatement compiled = compiler.compile(shape);
      return SystemStatements.readsNothingElse(compiled)
          ? List.of(compiled)
          : definitions.executable(shape, withWarning(shape, compiled));
    } catch (SQLException e) {
      return analyzeRejected(shape, SqliteCompiler.statementError(e));
    }
  }

  private List<AnalyzedStatement> analyzeRejected(StatementShape shape, SqlError error)
      throws StatementException, SQLException {
    if (!compiler.hasSystem() && SystemStatements.isMeantBy(error)) {
      throw new StatementException(error);
    }
    String requoted =
        shape.sql().contains("\\'") ? ClientTokens.withStandardQuotes(shape.sql()) : shape.sql();
    if (!requoted.equals(shape.sql())) {
      // SQLite has ended an E'…' string at an escaped quote.
      try {
        return compiler.analyze(requoted);
      } catch (StatementException e) {
        throw e.tracedBack(requoted, shape.sql());
      }
    }
    List<AnalyzedStatement> parts = definitions.ifCompound(shape);
    if (parts != null) {
      return parts;
    }
    AnalyzedStatement locking = locks.analyze(shape);
    if (locking != null) {
      return List.of(locking);
    }
    List<String> translation = translate(shape, error);
    if (translation != null && !translation.get(0).equals(shape.sql())) {
      try {
        List<AnalyzedStatement> analyzed = analyzeTranslation(translation);
        return shape.word(0).equals("TRUNCATE")
            ? List.of(compiler.sqlite().guard(analyzed.get(0)))
            : analyzed;
      } catch (StatementException e) {
        // After a syntax error, the translation's error is the real one.
        if (error.sqlState().equals(Refusal.SYNTAX)) {
          throw e.tracedBack(translation.get(0), shape.sql());
        }
      }
    }
    throw compiler.sqlite().refusal(shape, error);
  }

  /** Returns null if a translation cannot help. */
  private List<String> translate(StatementShape shape, SqlError error)
      throws StatementException, SQLException {
    if (translating || !(isMaybeStandard(error) || isPositionInColumn(shape, error))) {
      return null;
    }
    try {
      return StandardSql.translate(shape.sql(), error, compiler.mode().catalog());
    } catch (StatementException e) {
      throw e.error().message().startsWith(error.message())
          ? new StatementException(e.error(), e.probe(), compiler.sqlite().place(shape, error))
          : e;
    }
  }

  private List<AnalyzedStatement> analyzeTranslation(List<String> translation)
      throws StatementException, SQLException {
    translating = true;
    try {
      String onePhase = TwoPhaseUpdate.without(translation.get(0));
      if (!onePhase.equals(translation.get(0))) {
        // Only this form has all the errors.
        compiler.analyze(onePhase);
      }
      List<AnalyzedStatement> analyzed = new ArrayList<>(compiler.analyze(translation.get(0)));
      translation.stream().skip(1).map(AnalyzedStatement::ofDefinition).forEach(analyzed::add);
      return analyzed;
    } finally {
      translating = false;
    }
  }

  /**
   * Whether translating the statement from standard SQL might fix the error. Errors about Oracle's
   * DUAL table also qualify.
   */
  private static boolean isMaybeStandard(SqlError error) {
    return MAYBE_STANDARD.contains(error.sqlState())
        || SqlNames.same("no such table: dual", error.message());
  }

  /** Whether SQLite may have taken the column in {@code POSITION('a' IN name)} for a table. */
  private static boolean isPositionInColumn(StatementShape shape, SqlError error) {
    return error.sqlState().equals(SqlState.UNDEFINED_TABLE.code())
        && IntStream.range(0, shape.tokens().size())
            .dropWhile(i -> !shape.word(i).equals("POSITION") || !shape.isSymbol(i + 1, '('))
            .anyMatch(i -> shape.word(i).equals("IN") && !shape.isSymbol(i + 1, '('));
  }

  private AnalyzedStatement withWarning(StatementShape shape, AnalyzedStatement compiled)
      throws SQLException {
    String warning =
        switch (shape.kind()) {
          case DDL -> ColumnDeclarations.warning(shape);
          case QUERY, DML -> quotedNameWarning(shape);
          default -> null;
        };
    List<OneTimeWarning> pending = compiler.mode().warnings().pendingFor(shape);
    return warning == null && pending.isEmpty()
        ? compiled
        : compiled.withMode(
            ModeEffects.ofWarnings(Stream.ofNullable(warning).toList(), pending),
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
        compiler.connection().prepareStatement(strict).close();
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
