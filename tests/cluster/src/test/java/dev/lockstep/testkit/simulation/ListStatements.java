package dev.lockstep.testkit.simulation;

import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.testkit.history.Micro;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The SQL for the lists of a history. A list with a low key is a text in one row of the table
 * {@code list}. Each other list has a row for each value in the table {@code element}, in the order
 * of the rowids that SQLite chooses. So an append there is a phantom for those that have read it.
 */
final class ListStatements {
  static final int KEYS = 7;
  static final int TEXT_KEYS = 4;

  private static final String APPEND_TEXT =
      "INSERT INTO list VALUES (?, ?, ?, CURRENT_TIMESTAMP) ON CONFLICT (k) DO UPDATE SET v ="
          + " list.v || ',' || excluded.v, changed = excluded.changed";
  private static final String APPEND_ROW = "INSERT INTO element(k, v) VALUES (?, ?)";
  private static final String READ_TEXT = "SELECT k, v FROM list WHERE k = ?";
  private static final String READ_TEXT_BY_NAME = "SELECT k, v FROM list WHERE name = ?";
  private static final String READ_TEXTS = "SELECT k, v FROM list WHERE k BETWEEN ? AND ?";
  private static final String READ_ROWS = "SELECT k, v FROM element WHERE k = ? ORDER BY id";
  private static final String READ_ROW_RANGE =
      "SELECT k, v FROM element WHERE k BETWEEN ? AND ? ORDER BY k, id";

  private ListStatements() {}

  /**
   * One statement.
   *
   * @param micros one append, or a read without values for each list that it reads
   */
  record Operation(StatementCommand statement, List<Micro> micros) {
    Operation translated(UnaryOperator<StatementCommand> translation) {
      return new Operation(translation.apply(statement), micros);
    }

    /** The same operation as the call of a routine. */
    Operation asCall() {
      StatementCall call = statement.call();
      return new Operation(
          statement.withCall(
              statement.kind() == Kind.CHANGE ? appendingProgram(call) : readingProgram(call)),
          micros);
    }

    /** The micro-operations with the values that the result has shown. */
    List<Micro> seenIn(CommandResult result) {
      List<StatementResult> results = ((CommandResult.Executed) result).results();
      if (statement.kind() == Kind.CHANGE) {
        return micros;
      }
      Map<Integer, List<Integer>> lists = new TreeMap<>();
      micros.forEach(micro -> lists.put(micro.key(), new ArrayList<>()));
      StatementResult.RowSet rows = results.get(0).rows();
      for (RowReader row = new RowReader(rows.batch(), rows.columns().size()); row.next(); ) {
        List<Integer> list = lists.get(((Long) row.value(0)).intValue());
        Arrays.stream(((String) row.value(1)).split(",")).map(Integer::valueOf).forEach(list::add);
      }
      return lists.keySet().stream()
          .<Micro>map(key -> new Micro.Read(key, lists.get(key), key != micros.get(0).key()))
          .toList();
    }
  }

  static Operation append(int key, int value) {
    StatementCall call =
        key < TEXT_KEYS
            ? call(APPEND_TEXT, (long) key, String.valueOf(value), "list " + key)
            : call(APPEND_ROW, (long) key, String.valueOf(value));
    return new Operation(
        new StatementCommand(call, Kind.CHANGE), List.of(new Micro.Append(key, value)));
  }

  /** Half of the texts are read by another key than the one by which they are changed. */
  static Operation read(int key) {
    StatementCall call =
        key < TEXT_KEYS && key % 2 == 0
            ? call(READ_TEXT_BY_NAME, "list " + key)
            : call(key < TEXT_KEYS ? READ_TEXT : READ_ROWS, (long) key);
    return query(call, key, key);
  }

  /** Reads this list and up to two that follow it in its table. */
  static Operation readRange(int first) {
    boolean texts = first < TEXT_KEYS;
    int last = Math.min(first + 2, (texts ? TEXT_KEYS : KEYS) - 1);
    return query(call(texts ? READ_TEXTS : READ_ROW_RANGE, (long) first, (long) last), first, last);
  }

  private static Operation query(StatementCall call, int first, int last) {
    return new Operation(
        new StatementCommand(call, Kind.QUERY, Rows.RESULT, 0),
        IntStream.rangeClosed(first, last)
            .<Micro>mapToObj(key -> new Micro.Read(key, List.of()))
            .toList());
  }

  /** Appends in a block that fails, and again in its handler. */
  private static StatementCall appendingProgram(StatementCall call) {
    Op append = new Op.Run(1, sqlOf(call, Op.Effect.CHANGE), Op.Expect.ANY, List.of(), Op.NONE);
    return program(
        call,
        List.of(),
        new Op.Try(1, List.of(new Op.Handler("", 3)), Op.NONE, Op.NONE, Op.NONE),
        append,
        new Op.Raise(1, false, Op.NONE, Op.NONE, Op.NONE, Op.NONE),
        append);
  }

  private static StatementCall readingProgram(StatementCall call) {
    return program(
        call,
        List.of(new RoutineProgram.Column("k", ""), new RoutineProgram.Column("v", "")),
        new Op.Open(1, sqlOf(call, Op.Effect.QUERY), 2, Op.NONE),
        new Op.Next(1, 2, List.of(0, 1), 4),
        new Op.Emit(1, List.of(0, 1)),
        new Op.Jump(1, 1));
  }

  private static Op.Sql sqlOf(StatementCall call, Op.Effect effect) {
    return new Op.Sql(
        effect, call.sql(), IntStream.range(0, call.parameterCount()).boxed().toList());
  }

  private static StatementCall program(
      StatementCall call, List<RoutineProgram.Column> columns, Op... code) {
    RoutineProgram.Routine routine = new RoutineProgram.Routine("", 3, List.of(code));
    return new StatementCall(
        new RoutineProgram(call.parameterCount(), columns, List.of(routine)).text(),
        call.parameterRows());
  }

  private static StatementCall call(String sql, Object... parameters) {
    return new StatementCall(sql, List.<Object[]>of(parameters));
  }
}
