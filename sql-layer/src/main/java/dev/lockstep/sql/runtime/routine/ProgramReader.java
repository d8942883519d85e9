package dev.lockstep.sql.runtime.routine;

import dev.lockstep.sql.runtime.routine.RoutineProgram.Column;
import dev.lockstep.sql.runtime.routine.RoutineProgram.Routine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Reads what {@link ProgramWriter} writes, and checks that all operands are in range. */
final class ProgramReader {

  private static final int REGISTERS_MAX = 1 << 20;

  private final String text;
  private int position;
  private int routineCount;
  private int registerCount;
  private int instructionCount;

  ProgramReader(String text) {
    this.text = text;
  }

  RoutineProgram program() {
    require(word().equals("PROGRAM"));
    int parameters = number(0, REGISTERS_MAX);
    List<Column> columns = list(size(), () -> new Column(string(), string()));
    routineCount = number(1, text.length());
    List<Routine> routines = list(routineCount, this::routine);
    require(word().equals("END") && position > text.length());
    require(parameters <= routines.get(0).registers());
    for (Routine routine : routines) {
      for (Op op : routine.code()) {
        if (op instanceof Op.Call call) {
          require(call.arguments().size() <= routines.get(call.routine()).registers());
        }
      }
    }
    for (Op op : routines.get(0).code()) {
      require(!(op instanceof Op.Emit emit) || emit.values().size() == columns.size());
    }
    return new RoutineProgram(parameters, columns, routines);
  }

  private Routine routine() {
    require(word().equals("ROUTINE"));
    String name = string();
    registerCount = number(0, REGISTERS_MAX);
    instructionCount = size();
    return new Routine(name, registerCount, list(instructionCount, this::instruction));
  }

  private Op instruction() {
    String name = word();
    int line = number(0, Integer.MAX_VALUE);
    return switch (name) {
      case "RUN" -> new Op.Run(line, sql(), Op.Expect.valueOf(word()), registers(), register());
      case "OPEN" -> new Op.Open(line, sql(), register(), register());
      case "ANSWER" -> new Op.Answer(line, sql());
      case "CHARGE" -> new Op.Charge(line, sql());
      case "NEXT" -> new Op.Next(line, register(), registers(), target());
      case "NULL" -> new Op.Load(line, null, register());
      case "TEXT" -> new Op.Load(line, string(), register());
      case "INTEGER" -> new Op.Load(line, Long.parseLong(word()), register());
      case "COPY" -> new Op.Copy(line, register(), register());
      case "JUMP" -> new Op.Jump(line, target());
      case "UNLESS" -> new Op.JumpUnless(line, register(), target());
      case "CALL" ->
          new Op.Call(line, number(0, routineCount - 1), registers(), registers(), register());
      case "RETURN" -> new Op.Return(line, registers());
      case "EMIT" -> new Op.Emit(line, registers());
      case "RAISE", "NOTICE" ->
          new Op.Raise(line, name.equals("NOTICE"), register(), register(), register(), register());
      case "TRY" -> new Op.Try(line, handlers(), register(), register(), register());
      case "ENDTRY" -> new Op.EndTry(line);
      case "RERAISE" -> new Op.Reraise(line, register());
      case "OWNER" -> {
        require(string().equals(ProgramWriter.DEFINER_MARK));
        yield new Op.ActAsOwner(line, string());
      }
      case "COUNTCALLS" ->
          new Op.CountCalls(line, list(size(), () -> number(0, routineCount - 1)), register());
      case "DEFER" -> new Op.Defer(line, string(), string(), flag(), registers());
      case "SETDEFERRED" -> new Op.SetDeferred(line, string(), flag());
      case "FIREDEFERRED" -> new Op.FireDeferred(line, list(size(), this::receiver), flag());
      default -> throw new IllegalArgumentException("unknown instruction " + name);
    };
  }

  private List<Op.Handler> handlers() {
    return list(size(), () -> new Op.Handler(string(), target()));
  }

  private Op.Sql sql() {
    List<Op.Reaction> reactions = List.of();
    if (text.startsWith(ProgramWriter.FIRING, position)) {
      position += ProgramWriter.FIRING.length();
      reactions = list(size(), this::reaction);
    }
    return new Op.Sql(
        Op.Effect.valueOf(word()),
        string(),
        list(size(), () -> number(-REGISTERS_MAX, registerCount - 1)),
        reactions);
  }

  private Op.Receiver receiver() {
    return new Op.Receiver(string(), string(), number(0, routineCount - 1));
  }

  private boolean flag() {
    String word = word();
    require(word.equals("true") || word.equals("false"));
    return word.equals("true");
  }

  private Op.Reaction reaction() {
    boolean hasMoment = position < text.length() && text.charAt(position) > '9';
    Op.Moment moment = hasMoment ? Op.Moment.valueOf(word()) : Op.Moment.AFTER_ROW;
    return new Op.Reaction(
        string(),
        string(),
        number(0, Short.MAX_VALUE),
        list(size(), () -> number(0, routineCount - 1)),
        Op.CascadeUse.valueOf(word()),
        moment);
  }

  private List<Integer> registers() {
    return list(size(), this::register);
  }

  private int register() {
    return number(Op.NONE, registerCount - 1);
  }

  private int target() {
    return number(0, instructionCount);
  }

  private static <T> List<T> list(int size, Supplier<T> element) {
    List<T> list = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      list.add(element.get());
    }
    return List.copyOf(list);
  }

  private String string() {
    int length = size();
    require(length < text.length() - position);
    String value = text.substring(position, position + length);
    position += length + 1;
    return value;
  }

  private int size() {
    return number(0, text.length());
  }

  private int number(int min, int max) {
    int value = Integer.parseInt(word());
    require(value >= min && value <= max);
    return value;
  }

  private String word() {
    require(position < text.length());
    int start = position;
    while (position < text.length() && text.charAt(position) > ' ') {
      position++;
    }
    return text.substring(start, position++);
  }

  private void require(boolean condition) {
    if (!condition) {
      throw new IllegalArgumentException("malformed program before character " + position);
    }
  }
}
