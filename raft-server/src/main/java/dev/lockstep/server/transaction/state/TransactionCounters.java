package dev.lockstep.server.transaction.state;

import dev.lockstep.server.lock.LockMode;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Counts transaction events and waits on this node since startup. Thread-safe. */
public final class TransactionCounters {
  /**
   * The transaction events that are counted. Each has the name under which the node's status shows
   * its count.
   */
  public enum Event {
    BEGUN("transactions.begun"),
    READER_STEP("transactions.readerSteps"),
    WRITER_STEP("transactions.writerSteps"),
    REPLAY("transactions.replays"),
    REPLAYED_STEP("transactions.replayedSteps"),
    BECAME_LONG("transactions.long"),
    BECAME_SCRIPT("transactions.becameScripts"),
    POSTPONEMENT("transactions.postponedValidations"),
    RESERVATION("transactions.reservations"),
    INTERRUPTION("transactions.stepsInterrupted"),
    LOST("transactions.lostBeforeCommit"),
    LOST_DEADLOCK("transactions.lostInDeadlocks"),
    MISSED_DEPENDENCY("transactions.missedDependencies"),
    DRY_RUN("writes.dryRuns"),
    FAILED_TRIAL("writes.failedInTrial");

    private final String key;

    Event(String key) {
      this.key = key;
    }
  }

  /**
   * The label that monitoring shows while a transaction waits for this node to apply all committed
   * log entries (a Raft read index), or for the end of a reader gap. Only this label and {@link
   * #LOG_HOLD} describe waits that are not for a lock.
   */
  public static final String READ_INDEX = "snapshot";

  public static final String LOG_HOLD = "log";

  private final AtomicLongArray events = new AtomicLongArray(Event.values().length);
  private final AtomicLongArray longReasons = new AtomicLongArray(LongReason.values().length);
  private final Map<String, LongAdder> waits = new TreeMap<>();

  public TransactionCounters() {
    Stream.concat(
            Arrays.stream(LockMode.values()).map(LockMode::waitType),
            Stream.of(READ_INDEX, LOG_HOLD))
        .forEach(type -> waits.put(type, new LongAdder()));
  }

  public void count(Event event) {
    events.incrementAndGet(event.ordinal());
  }

  public void countLong(LongReason reason) {
    count(Event.BECAME_LONG);
    longReasons.incrementAndGet(reason.ordinal());
  }

  public void countWait(String type) {
    waits.get(type).increment();
  }

  public void describe(Map<String, String> values) {
    for (Event event : Event.values()) {
      values.put(event.key, String.valueOf(events.get(event.ordinal())));
    }
    for (LongReason reason : LongReason.values()) {
      values.put(
          "transactions.long." + reason.name().toLowerCase(Locale.ROOT),
          String.valueOf(longReasons.get(reason.ordinal())));
    }
    waits.forEach((type, count) -> values.put("transactions.waits." + type, count.toString()));
  }
}
