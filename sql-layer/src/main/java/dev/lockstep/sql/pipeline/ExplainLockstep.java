package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.ddl.plan.MigrationCost;
import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.facts.bytecode.TableNames;
import dev.lockstep.sql.facts.bytecode.VirtualTables;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.Explanation;
import dev.lockstep.sql.pipeline.statement.ProgramFacts;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.feed.FeedStatement;
import dev.lockstep.sql.runtime.system.SystemTable;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Analyses {@code EXPLAIN LOCKSTEP statement}, which describes how Lockstep would run a statement.
 * Details that depend on the context, such as read consistency, are added elsewhere.
 */
public final class ExplainLockstep {
  public static final String WORD = "LOCKSTEP";

  private record Tables(List<String> reads, List<String> writes) {
    static final Tables NONE = new Tables(List.of(), List.of());
  }

  private final Connection connection;
  private final StatementCompiler compiler;
  private final VirtualTables virtualTables;

  ExplainLockstep(Connection connection, StatementCompiler compiler, VirtualTables virtualTables) {
    this.connection = connection;
    this.compiler = compiler;
    this.virtualTables = virtualTables;
  }

  static boolean isMeantBy(StatementShape shape) {
    return shape.word(0).equals("EXPLAIN") && shape.word(1).equals(WORD);
  }

  AnalyzedStatement analyze(StatementShape shape) throws StatementException, SQLException {
    if (shape.tokens().size() < 3) {
      throw Refusal.of(Refusal.SYNTAX, "EXPLAIN " + WORD + " without a statement");
    }
    int base = shape.tokens().get(2).start();
    String typed = shape.sql().substring(base);
    Explanation explanation;
    try {
      List<AnalyzedStatement> all =
          compiler.mode().isStandard() && TextAnalysis.isDefinition(typed)
              ? TextAnalysis.ofDefinition(typed, connection, compiler)
              : compiler.mode().isStandard() && UnrolledBlock.blockIn(typed) != null
                  ? TextAnalysis.of(typed, connection, compiler).statements()
                  : compiler.analyze(typed);
      AnalyzedStatement statement =
          all.size() == 1
              ? new CallCompiler(compiler).withTriggers(typed, all.subList(0, 1)).get(0)
              : AnalyzedStatement.ofDefinition(
                  all.stream().map(AnalyzedStatement::sql).collect(Collectors.joining("; ")));
      Tables tables = tables(statement);
      String cost =
          all.get(0).kind() == StatementKind.DDL
              ? MigrationCost.of(all.stream().map(AnalyzedStatement::sql).toList()).description()
              : costOfProgram(statement);
      explanation = new Explanation(typed, statement, null, tables.reads(), tables.writes(), cost);
    } catch (StatementException refused) {
      explanation =
          new Explanation(
              typed, null, refused.locatedAt(shape.sql(), base).error(), List.of(), List.of(), "");
    }
    return AnalyzedStatement.explaining(shape.sql(), explanation);
  }

  private static String costOfProgram(AnalyzedStatement statement) {
    if (statement.program() == null || !statement.writes()) {
      return "";
    }
    return switch (statement.cost().loops()) {
      case NONE -> "bounded by fuel: its loops need no dry run";
      case OVER_ROWS -> "a dry run first: a statement may visit any number of rows";
      case RECURSIVE -> "a long write: a query is recursive";
    };
  }

  private Tables tablesOfParts(ProgramFacts program) throws SQLException {
    Set<String> reads = new TreeSet<>();
    Set<String> writes = new TreeSet<>();
    for (ProgramFacts.Part part : program.parts()) {
      Tables used = tables(part.statement());
      reads.addAll(used.reads());
      writes.addAll(used.writes());
    }
    return new Tables(List.copyOf(reads), List.copyOf(writes));
  }

  private Tables tables(AnalyzedStatement statement) throws SQLException {
    if (statement.program() != null) {
      return tablesOfParts(statement.program());
    }
    if (statement.systemRead() != null) {
      List<String> reads = new ArrayList<>(statement.systemRead().content());
      statement.systemRead().tables().stream()
          .map(table -> SystemTable.SCHEMA + "." + table.sqlName())
          .sorted()
          .forEach(reads::add);
      return new Tables(reads, List.of());
    }
    // SQLite would execute the PRAGMA with which a translation begins.
    if (FeedStatement.isMeantBy(statement.sql()) || statement.sql().startsWith("PRAGMA")) {
      return Tables.NONE;
    }
    return switch (statement.kind()) {
      case QUERY, DML, DDL -> {
        Program program = Program.explain(connection, statement.sql());
        yield new Tables(
            TableNames.of(
                connection, program.readRoots(), virtualTables.named(program.virtualTables())),
            TableNames.of(
                connection,
                program.writtenRoots(),
                virtualTables.named(program.writtenVirtualTables())));
      }
      default -> Tables.NONE;
    };
  }
}
