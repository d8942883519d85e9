package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.ddl.handler.SchemaChanges;
import dev.lockstep.sql.ddl.hint.Hints;
import dev.lockstep.sql.ddl.temporary.TemporarySchema;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.syntax.text.Words;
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
  public void copyGrants(String name, String newName) {
    GrantScope from = GrantScope.named(name);
    GrantScope to = GrantScope.named(newName);
    String object =
        "iif(kind <> 'table', %s, replace(object, %s, %s))"
            .formatted(
                Words.string(to.schema()), Words.string(from.prefix()), Words.string(to.prefix()));
    changeGrants(
        ("INSERT OR ABORT INTO %s (grantee, kind, object, rights) SELECT grantee, kind, %s, rights"
                + " FROM %1$s WHERE %s ON CONFLICT DO UPDATE SET rights = rights | excluded.rights")
            .formatted(AccessTable.TABLE, object, from.rowsOnAnyOrNew()));
  }

  @Override
  public void revokeGrants(String name) {
    changeGrants(
        "UPDATE OR ABORT %s SET rights = 0 WHERE %s"
            .formatted(AccessTable.TABLE, GrantScope.named(name).rowsOnAnyOrNew()));
  }

  /**
   * With OR ABORT, replicas do not take this for a change of users, which needs an administrator.
   */
  private void changeGrants(String sql) {
    statements.add(AnalyzedStatement.ofDefinition(sql));
  }

  @Override
  public void warn(String warning) {
    warnings.add(warning);
  }

  List<AnalyzedStatement> statements() {
    return new Hints("", warnings).addedTo(statements);
  }
}
