package dev.lockstep.server.sequence;

import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.Values;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.command.CloseSession;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.OpenSession;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.server.execute.SchemaStamp;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.workspace.SequenceReservations;
import dev.lockstep.sql.facts.bytecode.StatementCost;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Allocates sequence values for open transactions in a separate write, so that a value is durable
 * before any client sees it. The write has its own session and is never retried: a lost answer
 * leaves a gap in the sequence. Thread-safe.
 */
public final class SequenceAllocator {
  /**
   * The trigger hash that turns off the check for changed triggers. Normally replicas reject a
   * write if the triggers no longer match the hash that it carries. The check is skipped only if
   * the sequences have no triggers and other writes, which could add some, are blocked.
   */
  private static final int ANY_TRIGGERS = 0;

  /**
   * Makes the client retry. Without a reservation, the transaction would show it a number that a
   * rollback gives out again.
   */
  static final Failure SCHEMA_CHANGED =
      Failures.busy("the schema changed while numbers were reserved");

  private final ServedDatabase database;
  private final SequenceCache stock;
  private final SerialKeys serialKeys;
  private final RestartLocks restartLocks;

  public SequenceAllocator(ServedDatabase database, SequenceCache stock) {
    this.restartLocks = new RestartLocks(database::clockMillis);
    this.database = database;
    this.stock = stock;
    this.serialKeys = new SerialKeys(database, this);
  }

  public SerialKeys serialKeys() {
    return serialKeys;
  }

  RestartLocks restartLocks() {
    return restartLocks;
  }

  /** Takes {@code count} values from the cache, or returns null. Does not block. */
  NumberRange drawAtOnce(String sequence, long count) {
    return stock.take(sequence, count);
  }

  /**
   * Allocates {@code count} values, and waits until the allocation is applied.
   *
   * @return the values, or null if the name is not a sequence, or too few values remain
   */
  NumberRange draw(Request request, SequenceReservations own, String sequence, long count)
      throws RefusedException {
    database.requireLeader();
    SchemaStamp schema = database.replica().access().schema();
    if (!isSequence(sequence, schema)) {
      return null;
    }
    CompletableFuture<NumberRange> drawn = new CompletableFuture<>();
    Runnable proposal =
        () -> {
          var _ =
              write(
                  database.log().status().term(),
                  schema.triggerDigest(),
                  List.of(update(SequenceUpdate.ofRange(sequence), count)),
                  result -> {
                    if (result instanceof CommandResult.OverBudget) {
                      drawn.completeExceptionally(new RefusedException(SCHEMA_CHANGED));
                    }
                    List<NumberRange> ranges =
                        rangesOf(List.of(Map.entry(sequence, count)), result);
                    drawn.complete(ranges.isEmpty() ? null : ranges.get(0));
                  },
                  why -> drawn.completeExceptionally(new RefusedException(failureOf(why))));
        };
    return await(
        request,
        own,
        drawn,
        own.holdsLog() ? proposal : () -> stock.take(sequence, count, drawn::complete, proposal));
  }

  /** Sets the next value of a sequence, and waits until that is applied. */
  void set(Request request, SequenceReservations own, String sequence, long next)
      throws RefusedException {
    SchemaStamp schema = database.replica().access().schema();
    StatementCommand update = update(SequenceUpdate.ofSet(sequence), next);
    if (!isSequence(sequence, schema)
        || !(writeFor(request, own, schema.triggerDigest(), update)
            instanceof CommandResult.Executed)) {
      throw new RefusedException(SCHEMA_CHANGED);
    }
  }

  /** Updates a table without triggers for a transaction, and waits until that is applied. */
  CommandResult writeFor(Request request, SequenceReservations own, StatementCommand update)
      throws RefusedException {
    return writeFor(request, own, ANY_TRIGGERS, update);
  }

  private CommandResult writeFor(
      Request request, SequenceReservations own, int triggerDigest, StatementCommand update)
      throws RefusedException {
    database.requireLeader();
    CompletableFuture<CommandResult> written = new CompletableFuture<>();
    return await(
        request,
        own,
        written,
        () -> {
          var _ =
              write(
                  database.log().status().term(),
                  triggerDigest,
                  List.of(update),
                  written::complete,
                  why -> written.completeExceptionally(new RefusedException(failureOf(why))));
        });
  }

  /** Runs a proposal for a transaction, and waits for its outcome, which may be a refusal. */
  private static <T> T await(
      Request request, SequenceReservations own, CompletableFuture<T> outcome, Runnable proposal)
      throws RefusedException {
    try (SequenceReservations.Pause _ = own.pause()) {
      own.pass(proposal);
      request.await(outcome.handle((_, _) -> true));
    }
    if (outcome.isCompletedExceptionally()) {
      throw (RefusedException) outcome.exceptionNow();
    }
    return outcome.resultNow();
  }

  /** Takes the next number of a table's counter for an autocommit query. */
  public void takeKey(
      SequenceUpdate.Query query, Consumer<NumberRange> taken, Consumer<Failure> failed) {
    serialKeys.returnSpareKeysOf(query.counter());
    write(
        database.log().status().term(),
        update(CounterUpdate.ofRange(query.counter()), 0L),
        result -> {
          List<NumberRange> key = rangesOf(List.of(Map.entry(query.sequence(), 1L)), result);
          if (!key.isEmpty()) {
            taken.accept(key.get(0));
          } else if (result instanceof CommandResult.Failed error) {
            failed.accept(Failures.failure(error));
          } else {
            failed.accept(SCHEMA_CHANGED);
          }
        },
        failed);
  }

  private Failure failureOf(LogFailure failure) {
    // If it is unknown whether the values were allocated, report "not leader", which makes the
    // client retry. A retry is safe: at worst the sequence has a gap.
    return failure.kind().outcomeUnknown()
        ? Failures.notLeader(database.topology())
        : Failures.of(failure, database.topology());
  }

  /**
   * Returns whether a name is that of a committed sequence. Refuses one whose UPDATE may be slow,
   * because that enters the log untested and cannot be cancelled.
   */
  private boolean isSequence(String sequence, SchemaStamp schema) throws RefusedException {
    try {
      Analysis analysis = database.analyzer().analyze(SequenceUpdate.ofRange(sequence));
      StatementCost cost = analysis.statements().get(0).cost();
      if (analysis.schemaVersion() != schema.version()) {
        throw new RefusedException(SCHEMA_CHANGED);
      }
      if (cost.loops() != StatementCost.Loops.NONE || cost.pairwiseCalls() != null) {
        throw new RefusedException(
            Failures.statement(
                SqlState.NOT_SUPPORTED,
                "a transaction cannot use the sequence "
                    + sequence
                    + ", because a trigger on it may take long; drop that trigger"));
      }
      return true;
    } catch (StatementException e) {
      return false;
    } catch (SQLException e) {
      database.replica().readFailed(e);
      throw new RefusedException(
          Failures.unavailable("the analysis failed on this node: " + e.getMessage()));
    }
  }

  /** Builds the answer to a query for a sequence's next value. */
  public ServerMessage answer(SequenceUpdate.Query query, long number) {
    WireWriter row = new WireWriter();
    Values.writeInteger(row, number);
    StatementResult.RowSet rows =
        new StatementResult.RowSet(
            false,
            List.of(new Column(query.label(), "", "")),
            new RowBatch(1, row.buffer(), 0, row.size()),
            0);
    return new ServerMessage.Executed(
        database.replica().appliedIndex(),
        false,
        List.of(new StatementResult(new long[] {1}, rows)));
  }

  /**
   * Reserves values of several sequences before a long transaction runs. The reservation takes
   * several log entries, and the future completes only when all are applied. If the transaction
   * started earlier, it would delay the remaining entries, and with them all reads that wait for
   * those entries.
   */
  public CompletableFuture<List<NumberRange>> take(long term, Map<String, Long> counts) {
    CompletableFuture<List<NumberRange>> taken = new CompletableFuture<>();
    List<Map.Entry<String, Long>> wanted = List.copyOf(counts.entrySet());
    return write(
            term,
            ANY_TRIGGERS,
            wanted.stream()
                .map(each -> update(SequenceUpdate.ofRange(each.getKey()), each.getValue()))
                .toList(),
            result -> taken.complete(rangesOf(wanted, result)),
            _ -> taken.complete(List.of()))
        .thenCompose(_ -> taken);
  }

  private static List<NumberRange> rangesOf(
      List<Map.Entry<String, Long>> wanted, CommandResult result) {
    if (!(result instanceof CommandResult.Executed executed)) {
      return List.of();
    }
    List<NumberRange> ranges = new ArrayList<>();
    for (int i = 0; i < wanted.size(); i++) {
      RowReader row = new RowReader(executed.results().get(i).rows().batch(), 2);
      if (row.next()
          && row.value(0) instanceof Long first
          && row.value(1) instanceof Long increment) {
        Map.Entry<String, Long> each = wanted.get(i);
        ranges.add(new NumberRange(each.getKey(), first, increment, each.getValue()));
      }
    }
    return ranges;
  }

  /**
   * Proposes a write that returns unused values to their sequences. A failure only leaves a gap in
   * the sequences.
   */
  CompletableFuture<?> giveBack(long term, List<NumberRange> unused) {
    return write(
        term,
        unused.stream()
            .map(range -> returning(SequenceUpdate.ofReturn(range.sequence()), range))
            .toList());
  }

  static StatementCommand returning(String sql, NumberRange unused) {
    return update(sql, unused.first(), unused.number(unused.count()), unused.increment());
  }

  /** Proposes fast updates whose results do not matter. */
  CompletableFuture<?> write(long term, List<StatementCommand> updates) {
    return write(term, ANY_TRIGGERS, updates, _ -> {}, _ -> {});
  }

  static StatementCommand update(String sql, Object... parameters) {
    StatementCall call = new StatementCall(sql, List.<Object[]>of(parameters));
    return new StatementCommand(call, Kind.CHANGE, Rows.RESULT, 0);
  }

  /** Proposes one update of a table that has no triggers. */
  void write(
      long term,
      StatementCommand update,
      Consumer<CommandResult> applied,
      Consumer<Failure> failed) {
    var unused =
        write(term, ANY_TRIGGERS, List.of(update), applied, why -> failed.accept(failureOf(why)));
  }

  /**
   * Runs the updates in a temporary session, by proposing three log entries: open the session,
   * update, and close the session. The returned future waits for both of the last two. Waiting for
   * the close alone would not suffice, because the log may reject it while the update is still
   * pending.
   */
  private CompletableFuture<?> write(
      long term,
      int triggerDigest,
      List<StatementCommand> updates,
      Consumer<CommandResult> applied,
      Consumer<LogFailure> failed) {
    SessionId session = SessionId.random();
    String name = database.name();
    long now = database.clockMillis();
    Command write =
        new ExecuteCommand(name, session, 1, now, database.nextSeed(), false, updates)
            .withTriggerDigest(triggerDigest);
    propose(term, new OpenSession(name, session, now), result -> {}, failure -> {});
    CompletableFuture<Object> written = new CompletableFuture<>();
    CompletableFuture<Object> closed = new CompletableFuture<>();
    propose(term, write, applied.andThen(written::complete), failed.andThen(written::complete));
    propose(term, new CloseSession(name, session, now), closed::complete, closed::complete);
    return CompletableFuture.allOf(written, closed);
  }

  private void propose(
      long term, Command command, Consumer<CommandResult> applied, Consumer<LogFailure> failed) {
    database
        .log()
        .propose(
            term, CommandProposal.of(command, (result, index) -> applied.accept(result), failed));
  }
}
