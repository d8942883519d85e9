package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.TestReplica.Waiter;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.state.SessionLimits;
import dev.lockstep.server.transaction.TransactionRegistry;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionOptions;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.StatementException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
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

  public LeaderAndFollower(Path directory) {
    this(directory, TransactionOptions.DEFAULT);
  }

  public LeaderAndFollower(Path directory, TransactionOptions options) {
    leader =
        new TestReplica(
            directory.resolve("leader"), new FileOperations(), SessionLimits.DEFAULT, options);
    follower =
        new TestReplica(
            directory.resolve("follower"), new FileOperations(), SessionLimits.DEFAULT, options);
    leader.replica.leadershipGained(1);
  }

  public TransactionRegistry registry() {
    return leader.registry();
  }

  public SessionId openSession(long id) {
    SessionId session = new SessionId(id, id);
    apply(TestReplica.open(session));
    return session;
  }

  public long nextSequence(SessionId session) {
    return sequences.merge(session, 1L, Long::sum);
  }

  /** Applies a single autocommit command after all pending proposals. */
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

  /** Moves the last proposal ahead of all other undelivered ones. */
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

  /** Makes the next {@code count} proposals fail without entering the log. */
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
    return begin(
        new TransactionStart(session, clockMillis, seed++, mode, true, TransactionLimits.DEFAULT));
  }

  public TestTransaction beginWithoutForeignKeys(SessionId session) {
    return begin(
        new TransactionStart(
            session,
            clockMillis,
            seed++,
            TransactionMode.QUEUED,
            false,
            TransactionLimits.DEFAULT));
  }

  public TestTransaction begin(TransactionStart start) {
    return new TestTransaction(this, start);
  }

  /** Resumes a transaction from its script, as a client does at another node. */
  public TestTransaction resume(TestTransaction former) {
    return begin(former.start).sendScript(former.script);
  }

  /** Lets time pass for the leader's locks. */
  public void pass(long millis) {
    leader.parts.clock.pass(millis);
  }

  /** Ends the transactions that have timed out. */
  public void expire() {
    registry().expire(leader.parts.clock.nanoTime());
  }

  public AnalyzedStatement analyze(String sql) {
    return analysis(sql).statements().get(0);
  }

  public Analysis analysis(String sql) {
    try {
      return leader.parts.analyzer.analyze(sql);
    } catch (SQLException | StatementException e) {
      throw new AssertionError(sql, e);
    }
  }

  public long counter(String name) {
    Map<String, String> values = new LinkedHashMap<>();
    registry().describe(values);
    leader.replica.describe(values);
    return Long.parseLong(values.get("transactions." + name));
  }

  /**
   * Asserts that both replicas have the same rows in every table, and the same applied position.
   */
  public void assertEqual() throws SQLException {
    assertThat(leader.dump()).isEqualTo(follower.dump());
    assertThat(leader.replica.applied()).isEqualTo(follower.replica.applied());
  }

  @Override
  public void close() {
    try (follower) {
      leader.close();
    }
  }
}
