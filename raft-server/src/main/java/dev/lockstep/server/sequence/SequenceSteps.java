package dev.lockstep.server.sequence;

import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.execute.StepNumbers;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.SequenceReservations;
import dev.lockstep.server.transaction.TransactionKeys;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reserves sequence values for one request of a transaction. The values are allocated in a separate
 * write, so that transactions that share a sequence do not wait for each other. Confined to the
 * request's thread.
 */
public final class SequenceSteps {
  /**
   * The maximum length of a sequence name for which values are reserved in advance. The name is
   * sent to the client with the reserved values, and a longer name may not fit in that message.
   */
  private static final int NAME_CHARACTERS_MAX = 1_000;

  private static final Pattern CURRENT_VALUE = Pattern.compile("(?i)currval|lastval");

  private final SequenceAllocator draws;
  private final SequenceUses uses;
  private final Request request;
  private final List<StatementCall> calls;
  private final SequenceReservations drawn;
  private final TransactionKeys keys;

  /** The tables whose serial keys the request takes. */
  private Map<String, SerialInserts.Target> targets = Map.of();

  private final List<NumberRange> ranges = new ArrayList<>(0);

  /** The first range from an earlier leader, or null. */
  private NumberRange adopted;

  /**
   * How often the request has run out of reserved sequence values. Each time, the next reservation
   * doubles in size.
   */
  private int failures;

  public SequenceSteps(
      ServedDatabase database,
      SequenceAllocator draws,
      Request request,
      List<StatementCall> calls,
      ActiveTransaction active) {
    this.draws = draws;
    this.keys = active.keys();
    this.uses = new SequenceUses(database.analyzer());
    this.request = request;
    this.calls = calls;
    this.drawn = active.numbers();
    drawn.reserveFromNowOn();
    if (!drawn.reminders().isEmpty()
        && calls.stream().anyMatch(call -> CURRENT_VALUE.matcher(call.sql()).find())) {
      ranges.addAll(drawn.reminders());
    }
  }

  /** Adds values that an earlier leader has reserved for this statement. They are used first. */
  public void adopt(List<NumberRange> reserved) {
    ranges.addAll(reserved);
    adopted = reserved.isEmpty() ? null : reserved.get(0);
  }

  /** Returns the values reserved for this request so far. */
  public List<NumberRange> ranges() {
    return List.copyOf(ranges);
  }

  /** Returns the {@link #ranges} without those of serial keys. */
  public List<NumberRange> rangesOfSequences() {
    return ranges.stream().filter(range -> StepNumbers.tableOf(range.sequence()) == null).toList();
  }

  /**
   * Answers a query that only asks for a sequence's next value. The value is reserved outside the
   * transaction, and the query does not become part of the transaction. Blocks.
   *
   * @return the response, or null if no value was reserved; the transaction must then update the
   *     sequence's row itself
   */
  public ServerMessage answer(SequenceUpdate.Query query) throws RefusedException, SQLException {
    Long number = query.counter() == null ? nextNumber(query.sequence()) : nextKey(query);
    if (number == null) {
      return null;
    }
    drawn.noteAnswered(query.sequence(), number);
    return draws.answer(query, number);
  }

  private Long nextNumber(String sequence) throws RefusedException, SQLException {
    if (adopted != null && adopted.sequence().equals(sequence)) {
      return adopted.first();
    }
    return drawn.takesAsRow(sequence, this::stepMayUse) || !take(sequence, 1)
        ? null
        : ranges.get(ranges.size() - 1).first();
  }

  private Long nextKey(SequenceUpdate.Query query) throws RefusedException, SQLException {
    if (drawn.takesKeyAsRow(query.sequence(), this::stepMayUse)) {
      return null;
    }
    drawn.beforeDraw(query.sequence(), 1);
    return draws.drawKey(request, query);
  }

  /**
   * Reserves values of several sequences. Blocks.
   *
   * @param counts the number of values needed, by sequence name
   * @param times the factor by which each count is multiplied
   */
  public void reserve(Map<String, Long> counts, long times) throws RefusedException, SQLException {
    for (Map.Entry<String, Long> count : counts.entrySet()) {
      String sequence = count.getKey();
      String table = StepNumbers.tableOf(sequence);
      if (table != null) {
        takeKeys(table, count.getValue() * times, keys.greatestOfLastRun(table));
      } else if (isRow(sequence) || !take(sequence, count.getValue() * times)) {
        drawn.takeAsRow(sequence);
      }
    }
  }

  /**
   * Reserves the serial keys that the request is known to need, unless it has some. Blocks.
   *
   * @return whether it has reserved any
   */
  public boolean reserveKeys(SerialInserts inserts) throws RefusedException, SQLException {
    int before = ranges.size();
    targets = inserts.targets();
    for (SerialInserts.Target target : targets.values()) {
      String table = target.table();
      String name = StepNumbers.keysOf(table);
      if (target.keys().omitted() > 0
          && ranges.stream().noneMatch(range -> range.sequence().equals(name))) {
        takeKeys(table, target.keys().omitted(), 0);
      }
    }
    return ranges.size() > before;
  }

  /** Reserves serial keys above a floor, or else leaves the table's keys to SQLite. */
  private void takeKeys(String table, long count, long floor)
      throws RefusedException, SQLException {
    SerialInserts.Target target = targets.get(table);
    NumberRange range =
        target == null || !hasRoomFor(table)
            ? null
            : draws
                .serialKeys()
                .draw(request, keys, target, count, Math.max(floor, keys.floor(table)));
    if (range == null) {
      drawn.takeAsRow(StepNumbers.keysOf(table));
    } else {
      ranges.add(range);
    }
  }

  private boolean hasRoomFor(String name) {
    return name.length() <= NAME_CHARACTERS_MAX && ranges.size() + 2 <= NumberRange.RANGES_MAX;
  }

  /**
   * Reserves more values for each sequence whose reserved values ran out while the request was
   * executing. Each time this happens, the amount reserved doubles. Blocks.
   *
   * @return whether any sequence ran out, in which case the request must run again
   */
  public boolean reserveLacking() throws RefusedException, SQLException {
    Map<String, Long> lacking = drawn.takeLacking();
    if (lacking.isEmpty()) {
      return false;
    }
    reserve(lacking, 1L << Math.min(failures++, 20));
    return true;
  }

  private boolean isRow(String sequence) throws SQLException {
    for (StatementCall call : calls) {
      if (uses.ofText(call.sql()).test(sequence)) {
        return true;
      }
    }
    return !hasRoomFor(sequence) || drawn.takesAsRow(sequence, this::stepMayUse);
  }

  /**
   * Reserves {@code count} values of the sequence. Returns false on failure; any error is then
   * reported when the statement runs.
   */
  private boolean take(String sequence, long count) throws RefusedException {
    long missing = count - takeLeft(sequence, count);
    if (missing > 0) {
      NumberRange range = draws.drawAtOnce(sequence, missing);
      if (range == null) {
        range = draw(sequence, missing);
      }
      if (range == null) {
        return false;
      }
      drawn.add(range);
      takeLeft(sequence, missing);
    }
    return true;
  }

  private NumberRange draw(String sequence, long count) throws RefusedException {
    long besides = drawn.beforeDraw(sequence, count);
    NumberRange range = draws.draw(request, sequence, count + besides);
    return range == null && besides > 0 ? draws.draw(request, sequence, count) : range;
  }

  private long takeLeft(String sequence, long countMax) {
    NumberRange range = drawn.takeLeft(sequence, countMax);
    if (range == null) {
      return 0;
    }
    ranges.add(range);
    return range.count();
  }

  /**
   * Whether an earlier statement of the transaction, given by its SQL, may read or change the
   * table.
   */
  private boolean stepMayUse(String sql, String table) throws SQLException {
    return uses.ofStep(sql).test(table);
  }
}
