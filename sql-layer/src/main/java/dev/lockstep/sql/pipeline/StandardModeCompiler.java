package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.bind.describe.Descriptions;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.ddl.handler.MaterializedViewRules;
import dev.lockstep.sql.ddl.plan.CompoundDefinition;
import dev.lockstep.sql.ddl.plan.DefinitionPlanner;
import dev.lockstep.sql.ddl.plan.NextValues;
import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.facts.bytecode.TableNames;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.CallerView;
import dev.lockstep.sql.pipeline.statement.ModeEffects;
import dev.lockstep.sql.routine.fold.DefinitionFolding;
import dev.lockstep.sql.routine.fold.FunctionFolding;
import dev.lockstep.sql.routine.fold.LateDefaults;
import dev.lockstep.sql.routine.fold.PathRestrictions;
import dev.lockstep.sql.routine.fold.TriggerFolding;
import dev.lockstep.sql.routine.trigger.DerivedRights;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.FurtherSchemas;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.SQLException;
import java.util.List;

/**
 * Takes a statement of the standard mode through the pipeline: parse, fold functions, expand,
 * translate queries or plan a definition, bind and lower, fold triggers.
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
      written = Expansion.parse(shape.sql(), compiler.clientText());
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
    if (nextValue == null) {
      return translate(written);
    }
    AnalyzedStatement update = compiler.compileOrRefuse(StatementShape.of(nextValue));
    if (written.tree() instanceof StatementTree.Read read) {
      ModeEffects described = update.mode().withDescription(Descriptions.ofNextValue(read));
      update = update.withMode(described, update.columns());
    }
    return List.of(update);
  }

  private List<AnalyzedStatement> translate(ParsedStatement written)
      throws StatementException, SQLException {
    ParsedStatement statement = written;
    try {
      Expansion expansion = new Expansion(compiler);
      Catalog catalog = compiler.mode().catalog();
      statement =
          expansion.next(statement, new DefinitionFolding(statement, catalog, expansion).fold());
      statement =
          expansion.next(statement, LateDefaults.writtenInto(statement, catalog, expansion));
      FunctionFolding functions = new FunctionFolding(catalog, expansion);
      statement = expansion.next(statement, functions.fold(statement));
      statement = expansion.of(statement);

      if (DefinitionPlanner.plans(statement.tree())) {
        return definitions.analyze(statement);
      }
      AnalyzedStatement lowered =
          UtcDefinitions.addWarnings(
              new Lowering(compiler).ofStatement(statement), statement.tree(), compiler);
      TriggerFolding triggers = new TriggerFolding(catalog, expansion, functions.rights());
      AnalyzedStatement folded = withTriggers(written.tree(), lowered, triggers);
      DerivedRights.collect(written.tree().explained(), triggers);
      checkMaterializedViews(folded);
      checkPath(written.tree(), folded);
      return List.of(
          functions.hasFolded()
                  || !folded.sql().equals(lowered.sql())
                  || !functions.rights().isEmpty()
              ? folded.withCallerView(
                  new CallerView(
                      functions.withoutDefiners(written, lowered.sql()),
                      functions.rights().required()))
              : folded);
    } catch (StatementException e) {
      throw e.tracedBack(statement.sql(), written.sql());
    }
  }

  /** Only the bytecode shows all tables, including those behind views and SQLite's triggers. */
  private void checkMaterializedViews(AnalyzedStatement statement)
      throws StatementException, SQLException {
    Schema schema = compiler.mode().catalog().schema();
    if (!schema.materializedViews().isEmpty() && statement.kind() != StatementKind.EXPLAIN) {
      Program program = compiler.sqlite().programs().of(statement.sql());
      MaterializedViewRules.checkUse(
          TableNames.of(compiler.connection(), program.readRoots(), List.of()),
          TableNames.of(compiler.connection(), program.writtenRoots(), List.of()),
          schema);
    }
  }

  private void checkPath(StatementTree written, AnalyzedStatement statement)
      throws StatementException, SQLException {
    Catalog catalog = compiler.mode().catalog();
    if (statement.kind() == StatementKind.DML && catalog.namespace().mayDifferFromDefinitions()) {
      Program program = compiler.sqlite().programs().of(statement.sql());
      new PathRestrictions(catalog, new Expansion(compiler))
          .check(
              written,
              TableNames.of(compiler.connection(), program.writtenRoots(), List.of()),
              program.triggers());
    }
  }

  private AnalyzedStatement withTriggers(
      StatementTree written, AnalyzedStatement lowered, TriggerFolding triggers)
      throws StatementException, SQLException {
    String sql = triggers.fold(written, lowered.sql());
    try {
      return sql.equals(lowered.sql())
          ? lowered
          : compiler
              .compileOrRefuse(StatementShape.of(sql))
              .withMode(lowered.mode(), lowered.columns());
    } catch (StatementException e) {
      throw e.withoutPlace();
    }
  }
}
