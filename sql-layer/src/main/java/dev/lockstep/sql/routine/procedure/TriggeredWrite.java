package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ProgramFacts;
import dev.lockstep.sql.routine.trigger.Firing;
import dev.lockstep.sql.routine.trigger.Firings;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.RoutineCommand;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Makes a program of a client's write that reaches triggers which are not folded into it. */
public record TriggeredWrite(Catalog catalog, StatementTranslator translator) {
  /** Returns the program for a write, or the write itself if it reaches no trigger. */
  public AnalyzedStatement of(AnalyzedStatement write) throws StatementException, SQLException {
    return of(write, new Firings(catalog, translator).of(write));
  }

  /** Like {@link #of}, for the steps of a definition or TRUNCATE. Their rows fire nothing. */
  public List<AnalyzedStatement> ofDefinition(String sql, List<AnalyzedStatement> steps)
      throws StatementException, SQLException {
    Firings finder = new Firings(catalog, translator);
    List<Integer> writes =
        IntStream.range(0, steps.size())
            .filter(i -> steps.get(i).kind() == StatementKind.DML)
            .boxed()
            .toList();
    List<AnalyzedStatement> all = new ArrayList<>(steps);
    for (int i : writes) {
      List<Firing> firings = new ArrayList<>(finder.muted(steps.get(i)));
      if (i == writes.get(0)) {
        firings.addAll(finder.ofTruncation(sql, steps, Definition.Timing.BEFORE));
      }
      if (i == writes.get(writes.size() - 1)) {
        firings.addAll(finder.ofTruncation(sql, steps, Definition.Timing.AFTER));
      }
      all.set(i, of(steps.get(i), firings));
    }
    return all;
  }

  private AnalyzedStatement of(AnalyzedStatement write, List<Firing> firings)
      throws StatementException, SQLException {
    if (firings.isEmpty()) {
      return write;
    }
    ProgramCompiler program = new ProgramCompiler(catalog, translator, write.parameterCount());
    program.addPart(new ProgramFacts.Part(write, Actor.CALLER, false));
    Op.Sql sql =
        new Op.Sql(
            Op.Effect.CHANGE,
            write.sql(),
            IntStream.range(0, write.parameterCount()).boxed().toList(),
            program.reactions(firings));
    program.main.code.add(line -> new Op.Answer(line, sql));
    return program.build(List.of()).inPlaceOf(write).withLock(write.lock());
  }

  /**
   * Refuses a new trigger that is not folded, or a new function of one, that needs a missing
   * feature.
   *
   * @return a warning for each function that has a statement which can only fail
   */
  public List<String> check(RoutineCommand command) throws StatementException, SQLException {
    ProgramCompiler program = new ProgramCompiler(catalog, translator, 0);
    for (FunctionTrigger trigger : catalog.routines().triggers()) {
      if (trigger.isDefinedBy(command) && !trigger.isFolded()) {
        trigger.operations().forEach(each -> program.addTrigger(trigger, each, program.main));
      }
    }
    List<String> warnings = new ArrayList<>();
    if (program.build(List.of()).needsSteps()) {
      warnings.add(
          "a trigger will fail if it reaches the call: " + Stepwise.OUT_OF_PLACE.split(";", 2)[0]);
    }
    warnings.addAll(program.warnings());
    return warnings;
  }
}
