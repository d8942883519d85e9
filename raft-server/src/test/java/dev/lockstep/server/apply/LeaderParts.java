package dev.lockstep.server.apply;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.lock.ManualAlarm;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.TransactionRegistry;
import dev.lockstep.server.transaction.script.StepOutcome;
import dev.lockstep.server.transaction.script.StepRequest;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionOptions;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** What a node sets up beside a replica to run transactions, with a clock that stands still. */
public final class LeaderParts implements ReplicaListener, AutoCloseable {
  public final ManualAlarm clock = new ManualAlarm();
  public final StatementAnalyzer analyzer;
  public final TransactionRegistry registry;

  LeaderParts(Replica replica, TransactionOptions options) {
    try {
      analyzer = StatementAnalyzer.open(replica.currentFile());
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
    replica.addListener(this);
    registry =
        TransactionRegistry.open(
            TestReplica.DATABASE, replica, analyzer, options, clock::nanoTime, clock);
  }

  /** Runs a request with one step, for a transaction that has no concurrent ones. */
  static StepOutcome step(ActiveTransaction transaction, List<StatementCommand> statements)
      throws TransactionLostException, LockWaitException {
    try {
      transaction.beginRequest();
      transaction.refresh(statements, () -> false);
      return transaction.statements().run(StepRequest.of(statements));
    } finally {
      transaction.endRequest();
    }
  }

  @Override
  public void schemaChanged(long version) {
    analyzer.schemaChanged((int) version);
  }

  @Override
  public void fileReplaced(Path file) {
    try {
      analyzer.reopen(file);
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public void close() {
    registry.close();
    try {
      analyzer.close();
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }
}
