package dev.lockstep.sql.analysis;

import dev.lockstep.sql.ddl.mode.TypedDefinitions;
import dev.lockstep.sql.ddl.plan.AlterationPlanner;
import dev.lockstep.sql.ddl.plan.ColumnTyping;
import dev.lockstep.sql.ddl.plan.CompoundDefinition;
import dev.lockstep.sql.ddl.plan.DefinitionPlanner;
import dev.lockstep.sql.ddl.plan.ExpressionTranslator;
import dev.lockstep.sql.ddl.plan.IgnoredClauses;
import dev.lockstep.sql.ddl.plan.ParentKeys;
import dev.lockstep.sql.ddl.plan.Plan;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.error.UntranslatableException;
import dev.lockstep.sql.rules.TextRules;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.statement.ModeEffects;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.SourceText;
import dev.lockstep.sql.text.StatementKind;
import dev.lockstep.sql.text.StatementShape;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Analyses definitions and TRUNCATE, by compiling what the {@link DefinitionPlanner} plans. */
final class DefinitionCompiler {
  private final StatementCompiler compiler;

  DefinitionCompiler(StatementCompiler compiler) {
    this.compiler = compiler;
  }

  /** Analyses a definition of the standard mode, whose expressions have been expanded. */
  List<AnalyzedStatement> analyze(ParsedStatement definition)
      throws StatementException, SQLException {
    Plan plan = plan(definition);
    String first = plan.statements().get(0);
    List<AnalyzedStatement> analyzed = new ArrayList<>();
    try {
      analyzed.addAll(compile(StatementShape.of(first), plan));
    } catch (StatementException e) {
      throw e.tracedBack(first, definition.sql());
    }
    List<String> warnings = new ArrayList<>(IgnoredClauses.warnings(definition.tree()));
    warnings.addAll(ParentKeys.warnings(definition.tree(), compiler.mode().catalog()));
    if (!warnings.isEmpty()) {
      analyzed.set(
          0, analyzed.get(0).withMode(ModeEffects.ofWarnings(warnings, List.of()), List.of()));
    }
    plan.statements().stream().skip(1).map(AnalyzedStatement::ofDefinition).forEach(analyzed::add);
    return definition.tree() instanceof StatementTree.Truncate
        ? List.of(compiler.sqlite().guard(analyzed.get(0)))
        : analyzed;
  }

  private Plan plan(ParsedStatement definition) throws StatementException, SQLException {
    try {
      return new DefinitionPlanner(compiler.mode().catalog(), compiler.mode().typing())
          .plan(definition);
    } catch (UntranslatableException e) {
      throw e.asRefusal();
    } catch (SQLException e) {
      throw new StatementException(SqliteCompiler.statementError(e));
    }
  }

  /** Lowers the first statement of a plan, and returns those to run in its place. */
  private List<AnalyzedStatement> compile(StatementShape first, Plan plan)
      throws StatementException, SQLException {
    compiler.sqlite().checkText(first);
    if (first.kind() != StatementKind.DDL) {
      return List.of(
          new Lowering(compiler).ofStatement(ParsedStatement.of(first.sql(), Dialect.SQLITE)));
    }
    // Lowering presumes a valid statement.
    AnalyzedStatement compiled = compiler.compileOrRefuse(first);
    try {
      return plan instanceof Plan.Alter alter
          ? alteration(first, alter, compiled)
          : definition(first, compiled);
    } catch (SQLException e) {
      throw new StatementException(SqliteCompiler.statementError(e));
    }
  }

  private List<AnalyzedStatement> alteration(
      StatementShape shape, Plan.Alter alter, AnalyzedStatement compiled)
      throws StatementException, SQLException {
    compiler.mode().definitions().checkNewName(TextRules.definedName(shape));
    Plan.Completed completed = complete(alter);
    AnalyzedStatement lowered =
        completed.lowered().equals(shape.sql())
            ? compiled
            : recompile(completed.lowered(), compiled);
    return completed.substitute() == null ? List.of(lowered) : verbatim(completed.substitute());
  }

  private List<AnalyzedStatement> definition(StatementShape shape, AnalyzedStatement compiled)
      throws StatementException, SQLException {
    TypedDefinitions typing = compiler.mode().definitions();
    ParsedStatement statement = ParsedStatement.of(shape.sql(), Dialect.SQLITE);
    typing.checkDrop(statement.tree());
    typing.checkNewName(TextRules.definedName(shape));
    List<String> parts = typing.rewrite(shape.sql(), statement.tree());
    if (parts == null) {
      return List.of(
          new Lowering(compiler)
              .bound(ParsedStatement.of(shape.sql(), Dialect.UNAMBIGUOUS_SQLITE)));
    } else if (compiled.parameterCount() > 0) {
      throw Refusal.unsupported(
          "in the standard mode, CREATE TABLE … AS takes no parameters; use INSERT … SELECT");
    }
    List<AnalyzedStatement> all = new ArrayList<>(List.of(recompile(parts.get(0), compiled)));
    all.addAll(verbatim(parts.subList(1, parts.size())));
    return all;
  }

  private AnalyzedStatement recompile(String lowered, AnalyzedStatement written)
      throws StatementException, SQLException {
    return compiler.compile(StatementShape.of(lowered)).withPlain(written.plain());
  }

  private static Plan.Completed complete(Plan.Alter alter) throws StatementException, SQLException {
    try {
      return alter.completion().complete();
    } catch (UntranslatableException e) {
      throw e.asRefusal();
    }
  }

  private static List<AnalyzedStatement> verbatim(List<String> statements) {
    return statements.stream().map(AnalyzedStatement::ofDefinition).toList();
  }

  /**
   * Analyses a statement that SQLite has refused in its own mode, if it is a {@link
   * CompoundDefinition}. Returns null otherwise.
   */
  List<AnalyzedStatement> ifCompound(StatementShape refused)
      throws StatementException, SQLException {
    if (refused.kind() != StatementKind.DDL) {
      return null;
    }
    ParsedStatement definition;
    try {
      definition = ParsedStatement.of(refused.sql(), Dialect.EXTENDED);
    } catch (StatementException e) {
      return null;
    }
    return CompoundDefinition.isCompound(definition.tree()) ? inParts(definition) : null;
  }

  /**
   * Analyses each part of a {@link CompoundDefinition} against the schema that the earlier ones
   * leave.
   */
  List<AnalyzedStatement> inParts(ParsedStatement compound)
      throws StatementException, SQLException {
    List<String> parts = CompoundDefinition.split(compound, compiler.mode().catalog());
    return TextAnalysis.ofParts(parts, compiler.connection(), compiler);
  }

  /**
   * Replaces an ALTER TABLE with equivalent statements if SQLite has compiled it in its own mode,
   * but might fail to execute it. Returns other statements unchanged.
   */
  List<AnalyzedStatement> executable(StatementShape shape, AnalyzedStatement compiled)
      throws StatementException, SQLException {
    if (compiled.kind() != StatementKind.DDL || !shape.word(0).equals("ALTER")) {
      return List.of(compiled);
    }
    Definition.AlterTable tree =
        (Definition.AlterTable) ParsedStatement.of(compiled.sql(), Dialect.SQLITE).tree();
    try {
      Plan plan =
          new AlterationPlanner(
                  new SourceText(compiled.sql()),
                  tree,
                  compiler.mode().catalog(),
                  ColumnTyping.NONE)
              .plan(ExpressionTranslator.NONE);
      List<String> substitute =
          plan instanceof Plan.Alter alter ? complete(alter).substitute() : plan.statements();
      return substitute == null ? List.of(compiled) : verbatim(substitute);
    } catch (UntranslatableException e) {
      throw e.asRefusal();
    }
  }
}
