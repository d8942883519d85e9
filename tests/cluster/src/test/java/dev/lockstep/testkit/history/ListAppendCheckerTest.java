package dev.lockstep.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.history.ListTransaction.Outcome;
import dev.lockstep.testkit.history.Micro.Append;
import dev.lockstep.testkit.history.Micro.Read;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each anomaly, in the smallest history that shows it. Keys are 1 and 2. */
final class ListAppendCheckerTest {
  private final List<ListTransaction> history = new ArrayList<>();

  /** The promise to the transactions that are added next. */
  private Promise promise = Promise.SERIALIZABLE;

  /** Adds a transaction that overlaps all others in time, so that only their reads order them. */
  private void together(Micro... steps) {
    add(0, 1_000, Outcome.COMMITTED, steps);
  }

  private void add(long invoked, long completed, Outcome outcome, Micro... steps) {
    history.add(
        new ListTransaction(history.size(), invoked, completed, promise, outcome, List.of(steps)));
  }

  private static Append append(int key, int value) {
    return new Append(key, value);
  }

  private static Read read(int key, Integer... values) {
    return new Read(key, List.of(values));
  }

  private void assertFound(String name) {
    assertThat(ListAppendChecker.check(history)).extracting(Anomaly::name).contains(name);
  }

  /** Checks that the history breaks {@code weakest} and all stricter promises, but no other. */
  private void assertFoundDownTo(Promise weakest, String name) {
    for (Promise each : Promise.values()) {
      promiseToAll(each);
      if (each.compareTo(weakest) <= 0) {
        assertFound(name);
      } else {
        assertThat(ListAppendChecker.check(history)).as(each.name()).isEmpty();
      }
    }
  }

  private void promiseToAll(Promise promised) {
    history.replaceAll(each ->
        new ListTransaction(
            each.number(),
            each.invokedNanos(),
            each.completedNanos(),
            promised,
            each.outcome(),
            each.steps()));
  }

  @Test
  void queryAtReadCommittedSeesOneState() {
    promise = Promise.READ_COMMITTED;
    together(append(1, 1), append(2, 1));
    together(read(1), new Read(2, List.of(1), true));
    together(read(1, 1), read(2, 1));

    assertFound("G-single");
  }

  @Test
  void queryAtReadCommittedSeesNoOlderStateThanTheOneBefore() {
    promise = Promise.READ_COMMITTED;
    together(append(1, 1), append(2, 1));
    together(read(1, 1), read(2));
    together(read(1, 1), read(2, 1));

    assertFound("G-single");
  }

  @Test
  void serializableReaderIsProtectedFromWriterAtReadCommitted() {
    together(read(1), read(2, 1));
    promise = Promise.READ_COMMITTED;
    together(append(1, 1), append(2, 1));
    together(read(1, 1), read(2, 1));

    assertFound("G-single");
  }

  @ParameterizedTest
  @EnumSource
  void serialHistoryHasNoAnomaly(Promise promised) {
    promise = promised;
    add(0, 1, Outcome.COMMITTED, append(1, 1));
    add(2, 3, Outcome.COMMITTED, read(1, 1), append(1, 2), read(1, 1, 2), append(2, 1));
    add(4, 5, Outcome.ROLLED_BACK, append(1, 3));
    add(4, 6, Outcome.UNKNOWN, append(1, 4));
    add(7, 8, Outcome.COMMITTED, read(1, 1, 2, 4), read(2, 1));

    assertThat(ListAppendChecker.check(history)).isEmpty();
  }

  @Test
  void unknownTransactionMayBeMissing() {
    add(0, 1, Outcome.UNKNOWN, append(1, 1));
    add(2, 3, Outcome.COMMITTED, read(1));

    assertThat(ListAppendChecker.check(history)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void dirtyWriteIsG0(Promise promised) {
    promise = promised;
    together(append(1, 1), append(2, 1));
    together(append(1, 2), append(2, 2));
    together(read(1, 1, 2), read(2, 2, 1));

    assertFound("G0");
  }

  @ParameterizedTest
  @EnumSource
  void readOfARolledBackWriteIsG1a(Promise promised) {
    promise = promised;
    add(0, 1, Outcome.ROLLED_BACK, append(1, 1));
    together(read(1, 1));

    assertFound("G1a");
  }

  @ParameterizedTest
  @EnumSource
  void readOfAnIntermediateWriteIsG1b(Promise promised) {
    promise = promised;
    together(append(1, 1), append(1, 2));
    together(read(1, 1));
    together(read(1, 1, 2));

    assertFound("G1b");
  }

  @ParameterizedTest
  @EnumSource
  void circularInformationFlowIsG1c(Promise promised) {
    promise = promised;
    together(append(1, 1), read(2, 1));
    together(append(2, 1), read(1, 1));
    together(read(1, 1), read(2, 1));

    assertFound("G1c");
  }

  @Test
  void lostUpdateIsGSingle() {
    together(read(1), append(1, 1));
    together(read(1), append(1, 2));
    together(read(1, 1, 2));

    assertFoundDownTo(Promise.SERIALIZABLE, "G-single");
  }

  @Test
  void readSkewIsGSingle() {
    together(append(1, 1), append(2, 1));
    together(read(1), read(2, 1));
    together(read(1, 1), read(2, 1));

    assertFoundDownTo(Promise.SERIALIZABLE, "G-single");
  }

  @Test
  void writeSkewIsG2() {
    together(read(1), append(2, 1));
    together(read(2), append(1, 1));
    together(read(1, 1), read(2, 1));

    assertFoundDownTo(Promise.SERIALIZABLE, "G2");
  }

  @ParameterizedTest
  @EnumSource
  void staleReadIsNotInRealTimeOrder(Promise promised) {
    promise = promised;
    add(0, 1, Outcome.COMMITTED, append(1, 1));
    add(2, 3, Outcome.COMMITTED, read(1));
    add(4, 5, Outcome.COMMITTED, read(1, 1));

    assertFound("not in real-time order");
  }

  @ParameterizedTest
  @EnumSource
  void acknowledgedAppendThatNobodySeesIsLost(Promise promised) {
    promise = promised;
    add(0, 1, Outcome.COMMITTED, append(1, 1));
    add(2, 3, Outcome.COMMITTED, read(1));

    assertFound("lost write");
  }

  @ParameterizedTest
  @EnumSource
  void appendDoneTwiceIsADuplicate(Promise promised) {
    promise = promised;
    add(0, 1, Outcome.COMMITTED, append(1, 1));
    add(2, 3, Outcome.COMMITTED, read(1, 1, 1));

    assertFound("duplicate");
  }

  /** Hermitage's schedule for G1c, which PostgreSQL commits at READ COMMITTED. */
  @Test
  void writeSkewAfterTheFirstWriteIsG2() {
    together(append(1, 1), read(2));
    together(append(2, 1), read(1));
    together(read(1, 1), read(2, 1));

    assertFoundDownTo(Promise.SERIALIZABLE_FROM_FIRST_WRITE, "G2");
  }

  @Test
  void unrepeatableReadAfterTheFirstWriteIsInternal() {
    together(append(1, 1));
    together(append(2, 1), read(1), read(1, 1));
    together(read(1, 1), read(2, 1));

    assertFoundDownTo(Promise.SERIALIZABLE_FROM_FIRST_WRITE, "internal");
  }

  @Test
  void queryAfterTheFirstWriteMaySeeMoreThanOneBeforeIt() {
    together(append(1, 1));
    together(read(1), append(2, 1), read(1, 1));
    together(read(1, 1), read(2, 1));

    assertFoundDownTo(Promise.SERIALIZABLE, "internal");
  }

  /** On PostgreSQL, the row's lock keeps the other append out until the commit. */
  @Test
  void appendThatPassesOneWhichWasReadIsIncompatible() {
    together(append(1, 1), read(1, 1));
    together(append(1, 2));
    together(read(1, 2, 1));

    assertFoundDownTo(Promise.READ_COMMITTED, "incompatible order");
  }

  @Test
  void listsThatGrewDifferentlyAreIncompatible() {
    together(append(1, 1));
    together(append(1, 2));
    together(read(1, 2));
    together(read(1, 1, 2));

    assertFound("incompatible order");
  }

  @Test
  void unrepeatableReadIsInternal() {
    together(append(1, 1));
    together(read(1), read(1, 1));
    together(read(1, 1));

    assertFoundDownTo(Promise.SERIALIZABLE, "internal");
  }

  @ParameterizedTest
  @EnumSource
  void invisibleOwnAppendIsInternal(Promise promised) {
    promise = promised;
    together(append(1, 1), read(1));
    together(read(1, 1));

    assertFound("internal");
  }

  @Test
  void valueThatNobodyAppendedIsGarbage() {
    together(read(1, 7));

    assertFound("garbage");
  }
}
