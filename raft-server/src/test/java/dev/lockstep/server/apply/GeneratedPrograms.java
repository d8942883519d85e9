package dev.lockstep.server.apply;

import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ProgramFacts;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.runtime.routine.RoutineProgram.Column;
import dev.lockstep.sql.runtime.routine.RoutineProgram.Routine;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Puts random statements into programs with loops and handlers. These are assembled without the
 * translator, so they also cover what it would refuse.
 */
final class GeneratedPrograms {

  private final GeneratedDice dice;

  GeneratedPrograms(GeneratedDice dice) {
    this.dice = dice;
  }

  /** Returns the statement, or a program that runs it. */
  AnalyzedStatement maybeWrap(AnalyzedStatement statement) {
    boolean writes = statement.kind() == StatementKind.DML;
    if ((!writes && statement.kind() != StatementKind.QUERY)
        || statement.ofTheNode()
        || dice.percent(30)) {
      return statement;
    }
    int parameters = statement.parameterCount();
    Op.Sql sql =
        new Op.Sql(
            writes ? Op.Effect.CHANGE : Op.Effect.QUERY,
            statement.sql(),
            IntStream.range(0, parameters).boxed().toList());
    boolean answers = writes && dice.percent(25);
    List<Op> code = answers ? List.of(new Op.Answer(1, sql)) : loop(sql, parameters);
    ProgramFacts facts =
        new ProgramFacts(
            new RoutineProgram(
                parameters,
                List.of(new Column("a", ""), new Column("b", "")),
                List.of(new Routine("procedure p", parameters + 4, code))),
            List.of(new ProgramFacts.Part(statement, Actor.CALLER, false)),
            RequiredRights.NOTHING,
            false);
    return answers ? facts.inPlaceOf(statement) : facts.toStatement();
  }

  /** Runs the statement twice, undoes it at random, and emits what has happened each time. */
  private List<Op> loop(Op.Sql sql, int firstRegister) {
    int cursor = firstRegister;
    int fails = firstRegister + 1;
    int value = firstRegister + 2;
    int count = firstRegister + 3;
    return List.of(
        new Op.Open(1, query("VALUES (random() % 3 = 0), (random() % 3 = 0)"), cursor, Op.NONE),
        new Op.Next(2, cursor, List.of(fails), 9),
        new Op.Try(
            3, List.of(new Op.Handler(dice.pick("", "", "P0", "23"), 7)), Op.NONE, count, Op.NONE),
        new Op.Run(
            4,
            sql,
            dice.percent(80) ? Op.Expect.ANY : dice.pick(Op.Expect.values()),
            List.of(value),
            count),
        new Op.JumpUnless(5, fails, 6),
        new Op.Raise(6, dice.percent(20), Op.NONE, count, Op.NONE, Op.NONE),
        new Op.EndTry(7),
        new Op.Emit(8, List.of(value, count)),
        new Op.Jump(9, 1),
        new Op.Charge(10, query("SELECT min(?, " + (dice.percent(8) ? 6_000 : 5) + ")")));
  }

  private static Op.Sql query(String text) {
    return new Op.Sql(Op.Effect.QUERY, text, List.of());
  }
}
