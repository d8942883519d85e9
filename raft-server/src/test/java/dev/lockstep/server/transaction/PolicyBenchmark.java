package dev.lockstep.server.transaction;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.policy.Rule;
import dev.lockstep.server.thread.ProcessorTime;
import dev.lockstep.server.transaction.state.TransactionOptions;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/**
 * Runs workloads with and without a rule of the policy, and prints a table. The clients take turns
 * on one thread under a simulated clock, so the counts hardly depend on the machine. In each round
 * of 1 ms, every client may make one request, and then all commits are applied.
 */
final class PolicyBenchmark extends TransactionFixture {
  private static final String PAUSE = "pause";
  private static final int PAUSE_ROUNDS = 100;
  private static final String INSERT = "INSERT INTO t(n) VALUES (?)";
  private static final String SLOWLY =
      ", (WITH RECURSIVE s(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM s WHERE i < 500000) SELECT"
          + " count(*) FROM s) FROM t WHERE id = 0";

  private record Call(String sql, List<Object> parameters) {}

  /**
   * A workload, which ends after so many attempts. {@code script} gives a client's next
   * transaction.
   */
  private record Load(String name, int clients, int attempts, IntFunction<List<Call>> script) {}

  private final Random random = new Random();
  private int runs;
  private int commits;
  private int conflicts;
  private int rounds;

  @Test
  void compareRules() throws Exception {
    run(new Load("transfers", 16, 1_000, client -> transfer()), null); // Warms the JVM up.
    System.out.println(
        "| workload | without | commits | 40001 | deadlocks | reruns | rounds | CPU µs |");
    compare(new Load("opposite orders", 16, 500, this::crossing), Rule.ADMISSION);
    compare(new Load("increments, 20 rows", 16, 500, client -> increment()), Rule.UPDATE_LOCKS);
    compare(
        new Load("update or insert", 16, 500, client -> updateOrInsert()), Rule.MISSED_ROW_LOCKS);
    compare(new Load("14 readers", 16, 1_000, this::readOrWrite), Rule.UNLOCKED_READS);
    compare(new Load("98 pausing readers", 100, 800, this::pauseOrWrite), Rule.KEPT_SNAPSHOTS);
    compare(
        new Load(
            "pauses of 100 ms",
            4,
            100,
            client -> List.of(read("t", 0), call(PAUSE), write("t", 0))),
        Rule.LONG_PAUSES);
    compare(
        new Load(
            "400 updates of a row", 2, 2, client -> Collections.nCopies(400, write("t", client))),
        Rule.COSTLY_WORK);
    compare(
        new Load(
            "slow reader", 2, 12, client -> client == 0 ? slowReader() : List.of(write("t", 0))),
        Rule.SLOW_READERS);
    compare(
        new Load(
            "slow writer", 2, 20, client -> client == 0 ? slowWriter() : List.of(write("t", 0))),
        Rule.RETRY_PRIORITY);
    compare(
        new Load(
            "last_insert_rowid()",
            16,
            300,
            client -> List.of(call(INSERT, 0L), call("SELECT last_insert_rowid()"))),
        Rule.ASKED_KEYS);
    compare(new Load("wrong ranges", 4, 200, this::withWrongRanges), Rule.FULL_REPLAY);
  }

  private static Call call(String sql, Object... parameters) {
    return new Call(sql, List.of(parameters));
  }

  private static Call read(String table, long id) {
    return call("SELECT n FROM " + table + " WHERE id = ?", id);
  }

  private static Call write(String table, long id) {
    return call("UPDATE " + table + " SET n = n + 1 WHERE id = ?", id);
  }

  private List<Call> transfer() {
    int[] ids = random.ints(0, 1_000).distinct().limit(2).toArray();
    return List.of(read("t", ids[0]), read("t", ids[1]), write("t", ids[0]), write("t", ids[1]));
  }

  private List<Call> crossing(int client) {
    String first = client % 2 == 0 ? "t" : "u";
    String second = client % 2 == 0 ? "u" : "t";
    int id = random.nextInt(10);
    return List.of(read(first, id), read(second, id), write(first, id), write(second, id));
  }

  private List<Call> increment() {
    int id = random.nextInt(20);
    return List.of(read("t", id), write("t", id));
  }

  private List<Call> updateOrInsert() {
    long id = 1_000L + commits + random.nextInt(20);
    return List.of(write("t", id), call("INSERT OR IGNORE INTO t VALUES (?, 1)", id));
  }

  private List<Call> readOrWrite(int client) {
    return client < 2
        ? List.of(write("t", client))
        : List.of(read("t", 0), read("t", 1), read("t", 2));
  }

  /** The readers pause for so long that their locks are revoked. */
  private List<Call> pauseOrWrite(int client) {
    if (client < 2) {
      return List.of(call(PAUSE), write("t", client));
    }
    List<Call> calls = new ArrayList<>(Collections.nCopies(15, call(PAUSE)));
    calls.add(0, read("t", 0));
    calls.add(read("t", 1));
    return calls;
  }

  private static List<Call> slowReader() {
    List<Call> calls = new ArrayList<>(List.of(call("SELECT n >= 0" + SLOWLY)));
    calls.addAll(Collections.nCopies(20, call("SELECT n >= 0 FROM t WHERE id = 0")));
    return calls;
  }

  private static List<Call> slowWriter() {
    return List.of(call("SELECT n" + SLOWLY), read("u", 0), read("u", 1), write("t", 0));
  }

  private List<Call> withWrongRanges(int client) {
    try {
      cluster.registry().context().rangesForTests =
          cluster.leader.parts.analyzer.ranges("SELECT 1");
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
    return List.of(write("t", client), read("t", client));
  }

  private void compare(Load load, Rule rule) throws Exception {
    if (load.name().startsWith(System.getProperty("lockstep.workload", ""))) {
      System.out.println(run(load, null));
      System.out.println(run(load, rule));
    }
  }

  /** Runs a workload on a new leader, without one rule unless that is null, and returns its row. */
  private String run(Load load, Rule off) throws Exception {
    reset();
    if (off != null) {
      cluster.registry().policy().rules().switchOff(off);
    }
    List<Client> clients = new ArrayList<>();
    for (int i = 0; i < load.clients(); i++) {
      clients.add(new Client(load, i));
    }
    long began = ProcessorTime.nanos();
    for (; commits + conflicts < load.attempts(); rounds++) {
      Collections.shuffle(clients, random);
      for (Client client : clients) {
        client.act();
      }
      cluster.deliverAll();
      cluster.pass(1);
    }
    long micros = (ProcessorTime.nanos() - began) / 1_000 / Math.max(1, commits);
    return String.format(
        Locale.ROOT,
        "| %s | %s | %d | %d | %d | %d | %d | %d |",
        load.name(),
        off == null ? "" : off.label(),
        commits,
        conflicts,
        cluster.counter("deadlocks"),
        cluster.counter("replayedSteps"),
        rounds,
        micros);
  }

  private void reset() {
    cluster.close();
    open(directory.resolve("run" + ++runs), TransactionOptions.DEFAULT);
    given(
        "CREATE TABLE t(id INTEGER PRIMARY KEY, n)",
        "CREATE TABLE u(id INTEGER PRIMARY KEY, n)",
        "WITH s(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM s WHERE i < 999) INSERT INTO t SELECT"
            + " i, 0 FROM s",
        "INSERT INTO u SELECT * FROM t");
    cluster.registry().policy().noteKeyAsked(INSERT);
    random.setSeed(1);
    commits = 0;
    conflicts = 0;
    rounds = 0;
  }

  /** A connection that repeats each transaction until it commits. */
  private final class Client {
    private final Load load;
    private final int number;
    private final SessionId session;
    private List<Call> script;
    private TestTransaction transaction;
    private int sent;
    private int pausedUntil;

    Client(Load load, int number) {
      this.load = load;
      this.number = number;
      this.session = cluster.openSession(100L + number);
      this.script = load.script().apply(number);
      this.transaction = cluster.begin(session);
    }

    void act() throws Exception {
      if (rounds < pausedUntil || transaction.waits()) {
        return;
      }
      if (transaction.lost != null || sent > script.size()) {
        beginNext();
      }
      if (sent == script.size()) {
        transaction.sendCommit();
      } else {
        send(script.get(sent));
      }
      sent++;
    }

    private void send(Call call) throws Exception {
      if (call.sql().equals(PAUSE)) {
        pausedUntil = rounds + PAUSE_ROUNDS;
      } else if (call.sql().equals(INSERT) && cluster.registry().policy().isKeyAsked(INSERT)) {
        sendWithDrawnKey(transaction, INSERT, 0L);
      } else {
        transaction.send(call.sql(), call.parameters().toArray());
      }
    }

    private void beginNext() {
      cluster.deliverAll();
      TestTransaction previous = transaction;
      if (previous.lost != null
          || (previous.commit != null && previous.committed() instanceof CommandResult.Failed)) {
        conflicts++;
      } else {
        commits++;
        script = load.script().apply(number);
      }
      transaction = cluster.begin(session);
      transaction.provisional.follow(previous.provisional);
      sent = 0;
    }
  }
}
