package dev.lockstep.sql.statement;

import dev.lockstep.sql.program.DateUse;
import dev.lockstep.sql.program.StatementCost;
import dev.lockstep.sql.program.StatementCost.Loops;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.text.StatementKind;
import java.util.Collections;
import java.util.List;

/**
 * What the leader knows about a program, beyond what it writes to the log.
 *
 * @param parts the analysis of each SQL statement in the program, except for probes
 * @param rights what the caller needs besides the rights for the parts, such as EXECUTE
 */
public record ProgramFacts(RoutineProgram code, List<Part> parts, RequiredRights rights) {

  /**
   * One statement of a program. It must give the same result on every node.
   *
   * @param asCaller whether the caller needs the rights for it; false in triggers and under
   *     SECURITY DEFINER
   * @param bounded whether a probe or a small LIMIT bounds its loops, so that it needs no dry run
   */
  public record Part(AnalyzedStatement statement, boolean asCaller, boolean bounded) {}

  public ProgramFacts {
    parts = List.copyOf(parts);
  }

  /**
   * Returns the statement that runs the program. It is DDL if a part is, DML if a part writes or
   * locks rows, and otherwise a query. {@link AnalyzedStatement#withMode} adds the conversions of
   * its parameters and the types of its columns.
   */
  public AnalyzedStatement toStatement() {
    return builder()
        .columns(
            code.columns().stream()
                .map(column -> new ColumnInfo(column.label(), "", column.declaredType()))
                .toList())
        .build();
  }

  /** Returns the statement that replaces a write, which is the program's {@link Op.Answer}. */
  public AnalyzedStatement inPlaceOf(AnalyzedStatement write) {
    return builder()
        .columns(write.columns())
        .insertTarget(write.insertTarget())
        .mode(write.mode())
        .build();
  }

  private StatementBuilder builder() {
    String text = code.text();
    // A malformed program must fail here, and not on the replicas.
    RoutineProgram.parse(text);
    List<AnalyzedStatement> all = parts.stream().map(Part::statement).toList();
    boolean defines =
        code.statements().stream().anyMatch(sql -> sql.effect() == Op.Effect.DEFINITION);
    boolean writes = defines || all.stream().anyMatch(each -> each.writes() || each.lock() != null);
    StatementKind kind = writes ? StatementKind.DML : StatementKind.QUERY;
    return new StatementBuilder(text, defines ? StatementKind.DDL : kind)
        .program(this)
        .writes(writes)
        .parameterCount(code.parameters())
        .usesLastInsertRowid(all.stream().anyMatch(AnalyzedStatement::usesLastInsertRowid))
        .usesChanges(all.stream().anyMatch(AnalyzedStatement::usesChanges))
        .dates(all.stream().map(AnalyzedStatement::dates).reduce(DateUse.NONE, ProgramFacts::max))
        .plain(all.stream().allMatch(AnalyzedStatement::plain))
        .cost(cost());
  }

  /** Returns the cost of the dearest part. Fuel bounds how often the parts run. */
  private StatementCost cost() {
    Loops loops = Loops.NONE;
    int largeValues = 0;
    for (Part part : parts) {
      StatementCost cost = part.statement().cost();
      loops = max(loops, part.bounded() ? Loops.NONE : cost.loops());
      loops = max(loops, cost.pairwiseCalls() == null ? Loops.NONE : Loops.OVER_ROWS);
      largeValues = Math.max(largeValues, cost.largeValues());
    }
    return new StatementCost(loops, largeValues, null);
  }

  private static <T extends Comparable<T>> T max(T first, T second) {
    return Collections.max(List.of(first, second));
  }
}
