package dev.lockstep.server.sequence;

import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.proposal.WriteBarrier;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.state.LogHold;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Blocks other writes during a long transaction, but lets other clients keep taking sequence
 * values. Taking a value is normally a write, so one log entry reserves values in advance for a
 * {@link SequenceCache}. A second entry at the end returns the unused values. That is safe because
 * only the long transaction's commit, which does not touch these sequences, can come between the
 * two entries. Thread-safe.
 */
public final class SequenceCachingBarrier implements LogHold.Source {
  private static final Logger LOG = LoggerFactory.getLogger(SequenceCachingBarrier.class);

  /**
   * How long a cancelled request still waits for the log entry that reserves sequence values. The
   * wait is bounded because a full disk may stall the entry.
   */
  private static final long TAKE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final ServedDatabase database;
  private final WriteBarrier holds;
  private final SequenceCache stock;
  private final SequenceAllocator draws;

  public SequenceCachingBarrier(
      ServedDatabase database, WriteBarrier holds, SequenceCache stock, SequenceAllocator draws) {
    this.database = database;
    this.holds = holds;
    this.stock = stock;
    this.draws = draws;
  }

  @Override
  public LogHold hold(SessionId session, String sql, BooleanSupplier wanted, Runnable poll) {
    holds.awaitLifted(wanted);
    if (!stock.expect()) {
      return null;
    }
    long term = database.log().status().term();
    WriteBarrier.Hold hold = null;
    try {
      hold = holds.hold(session, sql, wanted, poll);
    } finally {
      if (hold == null) {
        stock.close();
      }
    }
    return hold == null ? null : new Stocked(hold, term);
  }

  /**
   * Returns the sequences whose tables the statements may access directly. Returns all the
   * sequences if the statements include DDL.
   */
  private Set<String> usedBy(List<StatementCommand> statements, Set<String> sequences) {
    if (sequences.isEmpty() || ScriptContext.containsDefinition(statements)) {
      return sequences;
    }
    SequenceUses uses = new SequenceUses(database.analyzer());
    Set<String> texts = new HashSet<>();
    Set<String> used = new HashSet<>();
    try {
      for (StatementCommand statement : statements) {
        String sql = statement.call().sql();
        if (texts.add(sql)) {
          sequences.stream().filter(uses.ofStep(sql)).forEach(used::add);
        }
      }
      return used;
    } catch (SQLException e) {
      LOG.warn("it is not known which sequences a transaction uses", e);
      return sequences;
    }
  }

  private Set<String> sequences() {
    try (SqliteReader reader = SqliteReader.open(database.replica().currentFile())) {
      return SequenceUpdate.sequencesIn(reader.connection(), SequenceCache.SEQUENCES_MAX);
    } catch (SQLException e) {
      LOG.warn("the names of the sequences were not read", e);
      return Set.of();
    }
  }

  /**
   * Blocks other writes on behalf of one long transaction, like any {@link LogHold}, and also
   * reserves sequence values for the sequence cache. It owns that cache until it has returned the
   * unused values.
   */
  private final class Stocked implements LogHold {
    private final WriteBarrier.Hold hold;

    /**
     * The Raft term for two log entries: the one that reserves sequence values, and the one that
     * returns the unused values. Requiring the same term ensures that no other leader has written
     * in between.
     */
    private final long term;

    /**
     * True until this object closes the sequence cache and returns the unused values to their
     * sequences. Access only while synchronized on {@code hold}.
     */
    private boolean hasStock = true;

    /**
     * Completes when the sequence values that were reserved but not used have been returned to
     * their sequences. Access only while synchronized on {@code hold}.
     */
    private CompletableFuture<?> givenBack = CompletableFuture.completedFuture(null);

    /**
     * The names of the sequences that were advanced to reserve values for the cache, and whose
     * unused values have not been returned yet. Only the long transaction's thread uses this field.
     */
    private final Set<String> moved = new HashSet<>();

    Stocked(WriteBarrier.Hold hold, long term) {
      this.hold = hold;
      this.term = term;
      hold.endWith(this::closeStock);
    }

    @Override
    public void setNumbersAside(List<StatementCommand> statements, BooleanSupplier wanted) {
      List<NumberRange> ranges = List.of();
      try {
        Set<String> sequences = sequences();
        Set<String> used = usedBy(statements, sequences);
        Map<String, Long> counts = new LinkedHashMap<>();
        sequences.stream()
            .filter(sequence -> !used.contains(sequence))
            .forEach(sequence -> counts.put(sequence, stock.countFor(sequence)));
        if (!counts.isEmpty()) {
          moved.addAll(counts.keySet());
          CompletableFuture<List<NumberRange>> taken = hold.passing(() -> draws.take(term, counts));
          // Keep waiting a while for the reserved sequence values even if the request is cancelled.
          // Values that are never received cannot be given back, and would leave gaps in their
          // sequences.
          long begun = System.nanoTime();
          ranges =
              hold.await(
                      taken, () -> wanted.getAsBoolean() || System.nanoTime() - begun < TAKE_NANOS)
                  .orElse(List.of());
        }
      } finally {
        fill(ranges);
      }
    }

    @Override
    public void setNothingAside() {
      fill(List.of());
    }

    private void fill(List<NumberRange> ranges) {
      synchronized (hold) {
        if (hasStock) {
          stock.fill(term, ranges);
        }
      }
    }

    @Override
    public void expect(List<StatementCommand> statements, BooleanSupplier wanted) {
      Set<String> used = Set.copyOf(usedBy(statements, moved));
      if (!used.isEmpty()) {
        CompletableFuture<?> outcome =
            hold.passing(() -> giveBack(hasStock ? stock.remove(used) : List.of()));
        Blocking.run(() -> hold.await(outcome, wanted));
        if (outcome.isDone()) {
          moved.removeAll(used);
        }
      }
    }

    /** Closes the sequence cache, and gives back what is left in it. Idempotent. */
    private void closeStock() {
      if (hasStock) {
        hasStock = false;
        var _ = giveBack(stock.close());
      }
    }

    /**
     * Returns unused values to their sequences. The caller must be synchronized on {@code hold},
     * and must be the one thread whose writes the barrier lets through.
     *
     * @return what completes when these and all earlier values are back
     */
    private CompletableFuture<?> giveBack(List<NumberRange> unused) {
      if (!unused.isEmpty()) {
        givenBack = draws.giveBack(term, unused);
      }
      return givenBack;
    }

    @Override
    public boolean isWaitedFor() {
      return hold.isWaitedFor();
    }

    @Override
    public boolean isClosed() {
      return hold.isClosed();
    }

    @Override
    public boolean pass(BooleanSupplier proposal) {
      return hold.pass(proposal);
    }

    @Override
    public void close() {
      hold.close();
    }
  }
}
