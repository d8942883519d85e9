package dev.lockstep.server.execute;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;

/**
 * Bounds the work of a script's programs by a count that is the same on every replica. Each
 * instruction costs one, and so does each row and each KiB that passes between a program and
 * SQLite. Runs that can be cancelled have no limit, and only measure.
 */
public final class Fuel {

  /** The fuel of an entry that names none. Part of the log format, as is {@link #EACH_ROW}. */
  public static final long INITIAL = 5_000;

  /** What each row of a batch brings along. */
  private static final long EACH_ROW = 100;

  /** How many times the measured fuel an entry gets, because the data may change until it runs. */
  private static final long MARGIN = 10;

  private static final int FREE_BYTES = 8 << 10;

  public static final long UNLIMITED = Long.MAX_VALUE / 4;

  private long limit = UNLIMITED;
  private long used;

  /** Returns the fuel of an autocommit write or a commit. */
  public static long of(Command command) {
    return command instanceof ExecuteCommand write
        ? Math.max(write.operationsMax(), initial(write))
        : Math.max(((TransactionCommand) command).operationsMax(), INITIAL);
  }

  /** Returns the fuel that a write has without a measurement. */
  public static long initial(ExecuteCommand write) {
    long rows = 0;
    for (StatementCommand statement : write.statements()) {
      rows += statement.call().parameterRows().size();
    }
    return Math.max(INITIAL, EACH_ROW * rows);
  }

  /** Returns the fuel for running again what has used this much; 0 if no program has run. */
  public static long afterRun(long used) {
    return used == 0 ? 0 : Math.max(INITIAL, MARGIN * used);
  }

  /** Begins a new count. */
  public void fill(long amount) {
    limit = amount;
    used = 0;
  }

  public long used() {
    return used;
  }

  /** Forgets the work of an attempt that is repeated. */
  void rewind(long usedBefore) {
    used = usedBefore;
  }

  long left() {
    return limit - used;
  }

  public boolean isExhausted() {
    return used > limit;
  }

  /**
   * Charges for values that pass between the program and SQLite. Small ones are free, so that the
   * wording of an error in SQLERRM does not change the count.
   */
  void useBytes(long bytes) throws StatementRefused {
    use(bytes < FREE_BYTES ? 0 : bytes >> 10);
  }

  void use(long amount) throws StatementRefused {
    used += amount;
    if (isExhausted()) {
      throw new StatementRefused(StatementRefused.TOO_LARGE, "the call has used up its fuel");
    }
  }
}
