package dev.lockstep.sql.analysis;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.error.UntranslatableException;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.text.ClientTokens;
import dev.lockstep.sql.text.StatementShape;
import dev.lockstep.sql.translate.ddl.CompoundDefinition;
import dev.lockstep.sql.translate.ddl.DefinitionPlanner;
import dev.lockstep.sql.translate.ddl.NextValues;
import dev.lockstep.sql.translate.ddl.SequenceCalls;
import dev.lockstep.sql.translate.expand.BareFunctions;
import dev.lockstep.sql.translate.expand.Expander;
import dev.lockstep.sql.translate.expand.FurtherSchemas;
import dev.lockstep.sql.translate.expand.StatementForms;
import dev.lockstep.sql.translate.information.InformationSchema;
import dev.lockstep.sql.translate.query.QueryTranslation;
import dev.lockstep.sql.translate.type.DeclaredTypes;
import dev.lockstep.sql.translate.type.UserTypeExpander;
import java.sql.SQLException;
import java.util.List;

/**
 * Takes a statement of the standard mode through the pipeline: parse, expand, translate queries or
 * plan a definition, bind and lower. Each stage decides from the tree. The text is parsed again
 * only after a stage has changed it.
 */
final class StandardModeCompiler {
  private final StatementCompiler compiler;
  private final DefinitionCompiler definitions;
  private final LockingCompiler locks;

  StandardModeCompiler(
      StatementCompiler compiler, DefinitionCompiler definitions, LockingCompiler locks) {
    this.compiler = compiler;
    this.definitions = definitions;
    this.locks = locks;
  }

  List<AnalyzedStatement> analyze(StatementShape shape) throws StatementException, SQLException {
    return switch (shape.kind()) {
      case QUERY, DML, DDL, EXPLAIN -> analyzeEitherBrackets(shape);
      default -> List.of(compiler.compileOrRefuse(shape));
    };
  }

  /** Reads {@code x[name]} as a subscript, or if that fails, as SQLite does: as a quoted alias. */
  private List<AnalyzedStatement> analyzeEitherBrackets(StatementShape shape)
      throws StatementException, SQLException {
    try {
      return analyzeTree(shape);
    } catch (StatementException failure) {
      String withNames = ClientTokens.withBracketsAsQuotes(shape.sql());
      if (withNames.equals(shape.sql())) {
        throw failure;
      }
      try {
        return analyzeTree(StatementShape.of(withNames));
      } catch (StatementException alsoInvalid) {
        throw failure;
      }
    }
  }

  private List<AnalyzedStatement> analyzeTree(StatementShape shape)
      throws StatementException, SQLException {
    ParsedStatement written;
    try {
      written = parse(shape.sql());
    } catch (StatementException e) {
      // The text may be in SQLite's dialect, apart from a locking clause.
      AnalyzedStatement locking = locks.analyze(shape);
      if (locking == null) {
        throw SyntaxErrors.explained(e, shape, compiler.sqlite());
      }
      return List.of(locking);
    }

    FurtherSchemas.refuseIn(written.tree());
    if (CompoundDefinition.isCompound(written.tree())) {
      return definitions.inParts(written);
    }
    AnalyzedStatement locking = locks.analyze(written);
    if (locking != null) {
      return List.of(locking);
    }
    // The leader recognises this UPDATE by its text, so it is not lowered.
    String nextValue =
        NextValues.asUpdate(written.sql(), written.tree(), compiler.mode().catalog());
    return nextValue == null
        ? translate(written)
        : List.of(compiler.compileOrRefuse(StatementShape.of(nextValue)));
  }

  private List<AnalyzedStatement> translate(ParsedStatement written)
      throws StatementException, SQLException {
    ParsedStatement statement = written;
    try {
      statement = next(statement, InformationSchema.expand(statement, compiler.connection()));
      statement =
          next(statement, UserTypeExpander.expand(statement, compiler.mode().catalog().types()));
      statement = next(statement, SequenceCalls.translate(statement, compiler.mode().catalog()));
      statement =
          next(statement, DeclaredTypes.withStoredNames(statement, compiler.mode().catalog()));
      statement = next(statement, NextValues.withCalls(statement.sql(), statement.tree()));
      statement = next(statement, BareFunctions.expand(statement, compiler.mode().catalog()));
      statement = next(statement, StatementForms.expand(statement, compiler.mode().catalog()));
      statement = next(statement, Expander.expand(statement));
      statement = next(statement, withQueriesTranslated(statement));
      return DefinitionPlanner.plans(statement.tree())
          ? definitions.analyze(statement)
          : List.of(new Lowering(compiler).ofStatement(statement));
    } catch (StatementException e) {
      throw e.tracedBack(statement.sql(), written.sql());
    }
  }

  private String withQueriesTranslated(ParsedStatement statement)
      throws StatementException, SQLException {
    try {
      return QueryTranslation.translate(statement, compiler.mode().catalog());
    } catch (UntranslatableException e) {
      throw e.asRefusal();
    } catch (SQLException e) {
      throw new StatementException(SqliteCompiler.statementError(e));
    }
  }

  /** Returns the input of the next stage, given the text that a stage has produced. */
  private ParsedStatement next(ParsedStatement statement, String sql)
      throws StatementException, SQLException {
    if (sql.equals(statement.sql())) {
      return statement;
    }
    try {
      compiler.sqlite().checkText(StatementShape.of(sql));
      return parse(sql);
    } catch (StatementException e) {
      throw e.tracedBack(sql, statement.sql());
    }
  }

  private static ParsedStatement parse(String sql) throws StatementException {
    try {
      return ParsedStatement.of(sql, Dialect.EXTENDED);
    } catch (StatementException failure) {
      ParsedStatement statement =
          failure.error().sqlState().equals(Refusal.SYNTAX) ? inSqlitesDialect(sql) : null;
      if (statement == null) {
        throw failure;
      }
      return statement;
    }
  }

  /**
   * Parses a text that uses a word such as OFFSET as a name, or returns null. Tables are excepted:
   * SQLite would take a misplaced AUTO_INCREMENT for a part of the type.
   */
  private static ParsedStatement inSqlitesDialect(String sql) {
    try {
      ParsedStatement statement = ParsedStatement.of(sql, Dialect.UNAMBIGUOUS_SQLITE);
      return statement.tree() instanceof Definition.CreateTable
              || statement.tree() instanceof Definition.AlterTable
          ? null
          : statement;
    } catch (StatementException invalid) {
      return null;
    }
  }
}
