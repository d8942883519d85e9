package dev.lockstep.sql.analysis;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.text.StatementShape;
import dev.lockstep.sql.translate.mode.ColumnDeclarations;
import java.sql.SQLException;
import java.util.List;

/** Analyses definitions and TRUNCATE in the standard mode. */
final class DefinitionCompiler {
  private final StatementCompiler compiler;

  DefinitionCompiler(StatementCompiler compiler) {
    this.compiler = compiler;
  }

  /** Returns the statements that carry out a definition whose expressions have been expanded. */
  List<AnalyzedStatement> analyze(ParsedStatement definition)
      throws StatementException, SQLException {
    String sql = ColumnDeclarations.normalized(definition.sql());
    try {
      return compiler.compileOrTranslate(StatementShape.of(sql));
    } catch (StatementException e) {
      throw sql.equals(definition.sql()) ? e : e.withoutPlace();
    }
  }
}
