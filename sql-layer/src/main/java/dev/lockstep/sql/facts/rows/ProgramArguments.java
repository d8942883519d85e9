package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the arguments that a program's statements get whatever the data is, by constant
 * propagation: a register that no instruction writes keeps the client's value or the caller's.
 */
public final class ProgramArguments {
  /** Bounds the search, which follows each call. */
  private static final int CALLS_MAX = 64;

  /**
   * A statement that a program may execute, any number of times.
   *
   * @param parameterRows one row for {@link StatementRanges}, in which some values may be unknown
   */
  public record Execution(String sql, List<Object[]> parameterRows) {}

  private final RoutineProgram program;
  private final Object[] bound;
  private final List<Execution> executions = new ArrayList<>();

  /** The routines that have been followed without any known argument. */
  private final BitSet triggers = new BitSet();

  private int calls;

  private ProgramArguments(RoutineProgram program, Object[] bound) {
    this.program = program;
    this.bound = bound;
  }

  /** Returns all that a program may execute with these values, or null if that is too much. */
  public static List<Execution> of(RoutineProgram program, Object[] bound) {
    ProgramArguments search = new ProgramArguments(program, bound);
    search.follow(0, Arrays.copyOf(bound, Math.min(bound.length, program.parameters())));
    return search.calls > CALLS_MAX ? null : search.executions;
  }

  private void follow(int routine, Object[] arguments) {
    if (++calls > CALLS_MAX) {
      return;
    }
    List<Op> code = program.routines().get(routine).code();
    Object[] registers = new Object[program.routines().get(routine).registers()];
    Arrays.setAll(registers, i -> i < arguments.length ? arguments[i] : SqliteValues.UNKNOWN);
    int start = 0;
    while (start < code.size() && code.get(start) instanceof Op.Load load) {
      registers[load.into()] = load.value();
      start++;
    }
    List<Op> rest = code.subList(start, code.size());
    rest.stream()
        .flatMap(ProgramArguments::registersWrittenBy)
        .filter(register -> register >= 0)
        .forEach(register -> registers[register] = SqliteValues.UNKNOWN);
    for (Op op : rest) {
      if (op instanceof Op.Call call) {
        follow(call.routine(), valuesOf(call.arguments(), registers));
      } else if (op instanceof Op.FireDeferred fire) {
        fire.receivers().forEach(receiver -> followTrigger(receiver.routine()));
      } else if (op instanceof Op.WithSql with && !(op instanceof Op.Charge)) {
        Op.Sql sql = with.sql();
        executions.add(
            new Execution(sql.text(), List.<Object[]>of(valuesOf(sql.arguments(), registers))));
        sql.reactions().forEach(reaction -> reaction.routines().forEach(this::followTrigger));
      }
    }
  }

  private void followTrigger(int routine) {
    if (!triggers.get(routine)) {
      triggers.set(routine);
      follow(routine, new Object[0]);
    }
  }

  private Object[] valuesOf(List<Integer> operands, Object[] registers) {
    return operands.stream().map(operand -> valueOf(operand, registers)).toArray();
  }

  private Object valueOf(int operand, Object[] registers) {
    if (operand >= 0) {
      return registers[operand];
    }
    int index = Op.boundValue(operand);
    return index >= 0 && index < bound.length ? bound[index] : SqliteValues.UNKNOWN;
  }

  private static Stream<Integer> registersWrittenBy(Op any) {
    return switch (any) {
      case Op.Run op -> Stream.concat(op.into().stream(), Stream.of(op.count()));
      case Op.Open op -> Stream.of(op.cursor(), op.count());
      case Op.Next op -> op.into().stream();
      case Op.Load op -> Stream.of(op.into());
      case Op.Copy op -> Stream.of(op.into());
      case Op.Call op -> Stream.concat(op.into().stream(), Stream.of(op.cursor()));
      case Op.Try op -> Stream.of(op.error(), op.state(), op.message());
      case Op.CountCalls op -> Stream.of(op.into());
      case Op.Answer _, Op.Charge _, Op.Jump _, Op.JumpUnless _, Op.Return _, Op.Emit _ ->
          Stream.empty();
      case Op.Raise _, Op.EndTry _, Op.Reraise _, Op.OnDeferred _, Op.ActAsOwner _ ->
          Stream.empty();
    };
  }
}
