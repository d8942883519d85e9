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
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A container of 2 GiB with a heap of 800 MiB: four newcomers at a time, crowded from 1,262 MiB on,
 * exhausted from 1,524. Memory, time and looks are the test's.
 */
@Timeout(300)
final class QueryWatchTest {
  private final AtomicLong resident = new AtomicLong(200L << 20);
  private final AtomicLong trims = new AtomicLong();
  private final AtomicLong nanos = new AtomicLong();
  private final Queue<Runnable> looks = new ConcurrentLinkedQueue<>();
  private final QueryWatch watch =
      new QueryWatch(
          new ProcessMemory(
              2048L << 20, 800L << 20, resident::get, () -> trims.incrementAndGet() > 0),
          nanos::get,
          looks::add);

  /** A request with a thread that begins its query. */
  private final class Client extends Request {
    private final Thread thread = new Thread(this::begin);
    private volatile QueryWatch.Query query;
    private volatile Failure refusal;

    Client(ClientMessage message) {
      super(1, message);
    }

    private void begin() {
      try {
        start();
        query = watch.begin(this);
      } catch (RefusedException e) {
        refusal = e.failure();
      }
    }

    Client decided() throws InterruptedException {
      thread.join();
      return this;
    }

    boolean waits() {
      return query == null && refusal == null && thread.getState() == Thread.State.WAITING;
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

  private Client send(ClientMessage message) {
    nanos.incrementAndGet();
    Client client = new Client(message);
    client.thread.setDaemon(true);
    client.thread.start();
    await()
        .forever()
        .pollInterval(1, TimeUnit.MILLISECONDS)
        .until(() -> !client.thread.isAlive() || client.waits());
    return client;
  }

  private Client send(String sql) {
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
            List.of(new StatementCall(sql, Collections.singletonList(new Object[0])))));
  }

  private void look(long afterMillis, long residentMib) {
    nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(afterMillis));
    resident.set(residentMib << 20);
    looks.remove().run();
  }

  private Queue<Client> fillAllPlaces() {
    Queue<Client> clients = new ArrayDeque<>();
    for (int i = 0; i < 4; i++) {
      Client client = send("SELECT " + i);
      assertThat(client.waits()).isFalse();
      clients.add(client);
    }
    return clients;
  }

  @Test
  void nobodyLooksWhileNoQueryRuns() throws Exception {
    assertThat(looks).isEmpty();
    Client client = send("SELECT 1");
    look(20, 200);
    look(20, 200);
    client.end();

    look(20, 200);

    assertThat(looks).isEmpty();
  }

  @Test
  void youngestQueriesGiveWayButNeitherTheOldestNorAFetch() throws Exception {
    Client oldest = send("SELECT 1");
    Client middle = send("SELECT 2");
    Client youngest = send("SELECT 3");
    Client fetch = send(new ClientMessage.Fetch(1, 0));
    look(20, 200);
    look(20, 1_250);
    assertThat(youngest.isOver()).isFalse();

    look(20, 1_400);
    assertThat(middle.isOver()).isFalse();
    assertThat(youngest.end()).isEqualTo(QueryWatch.GIVES_WAY);
    look(20, 1_400);
    assertThat(middle.end()).isEqualTo(QueryWatch.GIVES_WAY);
    look(20, 1_400);

    assertThat(oldest.end()).isNull();
    assertThat(fetch.end()).isNull();
  }

  @Test
  void onlyAQueryThatHadTheRoomToItselfIsNotToBeRepeated() throws Exception {
    Client first = send("SELECT 1");
    Client second = send("SELECT 2");
    look(20, 200);
    look(20, 1_750);
    assertThat(first.end()).isEqualTo(QueryWatch.GIVES_WAY);
    assertThat(second.end()).isEqualTo(QueryWatch.GIVES_WAY);
    look(20, 200);

    Client alone = send("SELECT 1");
    look(20, 1_750);

    assertThat(alone.end()).isEqualTo(QueryWatch.TOO_LARGE);
  }

  @Test
  void whatTheProcessHasWithoutQueriesIsNotHeldAgainstThem() throws Exception {
    Client first = send("SELECT 2");
    Client second = send("SELECT 3");

    look(20, 1_800);
    look(20, 1_810);

    assertThat(first.end()).isNull();
    assertThat(second.end()).isNull();
  }

  @Test
  void whatAQueryHasNotFreedYetDoesNotPassForTheNodesOwn() throws Exception {
    Client first = send("SELECT 1");
    look(20, 200);
    look(20, 1_500);
    first.end();
    look(20, 1_500);

    Client second = send("SELECT 2");
    look(20, 1_600);

    assertThat(second.end()).isEqualTo(QueryWatch.TOO_LARGE);
  }

  @Test
  void whatAHungryQueryHasFreedIsGivenBack() throws Exception {
    Client hungry = send("SELECT 1");
    look(20, 1_200);
    assertThat(trims).hasValue(0);
    hungry.end();
    look(20, 1_200);
    assertThat(trims).hasValue(1);

    send("SELECT 2").end();
    look(20, 1_200);

    assertThat(trims).hasValue(1);
  }

  @Test
  void onlyAsManyNewQueriesBeginAsThereIsRoomForButModestOnesNeverWait() throws Exception {
    send("SELECT 'modest'").end();
    Queue<Client> running = fillAllPlaces();

    Client fifth = send("SELECT 'new'");
    assertThat(fifth.waits()).isTrue();
    assertThat(send("SELECT 'modest'").end()).isNull();
    assertThat(fifth.waits()).isTrue();
    running.remove().end();

    assertThat(fifth.end()).isNull();
  }

  @Test
  void longQueriesThatTakeNothingMakeRoomForOthers() throws Exception {
    fillAllPlaces();
    Client fifth = send("SELECT 'new'");

    look(100, 205);

    assertThat(fifth.end()).isNull();
  }

  @Test
  void textThatHasBecomeHungryWaitsAgain() throws Exception {
    send("SELECT ?").end();
    Client hungry = send("SELECT ?");
    look(20, 500);
    hungry.end();
    fillAllPlaces();

    assertThat(send("SELECT ?").waits()).isTrue();
  }

  @Test
  void greedyQueriesLeavePlacesToOthersAndAreRefusedInTheEnd() throws Exception {
    Client first = send("SELECT 'greedy'");
    look(20, 200);
    look(20, 1_400);
    first.end();
    look(20, 200);
    send("SELECT 'greedy'");
    send("SELECT 'greedy'");

    Client third = send("SELECT 'greedy'");
    assertThat(third.waits()).isTrue();
    assertThat(send("SELECT 'of an operator'").end()).isNull();
    look(5_000, 900);

    assertThat(third.decided().refusal).isEqualTo(QueryWatch.GIVES_WAY);
  }

  @Test
  void queriesThatHaveEndedEachOtherAreRepeatedOneByOneForAWhile() throws Exception {
    Client first = send("SELECT 'greedy'");
    Client second = send("SELECT 'greedy'");
    look(20, 200);
    look(20, 1_750);
    assertThat(first.end()).isEqualTo(QueryWatch.GIVES_WAY);
    assertThat(second.end()).isEqualTo(QueryWatch.GIVES_WAY);
    look(20, 200);

    Client firstAgain = send("SELECT 'greedy'");
    Client secondAgain = send("SELECT 'greedy'");
    look(20, 900);
    assertThat(secondAgain.waits()).isTrue();
    assertThat(send("SELECT 'of an operator'").end()).isNull();
    look(20, 200);
    assertThat(firstAgain.end()).isNull();
    secondAgain.decided();
    look(20, 900);
    assertThat(secondAgain.end()).isNull();

    look(60_000, 200);
    send("SELECT 'greedy'");
    assertThat(send("SELECT 'greedy'").waits()).isFalse();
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
  void queryThatIsCancelledWhileItWaitsTakesNoPlace() throws Exception {
    Queue<Client> running = fillAllPlaces();
    Client cancelled = send("SELECT 'cancelled'");
    Failure why = Failures.statement("57014", "cancelled");

    cancelled.outcome().end(why);
    assertThat(cancelled.decided().refusal).isEqualTo(why);
    running.remove().end();

    assertThat(send("SELECT 'next'").waits()).isFalse();
  }

  @Test
  void residentMemoryIsReadAsLinuxWritesIt() {
    assertThat(
            ProcessMemory.residentIn("VmRSS:\t 9000 kB\nRssAnon:\t    2048 kB\nRssFile:\t7 kB\n"))
        .isEqualTo(2 << 20);
    assertThat(ProcessMemory.residentIn("VmRSS:\t 9000 kB\n")).isNegative();
  }
}
