package dev.lockstep.server.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A node's clock, beside the other members' and the monotonic one. Times in milliseconds. */
final class DatabaseClockTest {
  private static final long YEAR = 31_536_000_000L;
  private static final long MINUTE = 60_000;
  private static final long START = 1_000_000_000_000L;

  private final DatabaseClock clock = new DatabaseClock();

  /** By how much writes get another time than the clock should show. */
  private long error(long after, long clockAhead) {
    return clock.now(START + after + clockAhead, nanos(after)) - START - after;
  }

  private long compare(long after, long clockAhead, int members, Long... others) {
    return clock.compare(List.of(others), members, START + after + clockAhead, nanos(after));
  }

  private static long nanos(long millis) {
    return millis * 1_000_000;
  }

  @Test
  void oneWriteWithAClockThatIsAYearAheadGetsTheRightTime() {
    compare(0, 0, 3, 0L, 10L);

    assertThat(error(9_000, 0)).isZero();
    assertThat(error(10_000, YEAR)).isZero();
    assertThat(error(11_000, -50)).isEqualTo(-50);
  }

  @Test
  void clockThatTheMajorityContradictsIsNotBelieved() {
    assertThat(compare(0, YEAR, 3, -YEAR, 20 - YEAR)).isEqualTo(YEAR - 20);
    assertThat(error(5_000, YEAR)).isEqualTo(20);
    // The others' clocks are wrong, or one of them, which does not answer for the other.
    assertThat(compare(6_000, YEAR, 3, -YEAR)).isZero();
    assertThat(error(7_000, YEAR)).isEqualTo(20);
    assertThat(compare(8_000, YEAR, 3, -YEAR, 5L)).isZero();
    assertThat(error(9_000, YEAR)).isEqualTo(YEAR);
  }

  /**
   * Else time would stand still until its clock has caught up, and dead clients keep their locks.
   */
  @Test
  void leaderWhoseClockIsAnHourBehindGivesTheRightTime() {
    assertThat(compare(0, -60 * MINUTE, 3, 60 * MINUTE + 20, 60 * MINUTE)).isEqualTo(-60 * MINUTE);
    assertThat(error(5_000, -60 * MINUTE)).isZero();
    // It is set while the node leads.
    assertThat(error(6_000, 10)).isEqualTo(10);
    assertThat(compare(7_000, 10, 3, 0L, 0L)).isZero();
    // And set back by mistake.
    assertThat(error(8_000, -60 * MINUTE)).isEqualTo(10);
  }

  /** Named locks live for a minute, and are renewed four times as often. */
  @Test
  void nextLeaderTakesNobodysLockThoughItsClockIsTwoMinutesAhead() {
    assertThat(compare(0, 2 * MINUTE, 3, -2 * MINUTE, -2 * MINUTE)).isEqualTo(2 * MINUTE);

    assertThat(error(50_000, 2 * MINUTE)).isZero();
  }

  @Test
  void middleOfThreeClocksIsRight() {
    assertThat(compare(0, 0, 3, -2 * MINUTE, 2 * MINUTE)).isZero();
    assertThat(error(1_000, 0)).isZero();
    assertThat(compare(2_000, 2 * MINUTE, 3, -4 * MINUTE, -2 * MINUTE)).isEqualTo(2 * MINUTE);
  }

  /** One that is wrong for days is not asked about every second. */
  @Test
  void clockIsDoubtfulOnlyWhenItHasLeapt() {
    assertThat(clock.isDoubtful(START, nanos(0))).isTrue();
    compare(0, YEAR, 3, -YEAR, -YEAR);
    assertThat(clock.isDoubtful(START + YEAR + 9_000, nanos(9_000))).isFalse();
    assertThat(clock.isDoubtful(START + 10_000, nanos(10_000))).isTrue();
  }

  /** As after a pause of the machine that all of them run on. */
  @Test
  void leapThatTheOthersHaveMadeTooCountsAtOnce() {
    compare(0, 0, 3, 0L, 0L);
    assertThat(error(1_000, YEAR)).isZero();

    compare(2_000, YEAR, 3, 0L);

    assertThat(error(2_000, YEAR)).isEqualTo(YEAR);
  }

  @Test
  void leapOfANodeAloneCountsWhenItHasLasted() {
    compare(0, 0, 1);
    compare(5_000, YEAR, 1);
    assertThat(error(6_000, YEAR)).isZero();
    compare(10_000, YEAR, 1);
    assertThat(error(11_000, YEAR)).isEqualTo(YEAR);

    compare(15_000, 0, 1);
    compare(20_000, 0, 1);
    assertThat(error(21_000, 0)).isZero();
    compare(25_000, YEAR, 1);
    assertThat(error(26_000, YEAR)).isZero();
  }

  /** To believe it by mistake would have time stand still for a year. */
  @Test
  void farLeapOfANodeAloneWhoseClockWasSetCountsOnlyAfterFiveMinutes() {
    long set = 30 * YEAR;
    compare(set, 0, 1);
    for (long after = 5_000; after <= 5 * MINUTE; after += 5_000) {
      assertThat(compare(set + after, YEAR, 1)).isEqualTo(YEAR);
      assertThat(error(set + after, YEAR)).isZero();
    }

    assertThat(compare(set + 5 * MINUTE + 5_000, YEAR, 1)).isZero();
    assertThat(error(set + 6 * MINUTE, YEAR)).isEqualTo(YEAR);
  }

  /** As after a weekend asleep, or switched off without a clock of its own. */
  @Test
  void leapOfDaysOfANodeAloneCountsAtTheSecondComparison() {
    long set = 30 * YEAR;
    long days = 3 * 24 * 60 * MINUTE;
    compare(set, 0, 1);

    compare(set + 5_000, days, 1);
    compare(set + 10_000, days, 1);

    assertThat(error(set + 11_000, days)).isEqualTo(days);
  }

  @Test
  void timeOfTheDatabaseNeverGoesBackUnlessItIsReset() {
    long ahead = System.currentTimeMillis() + YEAR;
    assertThat(clock.next(ahead)).isEqualTo(ahead);

    clock.reset();
    assertThat(clock.next(ahead)).isLessThan(ahead);

    // It is right again, and so is the rule.
    clock.next(0);
    assertThat(clock.next(ahead)).isEqualTo(ahead);
  }

  /** The command has failed, and says that nothing was changed. */
  @Test
  void timeGoesOnWhereItWasIfItCouldNotBeReset() {
    long ahead = System.currentTimeMillis() + YEAR;
    clock.reset();
    clock.resetFailed();

    assertThat(clock.next(ahead)).isEqualTo(ahead);
  }
}
