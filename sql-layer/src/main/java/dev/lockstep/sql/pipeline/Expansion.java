package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.ddl.plan.SequenceCalls;
import dev.lockstep.sql.lower.analytical.QueryTranslation;
import dev.lockstep.sql.routine.fold.FunctionFolding;
import dev.lockstep.sql.routine.fold.Translator;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.function.StoredCall;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * The stages of the standard mode that take a statement to SQLite's dialect. Each stage decides
 * from the tree. The text is parsed again only after a stage has changed it.
 */
record Expansion(StatementCompiler compiler) implements Translator {

  ParsedStatement of(ParsedStatement written) throws StatementException, SQLException {
    ParsedStatement statement = written;
    try {

      statement = next(statement, SequenceCalls.translate(statement, compiler.mode().catalog()));

      statement = next(statement, QueryTranslation.respelled(statement));
      statement = next(statement, CycleClauses.expand(statement, compiler.mode().catalog()));
      return statement;
    } catch (StatementException e) {
      throw e.tracedBack(statement.sql(), written.sql());
    }
  }

  /** Returns a statement with the bodies of the functions that it calls, also through views. */
  String folded(String sql) throws StatementException, SQLException {
    return new FunctionFolding(compiler.mode().catalog(), this).fold(parse(sql));
  }

  @Override
  public String lower(String sql) throws StatementException, SQLException {
    return compiler.mode().translate(of(parse(sql))).sql();
  }

  @Override
  public List<StoredCall> chooseOverloads(ParsedStatement statement, Map<String, SqlType> variables)
      throws StatementException, SQLException {
    ParsedStatement expanded = of(statement);
    try {
      return compiler.mode().chooseOverloads(expanded, variables);
    } catch (StatementException e) {
      throw e.tracedBack(expanded.sql(), statement.sql());
    }
  }

  /** Returns the input of the next stage, given the text that a stage has produced. */
  ParsedStatement next(ParsedStatement statement, String sql)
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

  static ParsedStatement parse(String sql) throws StatementException {
    return parse(sql, new ClientText());
  }

  static ParsedStatement parse(String sql, ClientText text) throws StatementException {
    try {
      return text.parse(sql);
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

  @Override
  public String textOf(String expression) throws StatementException, SQLException {
    return new CallCompiler(compiler).textOf(expression);
  }
}
