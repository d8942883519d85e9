package dev.lockstep.server.execute;

import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.sql.runtime.function.TakenNumbers;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import java.util.Arrays;

/** Collects the numbers for {@code currval()} that no call of a function has taken. */
public final class CurrentValues {
  /**
   * Tells a {@link #reminder} from reserved numbers. No sequence has this character in its name.
   */
  private static final String MARK = "\0";

  private CurrentValues() {}

  /**
   * Describes a number that the leader has given to a transaction outside its steps. A step that
   * needs the number carries this among its reserved ones, to replicas and to the next leader.
   */
  public static NumberRange reminder(String sequence, long number, int nextStatement) {
    return new NumberRange(MARK + sequence, number, nextStatement, 1);
  }

  /** Adds the reminders that a statement carries. */
  static TakenNumbers before(StatementCommand statement, TakenNumbers known) {
    TakenNumbers taken = known;
    for (NumberRange range : statement.numbers()) {
      if (range.sequence().startsWith(MARK)) {
        taken =
            taken.withBefore(
                range.increment(), range.sequence().substring(MARK.length()), range.first());
      }
    }
    return taken;
  }

  /** Adds the number that a write has returned or inserted. The script still has its old rowid. */
  static TakenNumbers after(String sql, StatementResult result, long rowid, ScriptContext script) {
    TakenNumbers taken = script.values().taken();
    int statement = script.statementsRun() - 1;
    SequenceUpdate.Query query = result.rows() == null ? null : SequenceUpdate.queryOf(sql);
    if (query != null) {
      RowReader row = new RowReader(result.rows().batch(), 1);
      return row.next() && row.value(0) instanceof Long number
          ? taken.with(statement, query.sequence(), number)
          : taken;
    }
    boolean isRepeated = rowid == script.values().lastInsertRowid();
    return StatementRunner.mayInsert(sql)
            && (!isRepeated || Arrays.stream(result.updateCounts()).anyMatch(count -> count > 0))
        ? taken.withRowid(statement, sql, rowid, isRepeated)
        : taken;
  }
}
