package dev.lockstep.sql.runtime.index;

/**
 * How far the build of an index has come. It is the result of a log entry, so the order of the
 * phases and of the numbers is part of the log format.
 *
 * @param build the build's id; 0 if there is none
 * @param percent the share of the table's rowids that is copied
 * @param backlog the number of changed rows that wait to be copied again, once all are copied
 */
public record BuildProgress(long build, Phase phase, long percent, long backlog) {

  /** What the leader should do next. */
  public enum Phase {
    /** Rows remain to be copied. */
    COPYING,
    /** Rows that have changed since their copy remain. */
    CATCHING_UP,
    /** CREATE INDEX has little left to do. */
    READY,
    /** The index cannot be built in steps. */
    IMPOSSIBLE,
    /** The build has ended, and its copied rows remain to be deleted. */
    RETIRED,
    /** There is no such build, or it has ended. */
    GONE
  }

  static BuildProgress of(Phase phase) {
    return new BuildProgress(0, phase, 0, 0);
  }

  public static BuildProgress ofNumbers(long[] numbers) {
    return new BuildProgress(numbers[0], Phase.values()[(int) numbers[1]], numbers[2], numbers[3]);
  }

  @SuppressWarnings("EnumOrdinal")
  public long[] numbers() {
    return new long[] {build, phase.ordinal(), percent, backlog};
  }
}
