package dev.lockstep.server.transaction;

import dev.lockstep.protocol.NumberRange;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.CurrentValues;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks how a transaction gets sequence values. It either uses values that a separate log entry
 * has reserved, or updates the sequence's table itself, like any other table. Confined to the
 * thread that runs the transaction.
 */
public final class SequenceReservations {
  /** Determines which tables a statement uses. */
  public interface Tables {
    /** Whether the statement may read or change the table, other than by {@code nextval()}. */
    boolean mayUse(String sql, String table) throws SQLException;
  }

  /** The transaction's reserved values of one sequence. */
  private static final class Stock {
    /** The reserved values that have not been handed out yet, or null. */
    NumberRange left;

    /**
     * How many values of this sequence the transaction has been given in total. {@link #times} is
     * the number of calls in which it received them.
     */
    long given;

    long times;

    /**
     * How many of the transaction's requests have already been checked and found not to use the
     * sequence's table. The next check starts after them.
     */
    int stepsSeen;
  }

  private final ExecutedSteps steps;
  private final WriterSession session;
  private final LongWork longWork;
  private final Map<String, Stock> stocks = new HashMap<>(0);

  /**
   * The names of the sequences that this transaction advances directly, by updating the sequence's
   * table. For other sequences it uses values reserved by a separate log entry.
   */
  private final Set<String> asRows = new HashSet<>(0);

  private Map<String, Long> lacking = Map.of();

  /** See {@link ScriptRunner#greatestKeys}. */
  private Map<String, Long> greatestKeys = Map.of();

  /** The last number of each sequence that the transaction got outside its steps, oldest first. */
  private final Map<String, NumberRange> reminders = new LinkedHashMap<>(0);

  /**
   * Whether a request that runs out of reserved sequence values is rolled back, so that the caller
   * can reserve more and retry.
   */
  private boolean strict;

  private boolean mayLackReminders;

  SequenceReservations(ExecutedSteps steps, WriterSession session, LongWork longWork) {
    this.steps = steps;
    this.session = session;
    this.longWork = longWork;
  }

  /**
   * Whether the transaction updates any sequence's table directly instead of using reserved values.
   * Such updates may not be visible in its SQL.
   */
  public boolean takesAnyAsRow() {
    return !asRows.isEmpty();
  }

  /**
   * Makes the transaction update this sequence's table itself from now on, instead of using
   * reserved values.
   */
  public void takeAsRow(String sequence) {
    asRows.add(sequence);
  }

  /**
   * Whether the transaction must get this sequence's values by updating the sequence's table
   * itself. Normally values are reserved by a separate log entry. But if the transaction has run
   * DDL or may have used that table, such an entry could change results that the client has already
   * seen.
   */
  public boolean takesAsRow(String sequence, Tables tables) throws SQLException {
    if (steps.definesSchema() || asRows.contains(sequence)) {
      return true;
    }
    Stock stock = stockOf(sequence);
    List<ExecutedStep> taken = steps.list();
    for (; stock.stepsSeen < taken.size(); stock.stepsSeen++) {
      for (StatementCommand statement : taken.get(stock.stepsSeen).step.statements()) {
        if (tables.mayUse(statement.call().sql(), sequence)) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Whether the transaction must take a table's next key itself, because it may have advanced the
   * table's counter in a way that a separate log entry would not see.
   */
  public boolean takesKeyAsRow(String table, Tables tables) throws SQLException {
    Stock stock = stockOf(table);
    for (; stock.stepsSeen < steps.count(); stock.stepsSeen++) {
      if (steps.list().get(stock.stepsSeen).ranges.appendedTables().contains(table)) {
        return true;
      }
    }
    return takesAsRow(CounterUpdate.TABLE, tables);
  }

  /** Remembers for {@code currval()} a number that the transaction has got outside its steps. */
  public void noteAnswered(String sequence, long number) {
    reminders.remove(sequence);
    reminders.put(sequence, CurrentValues.reminder(sequence, number, steps.nextStatement()));
  }

  /**
   * Notes that steps which may have taken numbers were replayed, but not the answers between them.
   */
  public void noteReplayed() {
    mayLackReminders = true;
  }

  /** Whether {@code currval()} could give a number that is not the transaction's latest. */
  public boolean mayLackReminders() {
    return mayLackReminders;
  }

  public Collection<NumberRange> reminders() {
    return reminders.values();
  }

  private Stock stockOf(String sequence) {
    return stocks.computeIfAbsent(sequence, first -> new Stock());
  }

  /** Takes up to {@code countMax} reserved values, or returns null if none are left. */
  public NumberRange takeLeft(String sequence, long countMax) {
    Stock stock = stockOf(sequence);
    NumberRange left = stock.left;
    if (left == null) {
      return null;
    }
    long count = Math.min(countMax, left.count());
    stock.left =
        count == left.count()
            ? null
            : new NumberRange(sequence, left.number(count), left.increment(), left.count() - count);
    stock.given += count;
    stock.times++;
    return new NumberRange(sequence, left.first(), left.increment(), count);
  }

  /**
   * Prepares the transaction for reserving {@code count} sequence values, and returns how many
   * extra values to reserve. A reservation is a separate log entry, so this method releases any
   * {@link LogHold} with which the transaction keeps other entries out of the log.
   *
   * <p>After each reservation, the transaction must rerun its statements. If that is expensive,
   * extra values make further reservations less frequent.
   *
   * @return the number of extra values; at most as many as the transaction has used so far
   */
  public long beforeDraw(String sequence, long count) {
    longWork.release();
    Stock stock = stockOf(sequence);
    return session.isCheap() ? 0 : Math.min(stock.given, count * stock.times);
  }

  /** Adds newly reserved values, after the previous ones were used up. */
  public void add(NumberRange drawn) {
    stockOf(drawn.sequence()).left = drawn;
  }

  /**
   * Makes later requests roll back if they run out of reserved sequence values. After each request,
   * the caller must check {@link #takeLacking} to see whether to reserve more and retry.
   */
  public void reserveFromNowOn() {
    strict = true;
  }

  /**
   * Returns, for each sequence, how many more reserved values the last request needed, and clears
   * these counts. If the map is not empty, the request was rolled back and not recorded.
   */
  public Map<String, Long> takeLacking() {
    Map<String, Long> told = lacking;
    lacking = Map.of();
    return told;
  }

  /** Returns, for each table, the greatest serial key of the request that has last run. */
  Map<String, Long> greatestKeys() {
    return greatestKeys;
  }

  /** Whether {@link #takeAsRow} was called with this name. */
  boolean isRow(String sequence) {
    return asRows.contains(sequence);
  }

  /**
   * Tells the runner which sequence tables the next request may update itself. For all other
   * sequences, the request must use values reserved in advance.
   *
   * <p>After DDL in the transaction there is no such restriction: the DDL may have created a
   * sequence, and values cannot be reserved from a sequence that is not committed.
   */
  void beforeStep(ScriptRunner runner, List<StatementCommand> statements) {
    strict &= !steps.definesSchema() && !ScriptContext.containsDefinition(statements);
    runner.limitNextStep(strict ? asRows::contains : null);
  }

  /**
   * Whether the request that has just run failed because it ran out of reserved sequence values.
   */
  boolean lacked(ScriptRunner runner) {
    greatestKeys = runner.greatestKeys();
    if (runner.lackingNumbers().isEmpty()) {
      return false;
    }
    if (!strict) {
      asRows.addAll(runner.lackingNumbers().keySet());
    }
    lacking = new HashMap<>(runner.lackingNumbers());
    lacking.keySet().removeAll(asRows);
    return !lacking.isEmpty();
  }
}
