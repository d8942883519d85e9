package dev.lockstep.server.apply;

import com.google.common.collect.ImmutableSet;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.access.Users;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Cause;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.RecordHistory;
import dev.lockstep.server.command.SetMembers;
import dev.lockstep.server.compare.ResultHistory;
import dev.lockstep.server.execute.BudgetExceeded;
import dev.lockstep.server.execute.SchemaStamp;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.execute.TransactionAbortedException;
import dev.lockstep.server.execute.Violations;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.MemberList;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.state.SessionTable;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.state.StoredVoids;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/**
 * Applies log commands to the database, batching as many as possible into one SQLite transaction.
 * No other class advances the applied index.
 *
 * <p>Nodes may batch differently, so results and stored data must not depend on where a batch ends.
 * A command therefore gets its own transaction in these cases:
 *
 * <ul>
 *   <li>Committing affects its result (deferred constraints, DDL, VACUUM, foreign keys off).
 *   <li>Committing affects how its data is stored (full-text tables).
 *   <li>Replicas take a snapshot right after it, to compare their data.
 * </ul>
 */
final class BatchApplier {
  /**
   * A batch is cut short once its results total this many bytes, to bound memory use. The remaining
   * commands are applied later.
   */
  private static final int RESULT_BYTES_TOGETHER = CommandApplier.RESULT_BYTES_MAX;

  private final StateConnection connection;
  private final ScriptRunner runner;
  private final SessionTable sessions;
  private final CommitCounters counters;
  private final CommandApplier applier;
  private final BiConsumer<Command, AppliedState> contents;
  private final LongConsumer applying;
  private final LongConsumer inDoubt;
  private final ResultHistory history;
  private final FeedProgress feedProgress;
  private AppliedState state;
  private final FullTextWrites fullTextWrites;
  private Set<String> deferringTables;
  private long schemaVersion;
  private long lastChangeIndex;
  private Users users;
  private DatabaseSettings settings;
  private DatabaseCatalog databases;
  private boolean hasFeeds;
  private MemberList members;
  private Set<Long> voided;
  private int format;

  /** The total size of the results committed so far in the current call of {@code apply}. */
  private long resultBytes;

  /** The gate of the current call of {@code apply}, or null. */
  private Gate gate;

  /** The index of a command that has passed that gate and then failed at its commit, or 0. */
  private long failedAtCommit;

  /** Decides whether commands that have run may be committed. */
  interface Gate {
    /**
     * Returns if they may, and throws otherwise.
     *
     * @param hashes of each command's result and effects, by index
     */
    void pass(NavigableMap<Long, Long> hashes);
  }

  /**
   * Creates an applier that continues after the last log entry applied to the database.
   *
   * @param contents called after committing a command that asks replicas to take a snapshot for
   *     comparing their data
   * @param applying receives the log index of each command before it runs
   * @param inDoubt receives the index of a command that may have reached the file without being
   *     applied
   */
  BatchApplier(
      StateConnection connection,
      ScriptRunner runner,
      SessionTable sessions,
      CommitCounters counters,
      BiConsumer<Command, AppliedState> contents,
      LongConsumer applying,
      LongConsumer inDoubt,
      ResultHistory history,
      FeedProgress feedProgress)
      throws SQLException {
    this.counters = counters;
    this.connection = connection;
    this.runner = runner;
    this.sessions = sessions;
    this.contents = contents;
    this.applying = applying;
    this.inDoubt = inDoubt;
    this.voided = StoredVoids.read(connection);
    this.state = connection.readApplied();
    this.history = history;
    history.continueAt(state);
    this.lastChangeIndex = state.index();
    this.applier = new CommandApplier(connection, runner, sessions, counters);
    applier.readSchema();
    this.deferringTables = connection.schema().deferringTables();
    this.fullTextWrites = new FullTextWrites(connection);
    this.schemaVersion = connection.writer().schemaVersion();
    this.hasFeeds = !connection.feeds().feeds().isEmpty();
    this.users = connection.cluster().readUsers();
    this.settings = DatabaseSettings.read(connection.writer().connection());
    this.databases = DatabaseCatalog.read(connection.writer().connection());
    this.members = connection.cluster().readMembers();
    this.format = connection.readFormat();
    this.feedProgress = feedProgress;
    feedProgress.redefined(state.index(), connection.feeds().endPositions());
    sessions.load(connection);
  }

  /**
   * Returns the log index, term, clock and result digest of the last command committed to SQLite.
   */
  AppliedState state() {
    return state;
  }

  /**
   * Whether the schema has constraints that may be deferred until commit. If so, each command needs
   * its own SQLite transaction.
   */
  boolean defersConstraints() {
    return !deferringTables.isEmpty();
  }

  /**
   * Whether the schema has full-text tables. A command that writes to such a table needs its own
   * SQLite transaction.
   */
  boolean hasFullTextTables() {
    return fullTextWrites.isPossible();
  }

  /** Returns the index of the last applied and stored entry that may have changed the database. */
  long lastChangeIndex() {
    return lastChangeIndex;
  }

  /** Returns SQLite's schema version, a counter of schema changes, as of the last commit. */
  long schemaVersion() {
    return schemaVersion;
  }

  /**
   * Returns the version of the committed schema, and a hash of its triggers and views. The leader
   * includes the hash in the commands that it proposes, so that replicas can tell whether triggers
   * or views have changed since then.
   */
  SchemaStamp schemaStamp() {
    return new SchemaStamp(
        (int) schemaVersion,
        format >= FirstFormat.UNCOUNTED_OPERATIONS ? applier.triggerDigest() : 0,
        format >= FirstFormat.WHOLE_TRIGGER_DIGEST ? applier.wholeDigest() : 0,
        settings.standardMode(),
        applier.views(),
        applier.definitions());
  }

  /** Users and rights as of the last commit. */
  Users users() {
    return users;
  }

  boolean hasFeeds() {
    return hasFeeds;
  }

  /** The settings as of the last commit. */
  DatabaseSettings settings() {
    return settings;
  }

  DatabaseCatalog databases() {
    return databases;
  }

  /** Returns the cluster's members as of the last commit. */
  MemberList members() {
    return members;
  }

  /** Returns the indexes of the voided entries as of the last commit. */
  Set<Long> voided() {
    return voided;
  }

  /** Returns the log format version that the cluster has agreed on, as of the last commit. */
  int format() {
    return format;
  }

  /**
   * Applies and commits the commands in log order, and sets their results. Stops early if the
   * results grow large, because together they might not fit in the heap.
   *
   * @param commitGate null if the commands need no confirmation
   * @throws ReplicaFault if something other than a statement failed; uncommitted changes are rolled
   *     back
   */
  void apply(List<PendingCommand> batch, Gate commitGate) {
    if (batch.get(0).index() <= state.index()) {
      throw new ReplicaFault("the entry at index " + batch.get(0).index() + " is applied already");
    }
    resultBytes = 0;
    gate = commitGate;
    failedAtCommit = 0;
    try {
      int from = 0;
      while (from < batch.size() && resultBytes < RESULT_BYTES_TOGETHER) {
        if (batch.get(from).isVacuum()) {
          vacuum(batch.get(from));
        }
        int to = from + 1;
        if (!isAlone(batch.get(from))) {
          while (to < batch.size() && !isAlone(batch.get(to))) {
            to++;
          }
        }
        if (!applyTogether(batch.subList(from, to))) {
          continue;
        }
        if (batch.get(from).fixesContent()) {
          contents.accept(batch.get(from).command(), state);
        }
        while (from < to && batch.get(from).index() <= state.index()) {
          from++;
        }
      }
    } catch (SQLException e) {
      throw rolledBack(ReplicaFault.of(e), batch);
    } catch (RuntimeException e) {
      throw rolledBack(e, batch);
    }
  }

  private RuntimeException rolledBack(RuntimeException cause, List<PendingCommand> batch) {
    try {
      // Besides rolling back, this resets the commands' state, so that the batch can be retried,
      // for example after a full disk.
      rollback(batch);
    } catch (SQLException e) {
      cause.addSuppressed(e);
    }
    return cause;
  }

  private boolean isAlone(PendingCommand pending) throws SQLException {
    return defersConstraints()
        || pending.inPlace() != null
        || pending.containsDefinition()
        || pending.fixesContent()
        || pending.isCounted()
        || !pending.enforcesForeignKeys()
        || fullTextWrites.mayContain(pending);
  }

  /**
   * Applies the commands, or a prefix of them, in one SQLite transaction.
   *
   * @return false if the transaction was rolled back because one command must be rerun alone
   */
  private boolean applyTogether(List<PendingCommand> commands) throws SQLException {
    if (commands.get(0).isVoided()) {
      // Do this first, so that no failure can publish the entry as applied but not voided.
      voided = ImmutableSet.<Long>builder().addAll(voided).add(commands.get(0).index()).build();
    }
    AppliedState after;
    try {
      // The leader may have executed this entry before proposing it, and left the SQLite
      // transaction open. In that case, first try to finish that transaction instead of beginning a
      // new one.
      after = commands.get(0).inPlace() != null ? attempt(commands) : null;
      while (after == null) {
        if (commands.get(0).isCounted()) {
          connection.writer().forgetStatements();
        } else if (commands.get(0).containsDefinition() && format >= FirstFormat.FRESH_SCHEMA) {
          connection.writer().forgetSchema();
          runner.schemaMayHaveChanged();
        }
        connection.begin(commands.get(0).enforcesForeignKeys());
        after = attempt(commands);
      }
    } catch (BudgetExceeded e) {
      return false;
    }
    sessions.commit();
    state = after;
    for (PendingCommand command : commands) {
      if (command.inPlace() != null) {
        counters.committedInPlace();
      }
      if (command.index() <= after.index() && !command.fixesContent()) {
        lastChangeIndex = command.index();
      }
    }
    if (commands.stream()
        .anyMatch(command ->
            command.command() instanceof SetMembers
                || command.command() instanceof RecordHistory)) {
      members = connection.cluster().readMembers();
    }
    if (commands.size() == 1 && commands.get(0).containsDefinition()) {
      schemaVersion = connection.writer().schemaVersion();
      // Reload users and privileges too, because GRANT and similar statements count as DDL.
      users = connection.cluster().readUsers();
      settings = DatabaseSettings.read(connection.writer().connection());
      databases = DatabaseCatalog.read(connection.writer().connection());
      format = connection.readFormat();
      deferringTables = connection.schema().deferringTables();
      hasFeeds = !connection.feeds().feeds().isEmpty();
      fullTextWrites.schemaChanged();
      applier.readSchema();
    } else if (hasFullTextTables()) {
      // FTS3 creates one of its tables at its first merge command.
      schemaVersion = connection.writer().schemaVersion();
    }
    return true;
  }

  /**
   * Applies the commands in the open SQLite transaction and commits it. Stops before the end of the
   * list if the results grow too large.
   *
   * @return the new state, or null if the transaction was rolled back and must be retried
   * @throws BudgetExceeded if the transaction was rolled back because one command must now run
   *     alone
   */
  private AppliedState attempt(List<PendingCommand> commands) throws SQLException, BudgetExceeded {
    AppliedState now = state;
    List<AppliedState> states = new ArrayList<>(commands.size());
    long bytes = 0;
    NavigableMap<Long, Long> hashes =
        gate == null || commands.get(0).index() == failedAtCommit ? null : new TreeMap<>();
    for (PendingCommand pending : commands) {
      if (bytes >= RESULT_BYTES_TOGETHER) {

        break;
      }
      applying.accept(pending.index());
      try {
        now =
            hashes == null
                ? applier.apply(pending, now)
                : applier.applyAndHash(pending, now, hashes);
        states.add(now);
        bytes += applier.resultBytes();
      } catch (TransactionAbortedException e) {
        pending.setOutcome(e.result());
        rollback(commands);
        return null;
      } catch (RetryBatch e) {
        rollback(commands);
        return null;
      } catch (BudgetExceeded e) {
        rollback(commands);
        if (!pending.isCounted()) {
          pending.count();
          throw e;
        }
        pending.setOutcome(e.result());
        return null;
      }
    }
    if (hashes != null) {
      // A kill while the others are asked is not the entry's fault.
      applying.accept(0);
      gate.pass(hashes);
      applying.accept(now.index());
    }
    sessions.write(connection);
    connection.writeApplied(now);
    publishFeedProgress(commands.get(0), now.index());
    try {
      connection.commit();
    } catch (SQLException e) {
      doubtAfter(e, now.index());
      SqlFailure failure = SqlErrors.classify(e);
      PendingCommand last = commands.get(commands.size() - 1);
      if (commands.size() > 1 || last.outcome() != null || !failure.isStatementError()) {
        throw e;
      }
      // A deferred constraint was violated at the commit.
      failedAtCommit = last.index();
      SqlError error = failure.error();
      last.setOutcome(
          new Failed(Cause.STATEMENT, error.sqlState(), error.vendorCode(), error.message(), 0, 0)
              .with(
                  Violations.atCommit(
                      error, last.changingTexts(), connection.writer().connection())));
      rollback(commands);
      return null;
    }
    states.forEach(history::add);
    resultBytes += bytes;
    return now;
  }

  /**
   * Publishes which change feeds were modified by this batch of commands. Call before the SQLite
   * commit; otherwise a query could see a change that is not yet published. Only the first command
   * is checked for DDL, because DDL always runs in a batch of its own.
   */
  private void publishFeedProgress(PendingCommand first, long index) throws SQLException {
    if (first.containsDefinition()) {
      feedProgress.redefined(index, connection.feeds().endPositions());
    } else {
      feedProgress.advanced(index, connection.feeds().endPositions());
    }
  }

  private void doubtAfter(SQLException failedCommit, long index) {
    if (!EntryFault.precedesCommit(failedCommit)) {
      inDoubt.accept(index);
    }
  }

  private void rollback(List<PendingCommand> commands) throws SQLException {
    for (PendingCommand command : commands) {
      command.setInPlace(null);
    }
    rollback();
  }

  private void rollback() throws SQLException {
    sessions.rollback();
    runner.schemaMayHaveChanged();
    connection.rollback();
  }

  /**
   * Runs a VACUUM command. VACUUM cannot run in a transaction, so its log entry is recorded as
   * applied only afterwards, and a crash in between makes it run twice. That is harmless. VACUUM
   * renumbers rows that have no explicit key, but keeps their order, so a second run assigns the
   * same rowids. Only this node's schema version changes again.
   */
  private void vacuum(PendingCommand pending) throws SQLException {
    ExecuteCommand command = (ExecuteCommand) pending.command();
    if (pending.outcome() != null || !applier.isNew(command.session(), command.sequence())) {
      return;
    }
    applying.accept(pending.index());
    try {
      connection.defining();
      connection.writer().execute(command.statements().get(0).call().sql());
      inDoubt.accept(pending.index());
      // This commits by itself too, so it must wait until the entry can no longer be voided.
      connection.indexBuilds().afterVacuum();
      connection.invertedIndexes().afterVacuum();
      pending.setOutcome(new CommandResult.Executed(List.of(StatementResult.ofCounts(0))));
    } catch (OutOfMemoryError e) {
      inDoubt.accept(pending.index());
      throw e;
    } catch (SQLException e) {
      doubtAfter(e, pending.index());
      SqlFailure failure = SqlErrors.classify(e);
      if (!failure.isStatementError()) {
        throw e;
      }
      SqlError error = failure.error();
      pending.setOutcome(
          new Failed(Cause.STATEMENT, error.sqlState(), error.vendorCode(), error.message(), 0, 0));
    }
  }
}
