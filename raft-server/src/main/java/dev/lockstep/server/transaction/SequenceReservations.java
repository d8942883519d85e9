package dev.lockstep.server.transaction;

import dev.lockstep.protocol.NumberRange;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.execute.ScriptRunner;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a transaction has of sequences: numbers that the log has set aside for it, or the sequence
 * itself, as a row. For the thread that works on the transaction.
 */
public final class SequenceReservations {
  /** Tells what statements touch. */
  public interface Tables {
    /** Whether the statement may read or change the table, other than by {@code nextval()}. */
    boolean mayUse(String sql, String table) throws SQLException;
  }

  /** What is known of one sequence. */
  private static final class Stock {
    /** Numbers that no step has got yet, or null. */
    NumberRange left;

    /** How many it was given, and how often. */
    long given;

    long times;

    /** Steps that are known not to use the sequence's table. */
    int stepsSeen;
  }

  private final ExecutedSteps steps;
  private final WriterSession session;
  private final LongWork longWork;
  private final Map<String, Stock> stocks = new HashMap<>(0);

  /** The sequences that it takes like rows. */
  private final Set<String> asRows = new HashSet<>(0);

  private Map<String, Long> lacking = Map.of();

  /** Whether a step that lacks numbers is undone, because somebody gets them and runs it again. */
  private boolean strict;

  SequenceReservations(ExecutedSteps steps, WriterSession session, LongWork longWork) {
    this.steps = steps;
    this.session = session;
    this.longWork = longWork;
  }

  /** Whether its steps may update a sequence without a word of it. */
  public boolean takesAnyAsRow() {
    return !asRows.isEmpty();
  }

  /** From now on its steps take the numbers of this sequence's table. */
  public void takeAsRow(String sequence) {
    asRows.add(sequence);
  }

  /**
   * Whether it does so. It must once its steps would show something else, or count otherwise, if
   * the log took a number.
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

  private Stock stockOf(String sequence) {
    return stocks.computeIfAbsent(sequence, first -> new Stock());
  }

  /** Gives out so many of the numbers that are left, or all of them; null if none are. */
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
   * The log is about to take so many numbers for it. That entry must not be kept back for the
   * transaction itself, and makes it run its steps again. So a long one doubles what it has had.
   *
   * @return how many to take besides
   */
  public long beforeDraw(String sequence, long count) {
    longWork.release();
    Stock stock = stockOf(sequence);
    return session.isCheap() ? 0 : Math.min(stock.given, count * stock.times);
  }

  /** The log has taken these, when none were left. */
  public void add(NumberRange drawn) {
    stockOf(drawn.sequence()).left = drawn;
  }

  /** From now on the caller looks after {@link #takeLacking}. Until then steps take rows. */
  public void reserveFromNowOn() {
    strict = true;
  }

  /**
   * How many numbers the last step has lacked, by sequence. If any, it was undone and is no step.
   * Told once.
   */
  public Map<String, Long> takeLacking() {
    Map<String, Long> told = lacking;
    lacking = Map.of();
    return told;
  }

  /** A new step runs next. After DDL the log may not even know the sequence. */
  void beforeStep(ScriptRunner runner, List<StatementCommand> statements) {
    strict &= !steps.definesSchema() && !ScriptContext.containsDefinition(statements);
    runner.limitNextStep(strict ? asRows::contains : null);
  }

  /** Whether it has lacked numbers, and so has failed. */
  boolean lacked(ScriptRunner runner) {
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
