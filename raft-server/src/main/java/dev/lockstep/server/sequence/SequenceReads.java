package dev.lockstep.server.sequence;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.stream.IntStream;

/**
 * Recognizes queries that read nothing but the state of sequences. Such a query is no step of its
 * transaction, whose own reservations would change the result.
 */
public final class SequenceReads {
  private SequenceReads() {}

  /** May block. */
  public static boolean isOne(
      Execute execute, Plan plan, ActiveTransaction active, ServedDatabase database)
      throws SQLException {
    Plan.Statement only = plan.statements().get(0);
    if (plan.statements().size() > 1
        || only.analyzed().kind() != StatementKind.QUERY
        || only.analyzed().program() != null
        || only.analyzed().sharesLock()
        || plan.writes()
        || plan.rowLock() != null
        || active.isConfinedToSnapshot()) {
      return false;
    }
    String sql = only.call().sql();
    if (sql.contains(CounterUpdate.TABLE)
        || (sql.contains("last_value") && sql.contains("next_val"))) {
      // The translation for a counter also reads its table, so only the client's text can tell.
      return database.replica().access().schema().isStandard()
          && hasOneSource(Words.of(execute.calls().get(0).sql()));
    }
    return !active.definesSchema() && database.analyzer().ranges(sql).readsOnlySequences();
  }

  /** Whether a write may store what it reads of a sequence's state. */
  static boolean isIn(String write) {
    return (write.contains("next_val") || hasCounters(write))
        && SequenceUpdate.queryOf(write) == null;
  }

  private static boolean hasCounters(String sql) {
    // The qualified name stands only in the keys of triggers, which reserved ones replace.
    return sql.contains(CounterUpdate.TABLE)
        && sql.replace("main." + CounterUpdate.TABLE, "").contains(CounterUpdate.TABLE);
  }

  private static boolean hasOneSource(Words query) {
    int[] sources =
        IntStream.range(0, query.size())
            .filter(i -> query.isOneOf(i, "FROM", "JOIN", "TABLE"))
            .toArray();
    if (sources.length != 1) {
      return false;
    }
    int end = query.afterName(sources[0] + 1);
    // An alias has at most two words.
    return IntStream.rangeClosed(end, end + 2).noneMatch(i -> query.isSymbol(i, ','));
  }
}
