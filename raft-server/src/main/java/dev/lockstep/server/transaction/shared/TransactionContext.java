package dev.lockstep.server.transaction.shared;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.apply.WriterAccess;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.keys.RowidAllocator;
import dev.lockstep.server.lock.Alarm;
import dev.lockstep.server.lock.LockManager;
import dev.lockstep.server.policy.TransactionPolicy;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.transaction.range.AppliedChanges;
import dev.lockstep.server.transaction.state.LogHold;
import dev.lockstep.server.transaction.state.TransactionCounters;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionOptions;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.StatementRanges;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** The services and state that all transactions of a database share on the leader. Thread-safe. */
public final class TransactionContext {
  public final String database;
  public final Replica replica;
  public final WriterAccess writer;
  public final StatementAnalyzer analyzer;
  public final TransactionOptions options;
  public final LongSupplier nanoTime;
  public final LockManager locks;
  public final ProposedWrites proposed;
  public final RowidAllocator keys;
  public final SnapshotReaders readers;

  /** The last id of a lock owner. Later owners get greater ids. */
  public final AtomicLong lastOwnerId = new AtomicLong();

  public final TransactionPolicy policy = new TransactionPolicy();
  public final AppliedChanges applied = new AppliedChanges();
  public final TransactionCounters counters = new TransactionCounters();

  /**
   * Creates log holds: barriers with which a long transaction temporarily keeps other writes out of
   * the Raft log. Null if holds are not enabled.
   */
  public volatile LogHold.Source holds;

  /**
   * For tests: if not null, every statement is assumed to read and write these key ranges, whatever
   * its SQL says. This shows that transactions stay correct even if the ranges are computed
   * wrongly.
   */
  public volatile StatementRanges rangesForTests;

  public TransactionContext(
      String database,
      Replica replica,
      StatementAnalyzer analyzer,
      TransactionOptions options,
      LongSupplier nanoTime,
      Alarm alarm) {
    this.database = database;
    this.replica = replica;
    this.writer = replica.access();
    this.analyzer = analyzer;
    this.options = options;
    this.nanoTime = nanoTime;
    this.locks = new LockManager(nanoTime, alarm, options.lendAfterMillis(), options.turnMillis());
    this.proposed = new ProposedWrites(locks, lastOwnerId::incrementAndGet);
    this.keys = new RowidAllocator(nanoTime);
    this.readers = new SnapshotReaders(replica);
    applied.forget(replica.appliedIndex());
  }

  public ScriptContext newScript(TransactionStart start) {
    return new ScriptContext(
        start.clock(), start.seed(), replica.sessions().valuesOf(start.session()));
  }

  /**
   * Returns the key ranges that the SQL reads and writes under the committed schema. May block to
   * analyze the SQL.
   */
  public StatementRanges rangesOf(String sql) throws SQLException {
    if (rangesForTests != null) {
      return rangesForTests;
    }
    return isAnalyzerBehind() ? StatementRanges.OPAQUE : analyzer.ranges(sql);
  }

  /**
   * Like {@link #rangesOf}, but never blocks: SQL that has not been analyzed yet is assumed to
   * access everything. For callers that hold the write connection's lock.
   */
  public StatementRanges knownRangesOf(String sql) {
    if (rangesForTests != null) {
      return rangesForTests;
    }
    StatementRanges known = isAnalyzerBehind() ? null : analyzer.rangesIfKnown(sql);
    return known == null ? StatementRanges.OPAQUE : known;
  }

  /** Whether the analyzer still reads a file that a snapshot has replaced. */
  private boolean isAnalyzerBehind() {
    return writer.schema().version() > analyzer.schemaVersion();
  }

  /**
   * Returns the key ranges changed by all log entries after the index, including entries that are
   * still being applied.
   *
   * @param rerunNanos what the caller would spend if everything had changed
   */
  public List<KeyRange> changesAfter(long index, long rerunNanos) throws SQLException {
    return applied.between(index, Long.MAX_VALUE, new BudgetedRanges(this, rerunNanos));
  }

  /**
   * Rolls back the write connection after a fault, and returns the exception to report to the
   * client.
   */
  public TransactionLostException writerFailed(ReplicaFault fault) {
    Optional<String> stale = replica.staleIndexError(fault.getCause());
    if (stale.isPresent() && writer.rollbackAfter(fault)) {
      return new TransactionLostException(SqlState.DATA_CORRUPTED, stale.get());
    }
    writer.failed(fault);
    return TransactionLostException.of(fault);
  }

  /** Handles a failure of a read-only connection, and returns the error for its transaction. */
  public TransactionLostException readerFailed(SQLException failure) {
    Optional<String> stale = replica.staleIndexError(failure);
    if (stale.isPresent()) {
      return new TransactionLostException(SqlState.DATA_CORRUPTED, stale.get());
    }
    replica.readFailed(failure);
    return TransactionLostException.of(ReplicaFault.of(failure));
  }
}
