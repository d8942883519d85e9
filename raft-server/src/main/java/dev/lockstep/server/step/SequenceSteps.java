package dev.lockstep.server.step;

import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.Values;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.DrawnNumbers;
import dev.lockstep.server.write.SequenceDraws;
import dev.lockstep.sql.AnalyzedStatement;
import dev.lockstep.sql.SqlNames;
import dev.lockstep.sql.SqlToken;
import dev.lockstep.sql.SqlTokens;
import dev.lockstep.sql.StatementException;
import dev.lockstep.sql.rows.RowAccess;
import dev.lockstep.sql.rows.RowAccesses;
import dev.lockstep.sql.standard.SequenceUpdate;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Gets one request of a transaction its numbers of sequences. The log takes them outside of the
 * transaction, so that it waits for no other one. For the thread that works on the request.
 */
final class SequenceSteps {
  /** A longer name may not fit a receipt. */
  private static final int NAME_CHARACTERS_MAX = 1_000;

  private static final Set<String> BEFORE_TABLE = Set.of("from", "join", "update", "into");

  private final ServedDatabase database;
  private final Request request;
  private final List<StatementCall> calls;
  private final DrawnNumbers drawn;
  private final List<NumberRange> ranges = new ArrayList<>(0);

  /** How often the request has run and lacked numbers. */
  private int failures;

  SequenceSteps(
      ServedDatabase database, Request request, List<StatementCall> calls, DrawnNumbers drawn) {
    this.database = database;
    this.request = request;
    this.calls = calls;
    this.drawn = drawn;
    drawn.reserveFromNowOn();
  }

  /** What the request has got so far. */
  List<NumberRange> ranges() {
    return List.copyOf(ranges);
  }

  /**
   * Answers a query that asks for nothing but a number, which is no step. Blocks.
   *
   * @return null if the transaction takes the sequence like a row
   */
  ServerMessage answer(SequenceUpdate.Query query) throws RefusedException, SQLException {
    if (drawn.takesAsRow(query.sequence(), this::stepMayUse) || !take(query.sequence(), 1)) {
      return null;
    }
    WireWriter row = new WireWriter();
    Values.writeInteger(row, ranges.get(0).first());
    StatementResult.RowSet rows =
        new StatementResult.RowSet(
            false,
            List.of(new Column(query.label(), "", "")),
            new RowBatch(1, row.buffer(), 0, row.size()),
            0);
    return new ServerMessage.Executed(
        database.replica().appliedIndex(),
        false,
        List.of(new StatementResult(new long[] {1}, rows)));
  }

  /** Gets so many more numbers of each sequence, so many times. Blocks. */
  void reserve(Map<String, Long> counts, long times) throws RefusedException, SQLException {
    for (Map.Entry<String, Long> count : counts.entrySet()) {
      String sequence = count.getKey();
      if (isRow(sequence) || !take(sequence, count.getValue() * times)) {
        drawn.takeAsRow(sequence);
      }
    }
  }

  /**
   * Gets the numbers that the step has lacked. If it lacks some again and again, it gets twice as
   * many each time. Blocks.
   *
   * @return whether it has lacked any, and is to be run again
   */
  boolean reserveLacking() throws RefusedException, SQLException {
    Map<String, Long> lacking = drawn.takeLacking();
    if (lacking.isEmpty()) {
      return false;
    }
    reserve(lacking, 1L << Math.min(failures++, 20));
    return true;
  }

  private boolean isRow(String sequence) throws SQLException {
    for (StatementCall call : calls) {
      if (mayUse(call.sql(), sequence)) {
        return true;
      }
    }
    return sequence.length() > NAME_CHARACTERS_MAX
        || ranges.size() + 2 > NumberRange.RANGES_MAX
        || drawn.takesAsRow(sequence, this::stepMayUse);
  }

  /** Returns false if the log cannot take them: the step itself then says why. */
  private boolean take(String sequence, long count) throws RefusedException {
    long missing = count - takeLeft(sequence, count);
    if (missing > 0) {
      SequenceDraws draws = new SequenceDraws(database);
      long besides = drawn.beforeDraw(sequence, missing);
      NumberRange range = draws.draw(request, sequence, missing + besides);
      if (range == null && besides > 0) {
        range = draws.draw(request, sequence, missing);
      }
      if (range == null) {
        return false;
      }
      drawn.add(range);
      takeLeft(sequence, missing);
    }
    return true;
  }

  private long takeLeft(String sequence, long countMax) {
    NumberRange range = drawn.takeLeft(sequence, countMax);
    if (range == null) {
      return 0;
    }
    ranges.add(range);
    return range.count();
  }

  /** Whether a statement of a step may read or change a table. */
  private boolean stepMayUse(String sql, String table) throws SQLException {
    return sql.length() > RowAccesses.CHARACTERS_MAX ? names(sql, table) : mayUse(sql, table);
  }

  /**
   * The same of a client's text, whose {@code NEXT VALUE FOR} names a table that it leaves alone.
   */
  private boolean mayUse(String text, String table) throws SQLException {
    try {
      for (AnalyzedStatement statement : database.analyzer().analyze(text).statements()) {
        RowAccess access = database.analyzer().rowAccess(statement);
        if (access.isKnown() ? access.touches(table) : names(statement.sql(), table)) {
          return true;
        }
      }
      return false;
    } catch (StatementException e) {
      return names(text, table);
    }
  }

  /**
   * Whether the name stands where a table does: a column is often called like its sequence. A use
   * that this misses can cost the transaction a 40001, and nothing else.
   */
  private static boolean names(String sql, String table) {
    boolean expected = false;
    for (SqlToken token : SqlTokens.of(sql)) {
      String word = SqlNames.lower(token.unquoted(sql));
      if (expected && token.isName() && SqlNames.same(word, table)) {
        return true;
      }
      expected =
          BEFORE_TABLE.contains(word) || expected && (word.equals("main") || word.equals("."));
    }
    return false;
  }
}
