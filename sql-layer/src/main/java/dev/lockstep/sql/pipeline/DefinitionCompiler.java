package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.ddl.mode.TypedDefinitions;
import dev.lockstep.sql.ddl.plan.AlterationPlanner;
import dev.lockstep.sql.ddl.plan.ColumnTyping;
import dev.lockstep.sql.ddl.plan.CompoundDefinition;
import dev.lockstep.sql.ddl.plan.DefinitionDifferences;
import dev.lockstep.sql.ddl.plan.DefinitionPlanner;
import dev.lockstep.sql.ddl.plan.ExpressionTranslator;
import dev.lockstep.sql.ddl.plan.IgnoredClauses;
import dev.lockstep.sql.ddl.plan.ParentKeys;
import dev.lockstep.sql.ddl.plan.Plan;
import dev.lockstep.sql.ddl.plan.SequenceCalls;
import dev.lockstep.sql.ddl.plan.Skeleton;
import dev.lockstep.sql.ddl.type.DeclaredCollations;
import dev.lockstep.sql.ddl.type.DeclaredTypes;
import dev.lockstep.sql.facts.determinism.TextRules;
import dev.lockstep.sql.pipeline.standard.TranslatedStatement;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ModeEffects;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Analyses definitions and TRUNCATE, by compiling what the {@link DefinitionPlanner} plans. */
final class DefinitionCompiler {
  private final StatementCompiler compiler;

  DefinitionCompiler(StatementCompiler compiler) {
    this.compiler = compiler;
  }

  /**
   * Analyses a definition of the standard mode. SQLite sees its expressions only once they are
   * lowered.
   */
  List<AnalyzedStatement> analyze(ParsedStatement written) throws StatementException, SQLException {
    ParsedStatement definition = withStoredDeclarations(written);
    try {
      return analyzeDeclared(definition);
    } catch (StatementException e) {
      throw e.tracedBack(definition.sql(), written.sql());
    }
  }

  /** Resolves the types and sequences that the columns of a table name. */
  private ParsedStatement withStoredDeclarations(ParsedStatement written)
      throws StatementException, SQLException {
    if (!(written.tree() instanceof Definition.CreateTable
        || written.tree() instanceof Definition.AlterTable)) {
      return written;
    }
    Catalog catalog = compiler.mode().catalog();
    ParsedStatement statement = written;
    try {
      statement =
          statement.withText(
              DeclaredTypes.withoutDomains(statement, catalog.types()), Dialect.EXTENDED);
      statement =
          statement.withText(
              DeclaredCollations.withStoredClauses(statement, catalog), Dialect.EXTENDED);
      statement = statement.withText(SequenceCalls.translate(statement, catalog), Dialect.EXTENDED);
      return statement.withText(
          DeclaredTypes.withStoredNames(statement, catalog), Dialect.EXTENDED);
    } catch (StatementException e) {
      throw e.tracedBack(statement.sql(), written.sql());
    }
  }

  private List<AnalyzedStatement> analyzeDeclared(ParsedStatement definition)
      throws StatementException, SQLException {
    Plan plan = plan(definition);
    String first = plan.statements().get(0);
    List<AnalyzedStatement> analyzed = new ArrayList<>();
    try {
      analyzed.addAll(compile(first, plan, definition));
    } catch (StatementException e) {
      throw e.tracedBack(first, definition.sql());
    }
    List<String> warnings = new ArrayList<>(IgnoredClauses.warnings(definition.tree()));
    warnings.addAll(ParentKeys.warnings(definition.tree(), compiler.mode().catalog()));
    warnings.addAll(DefinitionDifferences.warnings(definition.tree(), compiler.mode().catalog()));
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
  private List<AnalyzedStatement> compile(String first, Plan plan, ParsedStatement definition)
      throws StatementException, SQLException {
    StatementShape shape = StatementShape.of(first);
    compiler.sqlite().checkText(shape);
    try {
      if (plan instanceof Plan.Alter alter) {
        return alteration(shape, alter);
      }
      ParsedStatement statement = first.equals(definition.sql()) ? definition : parse(first);
      if (statement.tree() instanceof Definition.CreateTable table) {
        return List.of(table(shape, table));
      } else if (statement.tree() instanceof Definition.CreateTableAs table) {
        return tableFromQuery(shape, table);
      } else if (statement.tree() instanceof Definition.Drop drop) {
        AnalyzedStatement compiled = compiler.compileOrRefuse(shape);
        typing().checkDrop(drop);
        return List.of(compiled);
      }
      typing().checkNewName(TextRules.definedName(shape));
      return List.of(new Lowering(compiler).ofStatement(statement));
    } catch (SQLException e) {
      throw new StatementException(SqliteCompiler.statementError(e));
    }
  }

  /**
   * Parses a planned statement. It may have a user's expressions, or names that only SQLite allows.
   */
  private static ParsedStatement parse(String planned) throws StatementException {
    try {
      return ParsedStatement.of(planned, Dialect.EXTENDED);
    } catch (StatementException e) {
      return ParsedStatement.of(planned, Dialect.UNAMBIGUOUS_SQLITE);
    }
  }

  private List<AnalyzedStatement> alteration(StatementShape shape, Plan.Alter alter)
      throws StatementException, SQLException {
    AnalyzedStatement compiled = compileLowered(alter.skeleton(), alter.sql());
    typing().checkNewName(TextRules.definedName(shape));
    Plan.Completed completed = complete(alter);
    if (!completed.lowered().equals(alter.skeleton())) {
      compiled = compileLowered(completed.lowered(), alter.sql());
    }
    return completed.substitute() == null ? List.of(compiled) : verbatim(completed.substitute());
  }

  private AnalyzedStatement table(StatementShape shape, Definition.CreateTable table)
      throws StatementException, SQLException {
    Catalog catalog = compiler.mode().catalog();
    String name = table.head().name().name();
    if (catalog.isUsed(name) && catalog.compiles(shape.sql())) {
      // IF NOT EXISTS has found the table, so SQLite looks at no expression.
      return compiler.compileOrRefuse(shape);
    }
    compileLowered(Skeleton.of(shape.sql(), table), shape.sql());
    typing().checkNewName(name);
    return compileLowered(typing().created(shape.sql(), table), shape.sql());
  }

  private List<AnalyzedStatement> tableFromQuery(
      StatementShape shape, Definition.CreateTableAs table)
      throws StatementException, SQLException {
    String sql = shape.sql();
    String written = table.query().span().in(sql);
    TranslatedStatement query;
    try {
      query = new Lowering(compiler).ofTableQuery(parse(written));
    } catch (StatementException e) {
      throw e.within(table.query().span()).withoutProbe();
    }
    // Only this form shows what the statement as a whole computes.
    String head =
        table.columns().isEmpty()
            ? sql.substring(0, table.query().span().start())
            : sql.substring(0, table.head().name().span().end()) + " AS ";
    AnalyzedStatement whole = compileLowered(head + query.sql(), sql);
    typing().checkNewName(table.head().name().name());
    if (whole.parameterCount() > 0) {
      throw Refusal.unsupported(
          "in the standard mode, CREATE TABLE … AS takes no parameters; use INSERT … SELECT");
    } else if (compiler.mode().catalog().isUsed(table.head().name().name())) {
      return List.of(whole);
    }
    List<String> parts =
        typing()
            .fromQuery(
                sql,
                table,
                query.sql(),
                query.resultTypes(),
                query.resultCollations(),
                query.description());
    AnalyzedStatement create =
        compiler.compile(StatementShape.of(parts.get(0))).withPlain(whole.plain());
    return table.withData()
        ? List.of(create, AnalyzedStatement.ofDefinition(parts.get(1), whole.usesSettings()))
        : List.of(create);
  }

  private AnalyzedStatement compileLowered(String lowered, String written)
      throws StatementException, SQLException {
    try {
      return compiler.compileOrRefuse(StatementShape.of(lowered));
    } catch (StatementException e) {
      throw e.tracedBack(lowered, written);
    }
  }

  private TypedDefinitions typing() {
    return compiler.mode().definitions();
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
