package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.apply.TestReplica.Waiter;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.execute.StepResult;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.state.Disk;
import dev.lockstep.server.state.SessionLimits;
import dev.lockstep.server.transaction.Intent;
import dev.lockstep.server.transaction.ProvisionalTransaction;
import dev.lockstep.server.transaction.TransactionLostException;
import dev.lockstep.server.transaction.TransactionMode;
import dev.lockstep.server.transaction.TransactionOptions;
import dev.lockstep.server.transaction.TransactionRegistry;
import dev.lockstep.server.transaction.TransactionStart;
import dev.lockstep.sql.StatementAnalyzer;
import dev.lockstep.sql.StatementException;
import dev.lockstep.sql.rows.RowAccess;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A replica that leads, one that follows, and a log between them that tests move on by hand. */
public final class LeaderAndFollower implements AutoCloseable {
  public final TestReplica leader;
  public final TestReplica follower;
  private final List<Waiter> proposed = new ArrayList<>();
  private final Map<SessionId, Long> sequences = new HashMap<>();
  public long clockMillis = 5_000;
  private long seed = 1;

  /** Null until it is needed. */
  private StatementAnalyzer analyzer;

  public LeaderAndFollower(Path directory) {
    this(directory, TransactionOptions.DEFAULT);
  }

  public LeaderAndFollower(Path directory, TransactionOptions options) {
    leader =
        new TestReplica(directory.resolve("leader"), new Disk(), SessionLimits.DEFAULT, options);
    follower =
        new TestReplica(directory.resolve("follower"), new Disk(), SessionLimits.DEFAULT, options);
    leader.replica.leadershipGained(1);
  }

  public TransactionRegistry registry() {
    return leader.replica.transactions();
  }

  public SessionId openSession(long id) {
    SessionId session = new SessionId(id, id);
    apply(TestReplica.open(session));
    return session;
  }

  public long nextSequence(SessionId session) {
    return sequences.merge(session, 1L, Long::sum);
  }

  /** Applies a single autocommit command, behind everything that is proposed. */
  public CommandResult execute(SessionId session, String... sql) {
    Waiter waiter = propose(TestReplica.execute(session, nextSequence(session), sql));
    deliverAll();
    return waiter.result();
  }

  public CommandResult apply(Command command) {
    Waiter waiter = propose(command);
    deliverAll();
    return waiter.result();
  }

  public Waiter propose(Command command) {
    return propose(new Waiter(command.encode()));
  }

  public Waiter propose(Waiter waiter) {
    proposed.add(waiter);
    return waiter;
  }

  /** The last proposal comes before all others that are not delivered. */
  public void overtake() {
    proposed.add(0, proposed.remove(proposed.size() - 1));
  }

  public int proposed() {
    return proposed.size();
  }

  public void deliverAll() {
    deliver(proposed.size());
  }

  /** The leader applies the next entries in one batch, the follower each alone. */
  public void deliver(int count) {
    List<CommittedEntry> batch = new ArrayList<>();
    for (Waiter waiter : take(count)) {
      batch.add(new CommittedEntry(++leader.index, leader.term, waiter.command(), waiter));
    }
    leader.replica.apply(batch.iterator());
    for (CommittedEntry entry : batch) {
      follower.index = entry.index();
      follower.replica.apply(
          List.of(new CommittedEntry(entry.index(), entry.term(), entry.command(), null))
              .iterator());
    }
  }

  /** The next proposals come to nothing. */
  public void fail(int count) {
    for (Waiter waiter : take(count)) {
      waiter.failed(new LogFailure(LogFailure.Kind.BUSY, "full"));
    }
  }

  private List<Waiter> take(int count) {
    List<Waiter> taken = new ArrayList<>(proposed.subList(0, count));
    proposed.subList(0, count).clear();
    return taken;
  }

  public TestTransaction begin(SessionId session) {
    return begin(session, TransactionMode.QUEUED);
  }

  public TestTransaction begin(SessionId session, TransactionMode mode) {
    return begin(session, mode, List.of());
  }

  public TestTransaction begin(
      SessionId session, TransactionMode mode, List<TransactionCommand.Step> script) {
    return begin(
        new TransactionStart(
            session, clockMillis, seed++, mode, TransactionLimits.DEFAULT, script));
  }

  public TestTransaction beginWithoutForeignKeys(SessionId session) {
    return begin(
        new TransactionStart(
            session,
            clockMillis,
            seed++,
            TransactionMode.QUEUED,
            false,
            TransactionLimits.DEFAULT,
            List.of()));
  }

  public TestTransaction begin(TransactionStart start) {
    return new TestTransaction(start, registry().begin(start));
  }

  /** As a client goes on with a transaction at another node. */
  public TestTransaction resume(TestTransaction former) {
    TransactionStart start = former.start;
    return begin(
        new TransactionStart(
            start.session(),
            start.clockMillis(),
            start.seed(),
            start.mode(),
            start.limits(),
            former.script));
  }

  /** What a statement without parameters touches, under the schema of the first call. */
  public Intent intentOf(String sql) {
    try {
      if (analyzer == null) {
        analyzer = StatementAnalyzer.open(leader.replica.currentFile());
      }
      RowAccess access = analyzer.rowAccess(analyzer.analyze(sql).statements().get(0));
      if (sql.endsWith("FOR UPDATE")) {
        access = access.forUpdate();
      }
      return new Intent(
          sql.replaceAll("[0-9]+", "?"), access, List.<Object[]>of(new Object[0]), false);
    } catch (SQLException | StatementException e) {
      throw new AssertionError(sql, e);
    }
  }

  public long counter(String name) {
    Map<String, String> values = new LinkedHashMap<>();
    registry().describe(values);
    return Long.parseLong(values.get("transactions." + name));
  }

  /** Both replicas hold the same, in every table, and are equally far. */
  public void assertEqual() throws SQLException {
    assertThat(leader.dump()).isEqualTo(follower.dump());
    assertThat(leader.replica.applied()).isEqualTo(follower.replica.applied());
  }

  @Override
  public void close() {
    try (leader;
        follower) {
      if (analyzer != null) {
        analyzer.close();
      }
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  /** A client in a transaction. */
  public final class TestTransaction {
    public final TransactionStart start;
    final SessionId session;
    public final ProvisionalTransaction provisional;
    public final List<TransactionCommand.Step> script = new ArrayList<>();
    boolean turn;
    private Intent incomplete;
    public TransactionLostException lost;
    public Waiter commit;

    private TestTransaction(TransactionStart start, ProvisionalTransaction provisional) {
      this.start = start;
      this.session = start.session();
      this.provisional = provisional;
    }

    /** A request begins. */
    public TestTransaction request() {
      return request(null);
    }

    /** A request with this text begins. */
    public TestTransaction request(String sql) {
      return requestFor(Intent.unknown(sql));
    }

    /** A request begins that tells what it touches. */
    public TestTransaction requestFor(Intent intent) {
      turn = false;
      incomplete = intent;
      provisional.whenTurn(
          intent,
          reason -> {
            turn = reason == null;
            lost = reason;
          });
      return this;
    }

    /** Whether the turn has come, and it has all its rows once it has looked up their keys. */
    public boolean hasTurn() {
      while (turn && incomplete != null) {
        try {
          incomplete = provisional.lookUpKeys(incomplete);
        } catch (TransactionLostException e) {
          incomplete = null;
          lost = e;
          provisional.requestEnded();
        }
        if (incomplete != null) {
          requestFor(incomplete);
        }
      }
      return turn;
    }

    /** A request that needs not wait for its turn. */
    public CommandResult step(String sql, Object... parameters) throws TransactionLostException {
      request();
      return run(sql, parameters);
    }

    /** A read that moves a transaction which has only read to a snapshot. */
    public void moveToSnapshot() throws TransactionLostException {
      provisional.setRoom(new CountedRoom());
      assertThat(step(CountedRoom.LARGE_READ)).isInstanceOf(CommandResult.Executed.class);
    }

    /** A query whose answer may differ between nodes, and which is no step of the script. */
    public CommandResult ask(String sql) throws TransactionLostException {
      request();
      try {
        return provisional.ask(
            List.of(
                new StatementCommand(
                    new StatementCall(sql),
                    StatementCommand.Kind.QUERY,
                    StatementCommand.Rows.RESULT,
                    0)));
      } finally {
        provisional.requestEnded();
      }
    }

    /** A request whose text has several statements, and need not wait for its turn. */
    public CommandResult stepOfSeveral(String... sql) throws TransactionLostException {
      request();
      return runSeveral(sql);
    }

    /** The request that has begun, whose text has several statements. */
    public CommandResult runSeveral(String... sql) throws TransactionLostException {
      return run(Arrays.stream(sql).map(TestReplica::statement).toList());
    }

    /** The request that has begun. */
    public CommandResult run(String sql, Object... parameters) throws TransactionLostException {
      return run(List.of(TestReplica.statement(sql, parameters)));
    }

    private CommandResult run(List<StatementCommand> statements) throws TransactionLostException {
      boolean mayRun = hasTurn();
      if (lost != null) {
        throw lost;
      }
      assertThat(mayRun).as("the turn has come").isTrue();
      try {
        StepResult result = provisional.step(statements);
        if (result.seen() != null) {
          script.add(new TransactionCommand.Step(statements, result.seen()));
        }
        return result.result();
      } finally {
        provisional.requestEnded();
      }
    }

    /** Commits; whether something was proposed. */
    public boolean commit() throws TransactionLostException {
      return commit(session);
    }

    public boolean commit(SessionId session) throws TransactionLostException {
      requestFor(Intent.COMMIT);
      if (lost != null) {
        throw lost;
      }
      assertThat(turn).as("the turn has come").isTrue();
      try {
        return provisional.commit(
            session,
            nextSequence(session),
            entry -> {
              commit =
                  new Waiter(entry) {
                    @Override
                    public void applied(long index, CommandResult result) {
                      provisional.committed();
                      super.applied(index, result);
                    }

                    @Override
                    public void failed(LogFailure failure) {
                      provisional.committed();
                      super.failed(failure);
                    }
                  };
              propose(commit);
              return true;
            });
      } finally {
        provisional.requestEnded();
      }
    }

    public CommandResult committed() {
      return commit.result();
    }
  }
}
