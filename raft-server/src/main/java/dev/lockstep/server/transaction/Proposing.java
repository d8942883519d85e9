package dev.lockstep.server.transaction;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.transaction.ProvisionalTransaction.Proposer;
import java.sql.SQLException;

/**
 * Gives a transaction to the log, under the writer's lock: so the proposed ones stand on the writer
 * in the order of the log. For the thread that commits.
 */
final class Proposing {
  /** Of a command beside its steps, at most. */
  private static final int BESIDE_STEPS_BYTES = 1 << 10;

  private final TransactionRegistry registry;
  private final ProvisionalTransaction transaction;
  private final WriterRun writer;
  private final Proposer proposer;

  Proposing(
      TransactionRegistry registry,
      ProvisionalTransaction transaction,
      WriterRun writer,
      Proposer proposer) {
    this.registry = registry;
    this.transaction = transaction;
    this.writer = writer;
    this.proposer = proposer;
  }

  void commit(SessionId committing, long sequence, TakenSteps steps)
      throws TransactionLostException {
    TransactionStart start = transaction.start();
    TransactionCommand command =
        new TransactionCommand(
            registry.database(),
            committing,
            sequence,
            start.clockMillis(),
            start.seed(),
            /* seenIndex= */ 0,
            writer.operationsMax(),
            start.foreignKeys(),
            steps.list(),
            writer.triggerDigest());
    propose(new ProposedTransaction(command, encode(command, steps.bytes())));
  }

  void propose(ProposedTransaction made) throws TransactionLostException {
    WriterAccess access = registry.access();
    boolean given = false;
    access.lock().lock();
    try {
      writer.checkOpen();
      registry.beginCommit(transaction, made);
      access
          .speculation()
          .propose(transaction, made, writer.scriptInPlace(), writer.trailIfSound());
      given = writer.propose(() -> proposer.propose(made.entry()));
      if (given && mayBeBuiltOn()) {
        registry.proposed(transaction);
      }
    } catch (SQLException e) {
      throw writer.failed(ReplicaFault.of(e));
    } finally {
      writer.letGo();
      if (!given) {
        registry.end(transaction, null);
      }
      access.lock().unlock();
    }
  }

  /** Whether others may have its rows before it is applied. */
  private boolean mayBeBuiltOn() {
    return !transaction.definesSchema()
        && transaction.start().foreignKeys()
        && !registry.access().mayFailAtCommit(transaction.footprint());
  }

  private byte[] encode(TransactionCommand command, int stepBytes) throws TransactionLostException {
    try {
      return command.encode(stepBytes + BESIDE_STEPS_BYTES);
    } catch (OutOfMemoryError e) {
      // Else it would wait for the end of a commit that nobody carries out.
      throw transaction.lose(
          new TransactionLostException(
              "53200", "this node is short of memory: the transaction is rolled back"));
    }
  }
}
