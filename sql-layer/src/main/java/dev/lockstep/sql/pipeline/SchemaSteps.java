package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.ddl.handler.SchemaChanges;
import dev.lockstep.sql.ddl.hint.Hints;
import dev.lockstep.sql.ddl.temporary.TemporarySchema;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.StatementException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Collects the translations of the steps of one statement on schemas. */
final class SchemaSteps implements SchemaChanges.Steps {
  private final ScriptSchema schema;
  private final TemporarySchema.Translator translator;
  private final List<AnalyzedStatement> statements = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  SchemaSteps(ScriptSchema schema, TemporarySchema.Translator translator) {
    this.schema = schema;
    this.translator = translator;
  }

  @Override
  public void define(String sql) throws StatementException, SQLException {
    try {
      statements.addAll(translator.translate(sql));
    } catch (StatementException e) {
      throw e.withoutPlace();
    }
  }

  @Override
  public void addVerbatim(String sql) {
    schema.addVerbatim(sql);
    statements.addAll(schema.takeStatements());
  }

  @Override
  public void warn(String warning) {
    warnings.add(warning);
  }

  List<AnalyzedStatement> statements() {
    return new Hints("", warnings).addedTo(statements);
  }
}
