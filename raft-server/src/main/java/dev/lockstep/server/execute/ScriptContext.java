package dev.lockstep.server.execute;

import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.command.Violation;
import dev.lockstep.server.legacy.RebuildGuard;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.feed.ReplacedTables;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The context shared by the statements of a command or transaction: clock, random seed, statement
 * count and session values. The leader's first run and the replay on each replica see the same
 * values.
 */
public final class ScriptContext {
  private final long clock;
  private final long seed;
  private final SessionValues valuesBefore;
  private int statementsRun;
  private SessionValues values;

  /** Null until the first DDL statement runs, and from format 4 on. */
  private RebuildGuard rebuilds;

  /** Null until the first DDL statement runs with foreign keys on, and before format 4. */
  private DropGuard drops;

  /** Null on replicas, and while the statements run under the schema of their analysis. */
  private StatementCheck recheck;

  /** Null until the first DDL statement runs, and before format 4. */
  private ReplacedTables replacedTables;

  /** Whether a statement may have created a temporary table or view. */
  boolean hasTemporaryObjects;

  /** Whether a program may have queued a trigger event for the commit. */
  boolean mayHaveDeferred;

  /** Whether the requests of a commit are being run again, whose errors no client will see. */
  boolean isReplay;

  /** How many blocks with handlers are open in the running program. */
  int openBlocks;

  /** What the latest failed write of the running request has violated, or null. */
  Violation violation;

  private Digest difference = Digest.ZERO;

  private final Fuel fuel = new Fuel();
  private LongConsumer memoryWatcher = bytes -> {};

  /** Null unless the leader wants to lock what a program touches. */
  private PartObserver observer;

  /** Null unless the leader lists the rows of the running step. */
  private WriteObserver writeObserver;

  private final NewRows newRows = new NewRows();

  public ScriptContext(long clock, long seed, SessionValues values) {
    this.clock = clock;
    this.seed = seed;
    this.valuesBefore = values;
    this.values = values;
  }

  /**
   * Returns a copy of this context, for a query that must not change the transaction's statement
   * count or session values.
   */
  public ScriptContext aside() {
    ScriptContext aside = new ScriptContext(clock, seed, values);
    aside.statementsRun = statementsRun;
    return aside;
  }

  public Fuel fuel() {
    return fuel;
  }

  /**
   * Sets who is told how many bytes a program holds, and may abort it by an unchecked exception.
   * Never for a log entry, whose outcome must not depend on a node's memory.
   */
  public void watchMemory(LongConsumer watcher) {
    memoryWatcher = watcher;
  }

  LongConsumer memoryWatcher() {
    return memoryWatcher;
  }

  /** Sets who watches the statements of programs; null for nobody. */
  public void observeParts(PartObserver newObserver) {
    observer = newObserver;
  }

  PartObserver observer() {
    return observer;
  }

  /** Sets who watches the executions of statements; null for nobody. */
  public void observeWrites(WriteObserver newObserver) {
    writeObserver = newObserver;
  }

  WriteObserver writeObserver() {
    return writeObserver;
  }

  public NewRows newRows() {
    return newRows;
  }

  long clock() {
    return clock;
  }

  long seed() {
    return seed;
  }

  /** Returns the zero-based number of the next statement execution, and increments the counter. */
  int nextStatement() {
    return statementsRun++;
  }

  public int statementsRun() {
    return statementsRun;
  }

  /**
   * Sets the number of statements executed so far. Used when a request of the transaction is
   * discarded or re-executed.
   */
  public void setStatementsRun(int count) {
    statementsRun = count;
    if (rebuilds != null) {
      rebuilds.forgetFrom(count);
    }
  }

  /** Makes each statement pass a check. Call before the first one runs. */
  public void recheckStatements(StatementCheck check) {
    recheck = check;
  }

  /** Returns the digest of the replayed result that was not the one the client saw, or zero. */
  public Digest difference() {
    return difference;
  }

  void setDifference(Digest found) {
    difference = found;
  }

  StatementCheck recheck() {
    return recheck;
  }

  /**
   * Whether a recheck has refused a statement since the last call. Replicas would run that
   * statement, so it must stay out of the log.
   */
  public boolean takeRefusal() {
    return recheck != null && recheck.takeRefusal();
  }

  DropGuard drops() {
    return drops;
  }

  DropGuard guardDrops(SqliteWriter writer) {
    if (drops == null) {
      drops = new DropGuard(writer);
    }
    return drops;
  }

  ReplacedTables replacedTables() {
    return replacedTables;
  }

  ReplacedTables watchReplacedTables() {
    if (replacedTables == null) {
      replacedTables = new ReplacedTables();
    }
    return replacedTables;
  }

  RebuildGuard rebuilds() {
    if (rebuilds == null) {
      rebuilds = new RebuildGuard();
    }
    return rebuilds;
  }

  /**
   * Returns the client's {@code last_insert_rowid()}, {@code changes()} and {@code total_changes()}
   * as they were before the first statement ran.
   */
  public SessionValues valuesBefore() {
    return valuesBefore;
  }

  public SessionValues values() {
    return values;
  }

  public void setValues(SessionValues newValues) {
    values = newValues;
  }

  public static boolean containsDefinition(TransactionCommand command) {
    for (TransactionCommand.Step step : command.steps()) {
      if (containsDefinition(step.statements())) {
        return true;
      }
    }
    return false;
  }

  public static boolean containsDefinition(List<StatementCommand> statements) {
    for (int i = 0; i < statements.size(); i++) {
      StatementCommand.Kind kind = statements.get(i).kind();
      if (kind == StatementCommand.Kind.DEFINITION || kind == StatementCommand.Kind.VACUUM) {
        return true;
      }
    }
    return false;
  }
}
