package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.pipeline.standard.TranslatedStatement;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.Variant;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The last stages of the standard mode: binds and lowers a statement, and compiles the result. */
record Lowering(StatementCompiler compiler) {

  /** Lowers a query, a change of rows, EXPLAIN, or CREATE VIEW, INDEX or TRIGGER. */
  AnalyzedStatement ofStatement(ParsedStatement statement) throws StatementException, SQLException {
    return checked(statement, translate(statement));
  }

  /**
   * Lowers the query of CREATE TABLE … AS. It becomes part of an INSERT, so it may call {@code
   * nextval()} where a query on its own may not.
   */
  TranslatedStatement ofTableQuery(ParsedStatement query) throws StatementException, SQLException {
    TranslatedStatement lowered = translate(query);
    if (!NextValueFunction.isCalledBy(lowered.sql())) {
      checked(query, lowered);
    }
    return lowered;
  }

  private TranslatedStatement translate(ParsedStatement statement)
      throws StatementException, SQLException {
    try {
      return compiler.mode().translate(statement);
    } catch (SQLException e) {
      throw new StatementException(SqliteCompiler.statementError(e));
    }
  }

  private AnalyzedStatement checked(ParsedStatement statement, TranslatedStatement lowered)
      throws StatementException, SQLException {
    try {
      return compile(statement, lowered).withVariants(variants(statement, lowered));
    } catch (StatementException e) {
      throw e.tracedBack(lowered.sql(), statement.sql());
    }
  }

  private AnalyzedStatement compile(ParsedStatement statement, TranslatedStatement lowered)
      throws StatementException, SQLException {
    AnalyzedStatement compiled = compiler.compileOrRefuse(StatementShape.of(lowered.sql()));
    return new ModeFacts(statement.sql(), lowered).appliedTo(compiled);
  }

  /** Values are converted before a variant is chosen, so it must convert them alike. */
  private List<Variant> variants(ParsedStatement statement, TranslatedStatement general)
      throws StatementException, SQLException {
    List<Variant> variants = new ArrayList<>();
    for (var entry : general.variants().entrySet()) {
      TranslatedStatement special = entry.getValue();
      if (!special.sql().equals(general.sql())
          && special.parameters().equals(general.parameters())
          && general.checks().containsAll(special.checks())) {
        variants.add(new Variant(entry.getKey(), compile(statement, special)));
      }
    }
    return variants;
  }
}
