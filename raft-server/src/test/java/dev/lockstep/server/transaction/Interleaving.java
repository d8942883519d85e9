package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.apply.DialectSession;
import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.apply.TestReplica.Waiter;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Clients with transactions and single commands, in an order drawn from a seed, on a leader and a
 * follower; and the judge, a plain SQLite that runs what was committed one after another. Every
 * third seed is in the standard mode: the replicas get translated SQL, and the judge the original.
 * Such seeds have time zones and both isolation levels.
 */
final class Interleaving implements AutoCloseable {
  private static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE kv(k INTEGER PRIMARY KEY, v INTEGER CHECK (v < 100))",
          "CREATE TABLE log(id INTEGER PRIMARY KEY AUTOINCREMENT, note INTEGER)",
          "CREATE TABLE token(id INTEGER PRIMARY KEY, code DEFAULT (random()),"
              + " made TIMESTAMP DEFAULT CURRENT_TIMESTAMP)",
          "CREATE TABLE tally(id INTEGER PRIMARY KEY, n INTEGER)",
          "INSERT INTO tally VALUES (1, 0)",
          "INSERT INTO kv VALUES (1, 10), (2, 20), (3, 30)");
  private static final int CLIENTS = 4;

  /** So many steps make a replay costly. */
  private static final int JOB_STEPS = 130;

  private static final String COUNT = "UPDATE tally SET n = n + 1 WHERE id = 1";

  /** A statement that fails when it runs, so that the rest of its step is not executed. */
  private static final String FAILING = "SELECT json_extract('no json', '$.a')";

  private final Random random;

  /** Whether the clients' statements address single rows by their keys. */
  private final boolean keyed;

  private final boolean hasJobs;
  private final boolean standard;

  private final LeaderAndFollower cluster;
  private final List<Client> clients = new ArrayList<>();

  /** A client without transactions. */
  private final Client outsider;

  /** What was proposed, in the order of the log. */
  private final List<Work> log = new ArrayList<>();

  /**
   * The committed read-only transactions whose results the judge has not yet matched to a state.
   */
  private final List<Work> readers = new ArrayList<>();

  int committed;
  int lost;
  int queriesAtReadCommitted;

  /** Statements that took effect together if they did, and what their client saw of them. */
  private static final class Work {
    private final List<String> statements = new ArrayList<>();

    /** The result of each statement; null if it is checked as part of another {@code Work}. */
    private final List<String> seen = new ArrayList<>();

    /** At READ COMMITTED: a reader for each query, with the transaction's statements before it. */
    private final List<Work> queries = new ArrayList<>();

    private boolean readCommitted;
    private Waiter end;
    private boolean transaction;

    /** If it has only read: how much of the log had ended at its first step, and at its commit. */
    private int appliedBefore;

    private int appliedAfter;
  }

  private static final class Client {
    private final SessionId session;
    private TestTransaction transaction;
    private Work work;

    private Client(SessionId session) {
      this.session = session;
    }
  }

  Interleaving(Path directory, long seed) {
    random = new Random(seed);
    keyed = seed % 4 == 0;
    standard = seed % 3 == 0;

    hasJobs = standard || seed % 7 == 0;
    cluster = new LeaderAndFollower(directory);
    outsider = new Client(cluster.openSession(CLIENTS + 1));
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(new Client(cluster.openSession(i + 1)));
    }
    if (standard) {
      RandomKey key = new RandomKey(new byte[RandomKey.BYTES]);
      cluster.apply(new RaiseFormat(TestReplica.DATABASE, Command.FORMAT_VERSION, key));
      execute(SqlMode.CREATION.stream().map(TestReplica::statement).toList());
    }
    SCHEMA.forEach(sql -> execute(translated(sql)));
  }

  private void execute(List<StatementCommand> statements) {
    assertThat(cluster.apply(command(clients.get(0), statements))).isInstanceOf(Executed.class);
  }

  private Command command(Client client, List<StatementCommand> statements) {
    return TestReplica.execute(client.session, cluster.nextSequence(client.session), statements);
  }

  /** Returns the statements that a node would make of a statement. */
  private List<StatementCommand> translated(String sql) {
    if (!standard) {
      return List.of(TestReplica.statement(sql));
    }
    Analysis analysis;
    try {
      analysis = cluster.leader.parts.analyzer.analyze(sql);
    } catch (SQLException | StatementException e) {
      throw new AssertionError(sql, e);
    }
    List<StatementCommand> statements = new ArrayList<>();
    analysis.statements().forEach(each -> statements.add(commandOf(each)));
    statements.set(0, statements.get(0).withSchemaDigest(analysis.schemaDigest()));
    return statements;
  }

  private StatementCommand commandOf(AnalyzedStatement statement) {
    StatementCommand plain = TestReplica.statement(statement.sql());
    if (!standard) {
      return plain;
    }
    DialectSession session = DialectSession.ALL.get(random.nextInt(DialectSession.ALL.size()));
    return new StatementCommand(
        plain.call(), plain.kind(), plain.rows(), plain.maxRows(), session.neededBy(statement));
  }

  long counter(String name) {
    return cluster.counter(name);
  }

  void run(int actions) throws SQLException {
    for (int i = 0; i < actions; i++) {
      act();
    }
    cluster.deliverAll();
    cluster.assertEqual();
    judge();
  }

  private void act() {
    Client client = clients.get(random.nextInt(CLIENTS));
    int action = random.nextInt(100);
    if (action < 2 && hasJobs) {
      job(client);
    } else if (action < 62) {
      step(client, null);
    } else if (action < 78) {
      commit(client);
    } else if (action < 82) {
      rollback(client);
    } else if (action < 88) {
      single(client, random.nextInt(8) == 0 ? COUNT : statement(false));
    } else if (action < 98) {
      cluster.deliver(random.nextInt(cluster.proposed() + 1));
    } else if (action == 98) {
      cluster.fail(Math.min(1, cluster.proposed()));
    } else {
      cluster.leader.replica.leadershipLost(null);
      cluster.leader.replica.leadershipGained(1);
    }
  }

  /** Adds many steps to a transaction, and then commits a write that affects them all. */
  private void job(Client client) {
    int steps = 0;
    while (steps < JOB_STEPS && step(client, COUNT)) {
      steps++;
    }
    single(outsider, COUNT);
    cluster.deliverAll();
    step(client, COUNT);
  }

  /** Sends the given statement, or any if that is null. Returns whether it was answered. */
  private boolean step(Client client, String given) {
    if (client.transaction == null) {
      boolean queued = keyed || random.nextInt(3) > 0;
      client.work = new Work();
      client.work.transaction = true;
      client.work.readCommitted = standard && random.nextInt(3) > 0;
      client.transaction =
          cluster.begin(
              new TransactionStart(
                  client.session,
                  cluster.clockMillis,
                  random.nextLong(),
                  queued ? TransactionMode.QUEUED : TransactionMode.OPTIMISTIC,
                  true,
                  TransactionLimits.DEFAULT,
                  client.work.readCommitted ? Isolation.READ_COMMITTED : Isolation.SERIALIZABLE));
    }
    try {
      // At READ COMMITTED, only a write begins a transaction at the leader.
      boolean mustWrite = client.work.readCommitted && client.work.statements.isEmpty();
      boolean several = given == null && !keyed && !mustWrite && random.nextInt(12) == 0;
      String sql = given != null ? given : several ? FAILING : statement(!mustWrite);
      int appliedBefore = log.size() - cluster.proposed();
      TestTransaction transaction = client.transaction;
      if (transaction.script.isEmpty()) {
        client.work.appliedBefore = appliedBefore;
      }
      if (!isAnswered(
          several
              ? transaction.sendSeveral("SELECT 1", FAILING, "SELECT 2")
              : transaction.send(() -> transaction.take(translated(sql))))) {
        return false;
      }
      String seen = text(transaction.answer());
      note(client.work, sql, seen, appliedBefore);
      return true;
    } catch (TransactionLostException e) {
      over(client);
      return false;
    }
  }

  private static void note(Work work, String sql, String seen, int appliedBefore) {
    work.statements.add(sql);
    if (work.readCommitted && sql.startsWith("SELECT")) {
      Work query = new Work();
      query.statements.addAll(work.statements);
      work.seen.forEach(earlier -> query.seen.add(null));
      query.seen.add(seen);
      query.appliedBefore = appliedBefore;
      work.queries.add(query);
      work.seen.add(null);
    } else {
      work.seen.add(seen);
    }
  }

  /**
   * Hands the queries of a committed transaction to the judge. Each must match a state up to {@code
   * appliedAfter}.
   */
  private void addQueries(Work work, int appliedAfter) {
    work.queries.forEach(query -> query.appliedAfter = appliedAfter);
    readers.addAll(work.queries);
    queriesAtReadCommitted += work.queries.size();
  }

  /** Lets time pass for a request that waits, and then gives it up. */
  private boolean isAnswered(TestTransaction transaction) {
    if (transaction.waits()) {
      cluster.pass(random.nextInt(4) == 0 ? 1_100 : 60);
    }
    if (transaction.waits()) {
      transaction.giveUp();
      return false;
    }
    return true;
  }

  private void over(Client client) {
    lost++;
    client.transaction = null;
  }

  private void commit(Client client) {
    if (client.transaction == null || client.work.statements.isEmpty()) {
      return;
    }
    try {
      if (!isAnswered(client.transaction.sendCommit())) {
        return;
      }
      client.transaction.answer();
      if (client.transaction.commit != null) {
        client.work.end = client.transaction.commit;
        log.add(client.work);
      } else {
        client.work.appliedAfter = log.size() - cluster.proposed();
        readers.add(client.work);
        addQueries(client.work, client.work.appliedAfter);
      }
      client.transaction = null;
    } catch (TransactionLostException e) {
      over(client);
    }
  }

  private void rollback(Client client) {
    if (client.transaction != null) {
      client.transaction.rollback();
      client.transaction = null;
    }
  }

  private void single(Client client, String sql) {
    if (client.transaction != null) {
      return;
    }
    Work work = new Work();
    work.statements.add(sql);
    work.end = cluster.propose(command(client, translated(work.statements.get(0))));
    log.add(work);
  }

  private String statement(boolean inTransaction) {
    int k = 1 + random.nextInt(keyed ? 10 : 4);
    int kind = random.nextInt(inTransaction ? 19 : 7);
    return switch (keyed && kind % 8 != 7 ? kind % 4 : kind) {
      case 0, 1 -> "UPDATE kv SET v = v + " + random.nextInt(5) + " WHERE k = " + k;
      case 2 -> "INSERT INTO kv VALUES (" + k + ", " + random.nextInt(60) + ")";
      case 3 -> "DELETE FROM kv WHERE k = " + k;
      case 4 -> "INSERT INTO log(note) SELECT sum(v) FROM kv RETURNING id, note";
      case 5 -> "UPDATE kv SET v = v + 30";
      case 6, 14 -> "INSERT INTO token DEFAULT VALUES";
      case 7, 15 -> "SELECT v FROM kv WHERE k = " + k;
      case 8 -> "SELECT count(*), sum(v) FROM kv";
      case 9 -> "SELECT max(id), count(*) FROM log";
      case 10, 16 -> "SAVEPOINT a";
      case 11, 17 -> "ROLLBACK TO a";
      case 18 -> "SELECT n FROM tally WHERE id = 1";
      case 12 -> "RELEASE a";
      default -> "UPDATE kv SET v = (SELECT v FROM kv WHERE k = 1) WHERE k = " + k;
    };
  }

  private static String text(CommandResult result) {
    if (result instanceof Failed failed) {
      return "error " + failed.vendorCode();
    }
    StatementResult only = ((Executed) result).results().get(0);
    StringBuilder text = new StringBuilder();
    for (long count : only.updateCounts()) {
      text.append(count).append(' ');
    }
    if (only.rows() != null) {
      int width = only.rows().columns().size();
      RowReader rows = new RowReader(only.rows().batch(), width);
      while (rows.next()) {
        for (int i = 0; i < width; i++) {
          text.append(rows.value(i)).append('|');
        }
      }
    }
    return text.toString();
  }

  /**
   * Runs the committed work serially on plain SQLite, and compares the results with what the
   * clients saw.
   */
  private void judge() throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");
        Statement statement = connection.createStatement()) {
      for (String sql : SCHEMA) {
        statement.execute(sql);
      }
      for (int i = 0; i < log.size(); i++) {
        Waiter end = log.get(i).end;
        if (!end.results.isEmpty() && end.result() instanceof Done) {
          addQueries(log.get(i), i);
        }
      }
      for (int i = 0; i < log.size(); i++) {
        judgeReaders(statement, i);
        Work work = log.get(i);
        if (work.end.results.isEmpty()) {
          continue;
        }
        CommandResult result = work.end.result();
        if (!work.transaction) {
          assertThat(plain(statement, work.statements.get(0))).isEqualTo(text(result));
        } else if (result instanceof Done) {
          committed++;
          judge(statement, work);
        } else {
          lost++;
        }
      }
      judgeReaders(statement, log.size());
      assertThat(readers).as("readers whose results are of no state").isEmpty();
      for (String table : List.of("kv", "log", "tally")) {
        String all = "SELECT * FROM " + table + " ORDER BY 1";
        assertThat(plain(cluster.leader, all)).isEqualTo(plain(statement, all));
      }
    }
  }

  /** A transaction that has only read has seen one of the states between its beginning and end. */
  private void judgeReaders(Statement statement, int applied) throws SQLException {
    for (Work reader : List.copyOf(readers)) {
      boolean explained = reader.appliedBefore <= applied && applied <= reader.appliedAfter;
      statement.execute("BEGIN");
      for (int i = 0; explained && i < reader.statements.size(); i++) {
        String result = plain(statement, reader.statements.get(i));
        explained = reader.seen.get(i) == null || result.equals(reader.seen.get(i));
      }
      statement.execute("ROLLBACK");
      if (explained) {
        readers.remove(reader);
        committed += reader.transaction ? 1 : 0;
      }
    }
  }

  private static void judge(Statement statement, Work work) throws SQLException {
    statement.execute("BEGIN");
    for (int i = 0; i < work.statements.size(); i++) {
      String result = plain(statement, work.statements.get(i));
      if (work.seen.get(i) != null) {
        assertThat(result).as("step %d of %s", i, work.statements).isEqualTo(work.seen.get(i));
      }
    }
    statement.execute("COMMIT");
  }

  private static String plain(TestReplica replica, String sql) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection("jdbc:sqlite:" + replica.replica.currentFile());
        Statement statement = connection.createStatement()) {
      return plain(statement, sql);
    }
  }

  private static String plain(Statement statement, String sql) throws SQLException {
    boolean change =
        sql.startsWith("UPDATE") || sql.startsWith("INSERT") || sql.startsWith("DELETE");
    StringBuilder rows = new StringBuilder();
    try {
      if (statement.execute(sql)) {
        try (ResultSet result = statement.getResultSet()) {
          int width = result.getMetaData().getColumnCount();
          while (result.next()) {
            for (int i = 1; i <= width; i++) {
              rows.append(result.getObject(i)).append('|');
            }
          }
        }
      }
    } catch (SQLException e) {
      return "error " + (e.getErrorCode() & 0xFF);
    }
    if (!change) {
      return sql.startsWith("SELECT") ? rows.toString() : "0 ";
    }
    try (ResultSet count =
        statement.getConnection().createStatement().executeQuery("SELECT changes()")) {
      count.next();
      return count.getLong(1) + " " + rows;
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}
