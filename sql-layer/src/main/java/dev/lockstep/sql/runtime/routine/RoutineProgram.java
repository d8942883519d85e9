package dev.lockstep.sql.runtime.routine;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A translated call with all routines that it can reach. Immutable.
 *
 * <p>A program travels as its {@link #text}, in the place of a statement's SQL. So it can be part
 * of a script, a batch or a transaction. SQLite rejects the text, should it ever be asked to
 * compile it.
 *
 * @param parameters the number of bound values, which fill the first registers of the first routine
 * @param columns the columns of the rows that the first routine emits; empty for an update count
 * @param routines execution begins with the first
 */
public record RoutineProgram(int parameters, List<Column> columns, List<Routine> routines) {

  private static final ProgramCache CACHE = new ProgramCache();

  /** A column of the result. */
  public record Column(String label, String declaredType) {}

  /**
   * The instructions of one routine.
   *
   * @param name what errors call it, such as {@code function pay(integer)}; empty to leave it out
   * @param registers how many registers it uses
   */
  public record Routine(String name, int registers, List<Op> code) {
    public Routine {
      code = List.copyOf(code);
    }
  }

  public RoutineProgram {
    columns = List.copyOf(columns);
    routines = List.copyOf(routines);
  }

  /** Whether a translated statement is the text of a program. */
  public static boolean isProgram(String sql) {
    return sql.startsWith(ProgramWriter.START);
  }

  /**
   * Reads a program's text, or finds the program in a cache.
   *
   * @throws IllegalArgumentException if the text is malformed, or an operand is out of range
   */
  public static RoutineProgram parse(String text) {
    return CACHE.get(text);
  }

  /** Returns the encoding: one instruction per line, with its SQL unchanged. */
  public String text() {
    return ProgramWriter.write(this);
  }

  /** Returns the distinct SQL texts inside a program, or else the statement itself. */
  public static List<String> textsIn(String sql) {
    return isProgram(sql)
        ? parse(sql).statements().stream().map(Op.Sql::text).distinct().toList()
        : List.of(sql);
  }

  /** Whether an instruction jumps back, so that the program may never end. */
  public boolean hasLoop() {
    for (Routine routine : routines) {
      for (int i = 0; i < routine.code().size(); i++) {
        Op op = routine.code().get(i);
        if ((op instanceof Op.Jump jump && jump.target() <= i)
            || (op instanceof Op.JumpUnless unless && unless.target() <= i)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns a copy with other SQL in all instructions but probes. */
  public RoutineProgram mapSql(UnaryOperator<Op.Sql> mapper) {
    return map(any -> {
      if (any instanceof Op.Run op) {
        return new Op.Run(op.line(), mapper.apply(op.sql()), op.expect(), op.into(), op.count());
      }
      if (any instanceof Op.Open op) {
        return new Op.Open(op.line(), mapper.apply(op.sql()), op.cursor(), op.count());
      }
      return any instanceof Op.Answer op ? new Op.Answer(op.line(), mapper.apply(op.sql())) : any;
    });
  }

  /** Returns a copy without {@link Op.Charge}, whose queries follow the plans and so statistics. */
  public RoutineProgram withoutProbes() {
    return without(Op.Charge.class);
  }

  /** Returns a copy without the instructions of a kind. */
  public RoutineProgram without(Class<? extends Op> kind) {
    return new RoutineProgram(
        parameters, columns, routines.stream().map(each -> without(kind, each)).toList());
  }

  private static Routine without(Class<? extends Op> kind, Routine routine) {
    List<Op> kept = new ArrayList<>();
    int[] positions = new int[routine.code().size() + 1];
    for (int i = 0; i < routine.code().size(); i++) {
      if (!kind.isInstance(routine.code().get(i))) {
        kept.add(routine.code().get(i));
      }
      positions[i + 1] = kept.size();
    }
    kept.replaceAll(op -> retargeted(op, positions));
    return new Routine(routine.name(), routine.registers(), kept);
  }

  private static Op retargeted(Op any, int[] positions) {
    if (any instanceof Op.Jump op) {
      return new Op.Jump(op.line(), positions[op.target()]);
    } else if (any instanceof Op.JumpUnless op) {
      return new Op.JumpUnless(op.line(), op.condition(), positions[op.target()]);
    } else if (any instanceof Op.Next op) {
      return new Op.Next(op.line(), op.cursor(), op.into(), positions[op.exit()]);
    } else if (any instanceof Op.Try op) {
      List<Op.Handler> handlers =
          op.handlers().stream()
              .map(each -> new Op.Handler(each.prefix(), positions[each.target()]))
              .toList();
      return new Op.Try(op.line(), handlers, op.error(), op.state(), op.message());
    }
    return any;
  }

  /** Whether the program stands for a client's write that has triggers. */
  public boolean hasAnswer() {
    return routines.get(0).code().stream().anyMatch(Op.Answer.class::isInstance);
  }

  /** Whether any routine has an instruction of a kind. */
  public boolean has(Class<? extends Op> kind) {
    for (Routine routine : routines) {
      for (Op op : routine.code()) {
        if (kind.isInstance(op)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns a copy whose {@link Op.Answer} is another text, which takes all bound values. */
  public RoutineProgram withAnswer(String sql, int boundValues) {
    List<Integer> arguments = IntStream.range(0, boundValues).mapToObj(Op::boundValue).toList();
    return map(any ->
        any instanceof Op.Answer op
            ? new Op.Answer(op.line(), op.sql().with(sql, arguments))
            : any);
  }

  /** Returns a copy in which each instruction is replaced by another. */
  public RoutineProgram map(UnaryOperator<Op> mapper) {
    List<Routine> mapped = new ArrayList<>();
    for (Routine each : routines) {
      mapped.add(
          new Routine(each.name(), each.registers(), each.code().stream().map(mapper).toList()));
    }
    return new RoutineProgram(parameters, columns, mapped);
  }

  /** Returns the SQL of all instructions. */
  public List<Op.Sql> statements() {
    return routines.stream()
        .flatMap(routine -> routine.code().stream())
        .filter(Op.WithSql.class::isInstance)
        .map(op -> ((Op.WithSql) op).sql())
        .toList();
  }
}
