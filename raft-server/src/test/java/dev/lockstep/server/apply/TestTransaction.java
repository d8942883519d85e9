package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.apply.TestReplica.Waiter;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.script.StepOutcome;
import dev.lockstep.server.transaction.script.StepOutcome.Recorded;
import dev.lockstep.server.transaction.script.StepOutcome.RowLocked;
import dev.lockstep.server.transaction.script.StepRequest;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.RowLockedException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A client in a transaction. {@link #step} and {@link #commit} expect an answer at once. A request
 * that may have to wait for a lock is begun by {@link #send}, and goes on in {@link #waits}.
 */
public final class TestTransaction {
  public final TransactionStart start;
  public final ActiveTransaction provisional;
  public final List<TransactionCommand.Step> script = new ArrayList<>();

  /** Null until its commit is proposed. */
  public Waiter commit;

  /** Why its last request has ended the transaction, or null. */
  public TransactionLostException lost;

  /** Why its last request did not get a row, or null. */
  public RowLockedException taken;

  private final LeaderAndFollower cluster;
  private Work request;
  private LockWaitException wait;
  private CommandResult answer;

  /** What a request does. It is done again after each wait for a lock. */
  public interface Work {
    CommandResult run() throws TransactionLostException, LockWaitException, RowLockedException;
  }

  TestTransaction(LeaderAndFollower cluster, TransactionStart start) {
    this.cluster = cluster;
    this.start = start;
    this.provisional = cluster.registry().begin(start);
  }

  public CommandResult step(String sql, Object... parameters) throws TransactionLostException {
    return send(sql, parameters).answer();
  }

  /** A request whose text has several statements. */
  public CommandResult stepOfSeveral(String... sql) throws TransactionLostException {
    return sendSeveral(sql).answer();
  }

  public TestTransaction sendSeveral(String... sql) {
    return send(() -> take(Arrays.stream(sql).map(TestReplica::statement).toList()));
  }

  /** A query whose answer may differ between nodes, and which is no step of the script. */
  public CommandResult ask(String sql) throws TransactionLostException {
    StatementCommand query =
        new StatementCommand(
            new StatementCall(sql), StatementCommand.Kind.QUERY, StatementCommand.Rows.RESULT, 0);
    return send(() -> provisional.statements().ask(List.of(query))).answer();
  }

  /** Commits, and returns whether something was proposed. */
  public boolean commit() throws TransactionLostException {
    return commit(start.session());
  }

  public boolean commit(SessionId session) throws TransactionLostException {
    sendCommit(session).answer();
    return commit != null;
  }

  public CommandResult committed() {
    return commit.result();
  }

  public void rollback() {
    provisional.rollback();
  }

  public TestTransaction send(String sql, Object... parameters) {
    if (!sql.contains(" FOR UPDATE")) {
      return send(() -> take(List.of(TestReplica.statement(sql, parameters))));
    }
    AnalyzedStatement locking = cluster.analyze(sql);
    StatementCommand query = TestReplica.statement(locking.sql(), parameters);
    return send(() ->
        note(
            List.of(query),
            provisional
                .statements()
                .run(StepRequest.of(List.of(query), new StepRequest.Locking(locking.lock())))));
  }

  public TestTransaction sendCommit() {
    return sendCommit(start.session());
  }

  private TestTransaction sendCommit(SessionId session) {
    long sequence = cluster.nextSequence(session);
    return send(() -> {
      provisional.commit(session, sequence, this::propose);
      return null;
    });
  }

  /** Takes the steps that the transaction has taken elsewhere, and rolls back if one differs. */
  TestTransaction sendScript(List<TransactionCommand.Step> steps) {
    return send(() -> {
      provisional.resume();
      for (TransactionCommand.Step step : steps.subList(script.size(), steps.size())) {
        take(step.statements());
        if (!script.contains(step)) {
          rollback();
        }
      }
      return null;
    });
  }

  /** Begins a request. */
  public TestTransaction send(Work work) {
    assertThat(request).as("the request before").isNull();
    request = work;
    lost = null;
    taken = null;
    answer = null;
    goOn();
    return this;
  }

  /** Goes on with the request as far as locks allow, and returns whether it still waits. */
  public boolean waits() {
    while (request != null && wait.outcome().isDone()) {
      goOn();
    }
    return request != null;
  }

  /** The answer to the last request, which must not wait any more. */
  public CommandResult answer() throws TransactionLostException {
    assertThat(waits()).as("waits for a lock").isFalse();
    if (lost != null) {
      throw lost;
    }
    assertThat(taken).as("another transaction has the row").isNull();
    return answer;
  }

  /** The request that waits is cancelled, or its time is over. */
  public void giveUp() {
    request = null;
    wait = null;
    provisional.endRequest();
  }

  private void goOn() {
    LockWaitException ended = wait;
    wait = null;
    try {
      if (ended == null) {
        provisional.beginRequest();
      } else {
        provisional.waited(ended.outcome().join());
      }
      answer = request.run();
    } catch (LockWaitException e) {
      wait = e;
    } catch (TransactionLostException e) {
      lost = e;
    } catch (RowLockedException e) {
      taken = e;
    } finally {
      if (wait == null) {
        request = null;
        provisional.endRequest();
      }
    }
  }

  /** Takes a step within a request. */
  public CommandResult take(List<StatementCommand> statements)
      throws TransactionLostException, LockWaitException {
    provisional.refresh(statements, () -> false);
    return note(statements, provisional.statements().run(StepRequest.of(statements)));
  }

  private CommandResult note(List<StatementCommand> statements, StepOutcome result) {
    if (result instanceof Recorded recorded) {
      script.add(new TransactionCommand.Step(statements, recorded.seen()));
    } else if (result instanceof RowLocked locked) {
      taken = locked.conflict();
      return null;
    }
    return result.result();
  }

  private boolean propose(byte[] entry) {
    commit =
        new Waiter(entry) {
          @Override
          public void applied(long index, CommandResult result) {
            if (result instanceof CommandResult.Failed failed
                && failed.sqlState().equals("40001")) {
              provisional.refused();
            }
            if (result instanceof CommandResult.OverBudget) {
              provisional.commitReturned();
              provisional.endRequest();
            } else {
              provisional.committed();
            }
            super.applied(index, result);
          }

          @Override
          public void failed(LogFailure failure) {
            provisional.committed();
            super.failed(failure);
          }
        };
    cluster.propose(commit);
    return true;
  }
}
