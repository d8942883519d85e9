package dev.lockstep.server.transaction;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.lock.LockMode;
import dev.lockstep.server.lock.LockOwner;
import dev.lockstep.server.lock.LockRequest;
import dev.lockstep.sql.facts.rows.KeyRange;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Makes writers at READ COMMITTED wait for the rows that open transactions of that level have
 * written. Such a wait lasts through a pause, so it is only for rows that the write would very
 * likely touch. It avoids 40001s; certification still decides. Thread-safe.
 */
public final class WrittenRows {
  private final TransactionContext context;
  private final LongSupplier ownerIds;

  /** The wait of an autocommit write. Closing it leaves the queue. */
  public final class Wait implements AutoCloseable {
    private final LockOwner owner = new LockOwner(ownerIds.getAsLong());
    private final LockRequest request;

    private Wait(List<Lock> wanted) {
      this.request = context.locks.acquire(owner, wanted);
    }

    /** Completes when the write may go on. */
    public CompletableFuture<?> end() {
      return request == null ? CompletableFuture.completedFuture(null) : request.outcome();
    }

    @Override
    public void close() {
      context.locks.close(owner);
    }
  }

  WrittenRows(TransactionContext context, LongSupplier ownerIds) {
    this.context = context;
    this.ownerIds = ownerIds;
  }

  /** Whether any write could have to wait. Does not block. */
  public boolean exist() {
    return context.locks.hasWrittenRows();
  }

  /**
   * Begins the wait of an autocommit write. It has not run, so the ranges of indexes that it will
   * search stand for its rows. May block to analyse the SQL.
   */
  public Wait await(List<StatementCommand> write) throws SQLException {
    StepRanges step = StepRanges.of(write, context::rangesOf);
    List<KeyRange> changes = step.coarseChanges();
    List<Lock> wanted = wantedBy(step.reads(), changes);
    Set<String> appended = step.appendedTables();
    for (KeyRange change : changes) {
      if (change.table() != null
          && !change.isOpen()
          && !change.equals(change.toTable())
          && !appended.contains(change.table())) {
        wanted.add(new Lock(LockMode.OVERWRITE, change));
      }
    }
    return new Wait(wanted);
  }

  /**
   * Returns the requests for the single rows that a write changes, or looks up in the tables that
   * it changes, as the check of a unique key does.
   */
  static List<Lock> wantedBy(List<KeyRange> reads, List<KeyRange> changes) {
    List<Lock> wanted = new ArrayList<>();
    Set<String> tables = new HashSet<>();
    for (KeyRange change : changes) {
      tables.add(change.table());
      if (change.isOneRow()) {
        wanted.add(new Lock(LockMode.OVERWRITE, change.withAllColumns()));
      }
    }
    for (KeyRange read : reads) {
      if (read.isOneRow() && tables.contains(read.table())) {
        wanted.add(new Lock(LockMode.OVERWRITE, read));
      }
    }
    return wanted;
  }
}
