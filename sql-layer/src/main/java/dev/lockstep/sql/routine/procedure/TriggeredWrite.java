package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ProgramFacts;
import dev.lockstep.sql.routine.trigger.Firing;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.RoutineCommand;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

/** Makes a program of a client's write that reaches AFTER triggers. */
public record TriggeredWrite(Catalog catalog, StatementTranslator translator) {

  /**
   * Returns the program, or the statement itself if it reaches no trigger.
   *
   * @param fires false for TRUNCATE and the steps of a definition, which discard their events
   */
  public AnalyzedStatement of(AnalyzedStatement write, boolean fires)
      throws StatementException, SQLException {
    List<Firing> firings = Firing.of(write, catalog);
    if (firings.isEmpty()) {
      return write;
    }
    ProgramCompiler program = new ProgramCompiler(catalog, translator, write.parameterCount());
    program.addPart(new ProgramFacts.Part(write, true, false));
    Op.Sql sql =
        new Op.Sql(
            Op.Effect.CHANGE,
            write.sql(),
            IntStream.range(0, write.parameterCount()).boxed().toList(),
            program.reactions(fires ? firings : firings.stream().map(Firing::muted).toList()));
    program.main.code.add(line -> new Op.Answer(line, sql));
    return program.build(List.of()).inPlaceOf(write).withLock(write.lock());
  }

  /**
   * Refuses a new AFTER trigger, or a new function of one, that needs a missing feature.
   *
   * @return a warning for each function that has a statement which can only fail
   */
  public List<String> check(RoutineCommand command) throws StatementException, SQLException {
    ProgramCompiler program = new ProgramCompiler(catalog, translator, 0);
    for (FunctionTrigger trigger : catalog.routines().triggers()) {
      if (trigger.isDefinedBy(command) && !trigger.isBefore()) {
        trigger.events().stream().sorted().forEach(event -> program.addTrigger(trigger, event));
      }
    }
    program.build(List.of());
    return program.warnings();
  }
}
