package dev.lockstep.server.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Consistency;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.sql.runtime.connection.QueryMemory;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Simulates a container of 2 GiB with a heap of 800 MiB. That gives eight permits for medium
 * values, one for large ones, and 524 MiB for sorts. Memory is crowded from 1,262 MiB on, and
 * exhausted from 1,524. The test controls the memory in use, the clock, and when the guard checks
 * them.
 */
@Timeout(300)
final class QueryMemoryGuardTest {
  private static final int MEDIUM = 1 << 20;
  private static final int LARGE = 33 << 20;

  private final AtomicLong resident = new AtomicLong(200L << 20);
  private final AtomicLong trims = new AtomicLong();
  private final AtomicLong nanos = new AtomicLong();
  private final Queue<Runnable> looks = new ConcurrentLinkedQueue<>();
  private QueryMemoryGuard watch = watchOf(2_048);

  private QueryMemoryGuard watchOf(long limitMib) {
    return new QueryMemoryGuard(
        new ProcessMemory(
            limitMib << 20, 800L << 20, resident::get, () -> trims.incrementAndGet() > 0),
        new TemporaryFileLimit(new TemporarySpace(), 0),
        nanos::get,
        looks::add);
  }

  /** A request with a thread that begins its query, and asks for room for its values. */
  private final class Client extends Request {
    private final Thread thread = new Thread(this::begin);
    private volatile QueryMemoryGuard.Query query;
    private volatile Failure refusal;
    private volatile boolean interrupted;
    private final int valueBytes;

    Client(ClientMessage message, int valueBytes) {
      super(1, message);
      this.valueBytes = valueBytes;
    }

    private void begin() {
      try {
        start();
        query = watch.begin(this);
        query.enter(() -> interrupted = true);
        while (query.valueBytesMax() < valueBytes && refusal == null) {
          refusal = query.widen() ? null : leave();
        }
      } catch (RefusedException e) {
        refusal = e.failure();
      }
    }

    Client decided() throws InterruptedException {
      thread.join();
      return this;
    }

    boolean waits() {
      return thread.getState() == Thread.State.WAITING;
    }

    /** Ends the query; returns why it was interrupted, or null. */
    Failure end() throws InterruptedException {
      decided();
      Failure ended = leave();
      query.end();
      return ended;
    }

    @Override
    public void settled() {}
  }

  private Client send(ClientMessage message, int valueBytes) {
    nanos.incrementAndGet();
    Client client = new Client(message, valueBytes);
    client.thread.setDaemon(true);
    client.thread.start();
    await()
        .forever()
        .pollInterval(1, TimeUnit.MILLISECONDS)
        .until(() -> !client.thread.isAlive() || client.waits());
    return client;
  }

  @Test
  void valuesOfOneRowMustFitInMemoryTogether() throws Exception {
    Client client = send("SELECT many").decided();

    assertThat(client.query.capValues(1_047)).isEqualTo(1 << 20);
    assertThat(client.query.widen()).isTrue();
    assertThat(client.query.valueBytesMax()).isEqualTo(1 << 20);
    assertThat(client.query.widen()).isFalse();
    assertThat(client.end()).isEqualTo(QueryMemoryGuard.TOO_LARGE);
  }

  private Client send(String sql) {
    return send(sql, 0);
  }

  private Client send(String sql, int valueBytes) {
    return send(
        new ClientMessage.Execute(
            SessionId.NONE,
            0,
            0,
            null,
            false,
            Expectation.ANY,
            GeneratedKeys.NONE,
            0,
            0,
            0,
            Consistency.LINEARIZABLE,
            0,
            0,
            RowsSeen.NONE,
            List.of(new StatementCall(sql, Collections.singletonList(new Object[0])))),
        valueBytes);
  }

  private void poll(long afterMillis, long residentMib) {
    nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(afterMillis));
    resident.set(residentMib << 20);
    looks.remove().run();
  }

  @Test
  void nobodyLooksWhileNoQueryRuns() throws Exception {
    assertThat(looks).isEmpty();
    Client client = send("SELECT 1");
    poll(20, 200);
    poll(20, 200);
    client.end();

    poll(20, 200);

    assertThat(looks).isEmpty();
  }

  @Test
  void youngestQueriesGiveWayButNeitherTheOldestNorAFetch() throws Exception {
    Client oldest = send("SELECT 1");
    Client middle = send("SELECT 2");
    Client youngest = send("SELECT 3");
    Client fetch = send(new ClientMessage.Fetch(1, 0), 0);
    poll(20, 200);
    poll(20, 1_250);
    assertThat(youngest.isOver()).isFalse();

    poll(20, 1_400);
    assertThat(middle.isOver()).isFalse();
    assertThat(youngest.end()).isEqualTo(QueryMemoryGuard.GIVES_WAY);
    poll(20, 1_400);
    assertThat(middle.end()).isEqualTo(QueryMemoryGuard.GIVES_WAY);
    poll(20, 1_400);

    assertThat(oldest.end()).isNull();
    assertThat(fetch.end()).isNull();
  }

  @Test
  void onlyAQueryThatHadTheRoomToItselfIsNotToBeRepeated() throws Exception {
    Client first = send("SELECT 1");
    Client second = send("SELECT 2");
    poll(20, 200);
    poll(20, 1_750);
    assertThat(first.end()).isEqualTo(QueryMemoryGuard.GIVES_WAY);
    assertThat(second.end()).isEqualTo(QueryMemoryGuard.GIVES_WAY);
    poll(20, 200);

    Client alone = send("SELECT 1");
    poll(20, 1_750);

    assertThat(alone.end()).isEqualTo(QueryMemoryGuard.TOO_LARGE);
  }

  @Test
  void whatTheProcessHasWithoutQueriesIsNotHeldAgainstThem() throws Exception {
    Client first = send("SELECT 2");
    Client second = send("SELECT 3");

    poll(20, 1_800);
    poll(20, 1_810);

    assertThat(first.end()).isNull();
    assertThat(second.end()).isNull();
  }

  @Test
  void whatAQueryHasNotFreedYetDoesNotPassForTheNodesOwn() throws Exception {
    Client first = send("SELECT 1");
    poll(20, 200);
    poll(20, 1_500);
    first.end();
    poll(20, 1_500);

    Client second = send("SELECT 2");
    poll(20, 1_600);

    assertThat(second.end()).isEqualTo(QueryMemoryGuard.TOO_LARGE);
  }

  @Test
  void whatAHungryQueryHasFreedIsGivenBack() throws Exception {
    Client hungry = send("SELECT 1");
    poll(20, 1_200);
    assertThat(trims).hasValue(0);
    hungry.end();
    poll(20, 1_200);
    assertThat(trims).hasValue(1);

    send("SELECT 2").end();
    poll(20, 1_200);

    assertThat(trims).hasValue(1);
  }

  @Test
  void onlyAsManyHaveLargeValuesAsThereIsRoomForButSmallOnesNeverWait() throws Exception {
    Client large = send("SELECT v", LARGE);
    Client second = send("SELECT v", LARGE);
    for (int i = 0; i < 8; i++) {
      assertThat(send("SELECT v", MEDIUM).waits()).isFalse();
    }

    poll(4_000, 200);

    assertThat(second.waits()).isTrue();
    assertThat(send("SELECT v", MEDIUM).waits()).isTrue();
    assertThat(send("SELECT v", QueryMemory.SMALL_BYTES).end()).isNull();
    assertThat(large.end()).isNull();
    assertThat(second.end()).isNull();
  }

  @Test
  void queryThatWaitsTooLongIsRefusedAndInterruptsNothing() throws Exception {
    send("SELECT v", LARGE);
    Client second = send("SELECT v", LARGE);

    poll(5_000, 200);

    assertThat(second.decided().refusal).isEqualTo(QueryMemoryGuard.GIVES_WAY);
    assertThat(second.interrupted).isFalse();
  }

  @Test
  void queryThatHasWaitedCanBeInterrupted() throws Exception {
    Client first = send("SELECT v", LARGE);
    Client second = send("SELECT v", LARGE);
    first.end();

    second.decided().outcome().end(Failures.statement("57014", "cancelled"));

    assertThat(second.interrupted).isTrue();
  }

  @Test
  void queriesThatWaitAreNoReasonToRepeatOneThatIsTooLarge() throws Exception {
    Client first = send("SELECT v", LARGE);
    Client second = send("SELECT v", LARGE);
    poll(20, 200);

    poll(20, 1_750);

    assertThat(first.end()).isEqualTo(QueryMemoryGuard.TOO_LARGE);
    assertThat(second.waits()).isTrue();
    poll(20, 200);
    assertThat(second.end()).isNull();
  }

  @Test
  void sortsShareHalfOfTheRoomUntilTheirCursorsAreClosed() throws Exception {
    Client open = send("SELECT v", MEDIUM);
    assertThat(open.query.holdSort(400L << 20)).isTrue();
    Runnable closeCursor = open.query.handOverSort();
    open.end();

    Client second = send("SELECT v", MEDIUM);
    assertThat(second.query.holdSort(100L << 20)).isTrue();
    assertThat(second.query.holdSort(200L << 20)).isFalse();
    assertThat(second.end()).isEqualTo(QueryMemoryGuard.GIVES_WAY);
    closeCursor.run();

    Client alone = send("SELECT v", MEDIUM);
    assertThat(alone.query.holdSort(524L << 20)).isTrue();
    assertThat(alone.query.holdSort(525L << 20)).isFalse();
    assertThat(alone.end()).isEqualTo(QueryMemoryGuard.TOO_LARGE);
  }

  @Test
  void queriesThatHaveEndedEachOtherAreRepeatedOneByOneForAWhile() throws Exception {
    watch = watchOf(3_072);
    Client first = send("SELECT v", LARGE);
    Client second = send("SELECT v", LARGE);
    poll(20, 200);
    poll(20, 2_500);
    assertThat(first.end()).isEqualTo(QueryMemoryGuard.GIVES_WAY);
    assertThat(second.end()).isEqualTo(QueryMemoryGuard.GIVES_WAY);
    poll(20, 200);

    Client firstAgain = send("SELECT v", LARGE);
    Client secondAgain = send("SELECT v", LARGE);
    poll(20, 900);
    assertThat(secondAgain.waits()).isTrue();
    assertThat(send("SELECT 'of an operator'").end()).isNull();
    poll(20, 200);
    assertThat(firstAgain.end()).isNull();
    secondAgain.decided();
    poll(20, 900);
    assertThat(secondAgain.end()).isNull();

    poll(60_000, 200);
    send("SELECT v", LARGE);
    assertThat(send("SELECT v", LARGE).waits()).isFalse();
  }

  @Test
  void heapThatIsLargerThanTheLimitDoesNotHideWhatQueriesTake() {
    MemoryGauge gauge = new MemoryGauge(768L << 20, 1024L << 20, 200L << 20);

    gauge.measured(500L << 20, false);
    assertThat(gauge.level()).isEqualTo(MemoryGauge.Level.AMPLE);
    gauge.measured(700L << 20, false);
    assertThat(gauge.level()).isEqualTo(MemoryGauge.Level.EXHAUSTED);
  }

  @Test
  void queryThatIsCancelledWhileItWaitsTakesNoPermit() throws Exception {
    Client running = send("SELECT v", LARGE);
    Client cancelled = send("SELECT 'cancelled'", LARGE);
    Failure why = Failures.statement("57014", "cancelled");

    cancelled.outcome().end(why);
    assertThat(cancelled.decided().refusal).isEqualTo(why);
    running.end();

    assertThat(send("SELECT 'next'", LARGE).waits()).isFalse();
  }

  @Test
  void residentMemoryIsReadAsLinuxWritesIt() {
    assertThat(
            ProcessMemory.residentIn("VmRSS:\t 9000 kB\nRssAnon:\t    2048 kB\nRssFile:\t7 kB\n"))
        .isEqualTo(2 << 20);
    assertThat(ProcessMemory.residentIn("VmRSS:\t 9000 kB\n")).isNegative();
  }
}
