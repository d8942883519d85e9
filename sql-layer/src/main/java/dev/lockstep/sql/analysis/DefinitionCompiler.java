package dev.lockstep.sql.analysis;

import dev.lockstep.sql.ddl.plan.CompoundDefinition;
import dev.lockstep.sql.ddl.plan.DefinitionPlanner;
import dev.lockstep.sql.ddl.plan.IgnoredClauses;
import dev.lockstep.sql.ddl.plan.ParentKeys;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.error.UntranslatableException;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.statement.ModeEffects;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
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
    List<String> plan = plan(definition);
    List<AnalyzedStatement> analyzed = new ArrayList<>();
    try {
      analyzed.addAll(compile(StatementShape.of(plan.get(0))));
    } catch (StatementException e) {
      throw e.tracedBack(plan.get(0), definition.sql());
    }
    List<String> warnings = new ArrayList<>(IgnoredClauses.warnings(definition.tree()));
    warnings.addAll(ParentKeys.warnings(definition.tree(), compiler.mode().catalog()));
    if (!warnings.isEmpty()) {
      analyzed.set(
          0, analyzed.get(0).withMode(ModeEffects.ofWarnings(warnings, List.of()), List.of()));
    }
    plan.stream().skip(1).map(AnalyzedStatement::ofDefinition).forEach(analyzed::add);
    return definition.tree() instanceof StatementTree.Truncate
        ? List.of(compiler.sqlite().guard(analyzed.get(0)))
        : analyzed;
  }

  private List<String> plan(ParsedStatement definition) throws StatementException, SQLException {
    try {
      return planner().plan(definition);
    } catch (UntranslatableException e) {
      throw e.asRefusal();
    } catch (SQLException e) {
      throw new StatementException(SqliteCompiler.statementError(e));
    }
  }

  private List<AnalyzedStatement> compile(StatementShape planned)
      throws StatementException, SQLException {
    compiler.sqlite().checkText(planned);
    return executable(new Lowering(compiler).ofPlanned(planned));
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
   * Replaces an ALTER TABLE with equivalent statements if SQLite has compiled it but might fail to
   * execute it. Returns other statements unchanged.
   */
  List<AnalyzedStatement> executable(List<AnalyzedStatement> compiled)
      throws StatementException, SQLException {
    AnalyzedStatement first = compiled.get(0);
    boolean alters =
        first.kind() == StatementKind.DDL && StatementShape.of(first.sql()).word(0).equals("ALTER");
    List<String> replacement = alters ? planner().planCompiled(first.sql()) : null;
    return replacement == null
        ? compiled
        : replacement.stream().map(AnalyzedStatement::ofDefinition).toList();
  }

  private DefinitionPlanner planner() {
    return new DefinitionPlanner(compiler.mode().catalog(), compiler.mode().typing());
  }
}
