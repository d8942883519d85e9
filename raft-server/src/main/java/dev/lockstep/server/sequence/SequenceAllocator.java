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
import dev.lockstep.server.keys.RowidAllocator;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.facts.bytecode.StatementCost;
import dev.lockstep.sql.pipeline.statement.Analysis;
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

  /** Makes the client retry, if a transaction has drawn keys while the write was in the log. */
  private static final Failure KEY_DRAWN =
      Failures.busy("a transaction may have taken the same key");

  private final ServedDatabase database;
  private final SequenceCache stock;
  private final SerialKeys serialKeys;

  /** Held from drawing keys to proposing their write, so that the log has the keys in order. */
  private final Object drawing;

  public SequenceAllocator(ServedDatabase database, SequenceCache stock, Object drawing) {
    this.drawing = drawing;
    this.database = database;
    this.stock = stock;
    this.serialKeys = new SerialKeys(database, this);
  }

  public SerialKeys serialKeys() {
    return serialKeys;
  }

  /**
   * The result of an attempt to allocate sequence values.
   *
   * @param failure why the client must try again, otherwise null
   */
  private record Outcome(List<NumberRange> ranges, Failure failure) {}

  /** Takes {@code count} values from the cache, or returns null. Does not block. */
  public NumberRange drawAtOnce(String sequence, long count) {
    return stock.take(sequence, count);
  }

  /**
   * Allocates {@code count} values, and waits until the allocation is applied.
   *
   * @return the values, or null if the name is not a sequence, too few values remain, or the
   *     sequence's table has triggers that may be slow
   */
  public NumberRange draw(Request request, String sequence, long count) throws RefusedException {
    database.requireLeader();
    SchemaStamp schema = database.replica().access().schema();
    if (!isPlainlyShort(sequence, schema)) {
      return null;
    }
    long term = database.log().status().term();
    CompletableFuture<Outcome> drawn = new CompletableFuture<>();
    stock.take(
        sequence,
        count,
        range -> drawn.complete(new Outcome(List.of(range), null)),
        () -> {
          var unused = take(term, Map.of(sequence, count), schema.triggerDigest(), drawn::complete);
        });
    Outcome outcome = request.await(drawn);
    if (outcome.failure() == null) {
      return outcome.ranges().isEmpty() ? null : outcome.ranges().get(0);
    }
    throw new RefusedException(outcome.failure());
  }

  /** Takes the next number of a table's counter, and waits until that is applied. */
  public long drawKey(Request request, SequenceUpdate.Query query) throws RefusedException {
    database.requireLeader();
    CompletableFuture<Outcome> drawn = new CompletableFuture<>();
    takeKey(
        query,
        key -> drawn.complete(new Outcome(List.of(key), null)),
        failure -> drawn.complete(new Outcome(List.of(), failure)));
    Outcome outcome = request.await(drawn);
    RefusedException.throwIfAny(outcome.failure());
    return outcome.ranges().get(0).first();
  }

  /**
   * Takes the next number of a table's counter, above the keys that open transactions have drawn.
   */
  public void takeKey(
      SequenceUpdate.Query query, Consumer<NumberRange> taken, Consumer<Failure> failed) {
    RowidAllocator keys = database.transactions().keys();
    String table = query.sequence();
    serialKeys.returnSpareKeysOf(query.counter());
    synchronized (drawing) {
      long floor = keys.draw(table, 1);
      if (floor > 0) {
        keys.noteAnswered(table, floor);
      }
      var unused =
          write(
              database.log().status().term(),
              ANY_TRIGGERS,
              List.of(update(CounterUpdate.ofRange(query.counter()), floor)),
              result -> {
                keys.settle(table, Long.signum(floor));
                List<NumberRange> key = rangesOf(List.of(Map.entry(table, 1L)), result);
                key.forEach(range -> keys.noteAnswered(table, range.first()));
                if (key.isEmpty()) {
                  failed.accept(
                      result instanceof CommandResult.Failed error
                          ? Failures.failure(error)
                          : SCHEMA_CHANGED);
                } else if (key.get(0).first() != floor
                    && keys.mayBeDrawn(table, key.get(0).first())) {
                  failed.accept(KEY_DRAWN);
                } else {
                  taken.accept(key.get(0));
                }
              },
              failure -> {
                keys.settle(table, Long.signum(floor));
                failed.accept(failureOf(failure));
              });
    }
  }

  private Failure failureOf(LogFailure failure) {
    // If it is unknown whether the values were allocated, report "not leader", which makes the
    // client retry. A retry is safe: at worst the sequence has a gap.
    return failure.kind().outcomeUnknown()
        ? Failures.notLeader(database.topology())
        : Failures.of(failure, database.topology());
  }

  /**
   * Returns whether the UPDATE that advances the sequence is certain to be fast. The UPDATE enters
   * the log untested and cannot be cancelled, so a slow one would stall all replicas.
   */
  private boolean isPlainlyShort(String sequence, SchemaStamp schema) throws RefusedException {
    try {
      Analysis analysis = database.analyzer().analyze(SequenceUpdate.ofRange(sequence));
      StatementCost cost = analysis.statements().get(0).cost();
      if (analysis.schemaVersion() != schema.version()) {
        throw new RefusedException(SCHEMA_CHANGED);
      }
      return cost.loops() == StatementCost.Loops.NONE && cost.pairwiseCalls() == null;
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
    return take(term, counts, ANY_TRIGGERS, outcome -> taken.complete(outcome.ranges()))
        .thenCompose(ended -> taken);
  }

  private CompletableFuture<?> take(
      long term, Map<String, Long> counts, int triggerDigest, Consumer<Outcome> done) {
    List<Map.Entry<String, Long>> wanted = List.copyOf(counts.entrySet());
    return write(
        term,
        triggerDigest,
        wanted.stream()
            .map(each -> update(SequenceUpdate.ofRange(each.getKey()), each.getValue()))
            .toList(),
        result ->
            done.accept(
                new Outcome(
                    rangesOf(wanted, result),
                    triggerDigest != ANY_TRIGGERS && result instanceof CommandResult.OverBudget
                        ? SCHEMA_CHANGED
                        : null)),
        failure -> done.accept(new Outcome(List.of(), failureOf(failure))));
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
        ANY_TRIGGERS,
        unused.stream()
            .map(range ->
                update(
                    SequenceUpdate.ofReturn(range.sequence()),
                    range.first(),
                    range.number(range.count()),
                    range.increment()))
            .toList(),
        result -> {},
        failure -> {});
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
