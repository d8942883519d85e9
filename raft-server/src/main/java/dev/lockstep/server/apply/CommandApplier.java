package dev.lockstep.server.apply;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.command.BuildIndex;
import dev.lockstep.server.command.CloseSession;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Cause;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.CommandResult.LockBusy;
import dev.lockstep.server.command.CommandResult.OverBudget;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.FoundDatabase;
import dev.lockstep.server.command.OpenSession;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.RecordHistory;
import dev.lockstep.server.command.RenewSession;
import dev.lockstep.server.command.SetMembers;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.command.TrimFeed;
import dev.lockstep.server.command.UploadPart;
import dev.lockstep.server.command.VoidedWrite;
import dev.lockstep.server.compare.EntryEffects;
import dev.lockstep.server.confirm.Votes;
import dev.lockstep.server.execute.BudgetExceeded;
import dev.lockstep.server.execute.Fuel;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.RowStorer;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.execute.ScriptFailures;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.execute.TransactionAbortedException;
import dev.lockstep.server.legacy.OperationBudget;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.Definitions;
import dev.lockstep.server.state.LockCalls;
import dev.lockstep.server.state.MemberList;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.state.Session;
import dev.lockstep.server.state.SessionTable;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.state.StoredUpload;
import dev.lockstep.server.state.StoredVoids;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.feed.FeedStorage;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;

/**
 * Applies one command inside the open SQLite transaction. Enforces the session rules, and checks
 * that a transaction reproduces the results that its client saw. Every decision depends only on the
 * log.
 */
final class CommandApplier {
  /** The maximum size in bytes of the rows that an autocommit command may return. */
  static final int RESULT_BYTES_MAX = 8 << 20;

  /** The idle time after which a session is removed, measured by the timestamps in the log. */
  static final long SESSION_UNUSED_MILLIS_MAX = 86_400_000;

  /** The interval between scans for expired sessions, measured by the timestamps in the log. */
  private static final long EXPIRY_INTERVAL_MILLIS = 60_000;

  private static final int BUFFER_BYTES_KEPT = 1 << 20;

  /** For how many log entries after a conflict every transaction gets a savepoint. */
  private static final int SAVEPOINT_ENTRIES = 1_000;

  /** Hands an entry back to its leader, without an effect and without an outcome. */
  private static final CommandResult RETURNED = new OverBudget(0);

  private final StateConnection connection;
  private final ScriptRunner runner;
  private final SessionTable sessions;
  private final CommitCounters counters;
  private final LockCalls lockCalls;
  private WireWriter encoded = newBuffer();

  /** The replica's clock before the entry that is being applied. */
  private long clockBefore;

  /** The digest of the committed schema's triggers and views. */
  private int triggerDigest;

  /** The digest of all definitions of the committed schema. */
  private int wholeDigest;

  private Set<String> views = Set.of();
  private Definitions definitions = Definitions.NONE;

  /** The log index up to which every transaction gets a savepoint, because of a recent conflict. */
  private long savepointsUntil;

  /**
   * A full-text table stores a segment at each savepoint, so all replicas must set those of steps.
   */
  private boolean hasFullTextTables;

  /**
   * What the last failed certification has found. Two members that each differ from the leader in
   * their own way give the same error, but must not outvote it.
   */
  private Digest difference;

  CommandApplier(
      StateConnection connection,
      ScriptRunner runner,
      SessionTable sessions,
      CommitCounters counters) {
    this.counters = counters;
    this.connection = connection;
    this.runner = runner;
    this.sessions = sessions;
    this.lockCalls = new LockCalls(sessions);
    connection.writer().setNamedLocks(lockCalls);
  }

  /**
   * Applies a command. After any of the exceptions below, the caller must roll back and restart the
   * SQLite transaction.
   *
   * @param before the state after the previous entry
   * @return the state after this entry
   * @throws TransactionAbortedException if the command rolled back the SQLite transaction; carries
   *     the command's result
   * @throws RetryBatch if the leader's earlier run of the command cannot be reused, or if a
   *     transaction must be undone and has no savepoint
   * @throws BudgetExceeded if the command exceeded its limit of SQLite operations. It must then be
   *     rerun outside a batch for an exact count; if this was that rerun, the exception carries its
   *     result
   */
  AppliedState apply(PendingCommand pending, AppliedState before)
      throws SQLException, TransactionAbortedException, RetryBatch, BudgetExceeded {
    Command command = pending.command();
    long clock = command.clockAfter(before.clockMillis());
    if (clock / EXPIRY_INTERVAL_MILLIS != before.clockMillis() / EXPIRY_INTERVAL_MILLIS) {
      sessions.removeUnusedSince(clock - SESSION_UNUSED_MILLIS_MAX);
    }
    if (encoded.buffer().length > BUFFER_BYTES_KEPT) {
      encoded = newBuffer();
    }
    encoded.reset();
    clockBefore = before.clockMillis();
    long index = pending.index();
    if (pending.isVoided()) {
      StoredVoids.add(connection, index);
      runner.schemaMayHaveChanged();
    }
    CommandResult result = dispatch(pending, clock);
    if (encoded.size() == 0) {
      result.encode(encoded);
    }
    pending.setResult(result);
    Digest digest = before.digest().next(index, encoded.buffer(), encoded.size());
    return new AppliedState(index, pending.entry().term(), clock, digest);
  }

  /** Like {@link #apply}, and adds the hash of the command's result and effects under its index. */
  AppliedState applyAndHash(PendingCommand pending, AppliedState before, Map<Long, Long> hashes)
      throws SQLException, TransactionAbortedException, RetryBatch, BudgetExceeded {
    try (EntryEffects effects =
        new EntryEffects(connection.writer().connection(), pending.containsDefinition())) {
      difference = Digest.ZERO;
      AppliedState after = apply(pending, before);
      if (!pending.hasFailed() && !pending.hasPlainWrites()) {
        effects.addUnhookedTables(pending.changingTexts());
      }
      long hash =
          Digest.of(encoded.buffer(), 0, encoded.size()).high()
              ^ (pending.hasFailed() ? difference.high() : effects.hash());
      hashes.put(pending.index(), hash == Votes.VOID ? ~hash : hash);
      return after;
    }
  }

  /** Returns the encoded size in bytes of the result of the most recently applied command. */
  int resultBytes() {
    return encoded.size();
  }

  private CommandResult dispatch(PendingCommand pending, long clock)
      throws SQLException, TransactionAbortedException, RetryBatch, BudgetExceeded {
    Command command = pending.command();
    return switch (command.type()) {
      case OPEN_SESSION -> open((OpenSession) command, pending.index(), clock);
      case RENEW_SESSION -> renew((RenewSession) command, clock);
      case CLOSE_SESSION -> close((CloseSession) command);
      case EXECUTE -> {
        ExecuteCommand execute = (ExecuteCommand) command;
        yield write(pending, execute.session(), execute.sequence(), clock);
      }
      case TRANSACTION -> {
        TransactionCommand transaction = (TransactionCommand) command;
        yield write(pending, transaction.session(), transaction.sequence(), clock);
      }
      case VOIDED_WRITE -> {
        VoidedWrite voided = (VoidedWrite) command;
        yield write(pending, voided.session(), voided.sequence(), clock);
      }
      // These commands change no data. They mark the log position at which ContentSnapshots takes a
      // snapshot for comparing replicas.
      case CHECKPOINT, FIX_CONTENT -> Done.INSTANCE;
      case SET_MEMBERS -> {
        SetMembers set = (SetMembers) command;
        connection
            .cluster()
            .writeMembers(new MemberList(set.clusterId(), pending.index(), set.members()));
        yield Done.INSTANCE;
      }
      case RECORD_HISTORY -> {
        RecordHistory record = (RecordHistory) command;
        connection.recordHistory(record.history());
        if (record.isNewCluster()) {
          DatabaseSettings.storeDefaultsOfNewCluster(connection.writer());
        }
        runner.schemaMayHaveChanged();
        yield Done.INSTANCE;
      }
      case UPLOAD_PART -> {
        StoredUpload.add(connection, (UploadPart) command);
        runner.schemaMayHaveChanged();
        yield Done.INSTANCE;
      }
      // StateWriter carries out a restore itself, and passes on only a refused one.
      case RESTORE_UPLOAD -> pending.outcome();
      case FOUND_DATABASE -> {
        FoundDatabase found = (FoundDatabase) command;
        if (connection.readApplied().index() == 0) {
          connection.raiseFormat(found.entryFormat(), found.randomKey());
          found.content().writeTo(connection.writer(), found.entryFormat());
          runner.schemaMayHaveChanged();
        }
        yield Done.INSTANCE;
      }
      case RAISE_FORMAT -> {
        RaiseFormat raise = (RaiseFormat) command;
        connection.raiseFormat(raise.agreed(), raise.randomKey());
        yield Done.INSTANCE;
      }
      case RESTART_FEEDS -> {
        FeedStorage.restartAll(connection.writer().connection(), clock);
        yield Done.INSTANCE;
      }
      case TRIM_FEED -> {
        TrimFeed trim = (TrimFeed) command;
        connection.feeds().trim(trim.feed(), trim.position());
        yield Done.INSTANCE;
      }
      case NOTE_LOCK_HOLDERS -> Done.INSTANCE;
      case BUILD_INDEX -> buildIndex(pending);
      case SET_CLOCK -> {
        sessions.clockWentBack(clock);
        yield Done.INSTANCE;
      }
    };
  }

  private CommandResult buildIndex(PendingCommand pending)
      throws SQLException, TransactionAbortedException {
    if (pending.outcome() != null) {
      return pending.outcome();
    }
    BuildIndex command = (BuildIndex) pending.command();
    CommandResult result = IndexSteps.apply(command, pending.index(), connection);
    if (command.changesSchema()) {
      runner.schemaMayHaveChanged();
    }
    return result;
  }

  private CommandResult open(OpenSession command, long index, long clock) {
    Session session = sessions.get(command.session());
    if (session != null) {
      sessions.update(session.used(clock));
    } else if (command.session().isNone()) {
      return new Failed(
          Cause.STATEMENT, SqlState.PROTOCOL_VIOLATION.code(), "a session's id cannot be 0");
    } else {
      sessions.add(Session.opened(command.session(), index, clock));
    }
    return Done.INSTANCE;
  }

  private CommandResult renew(RenewSession command, long clock) {
    Session session = sessions.get(command.session());
    if (session == null) {
      return unknown(command.session());
    }
    sessions.update(session.used(clock));
    return Done.INSTANCE;
  }

  private static Failed unknown(SessionId id) {
    return new Failed(
        Cause.SESSION_UNKNOWN,
        SqlState.CONNECTION_DOES_NOT_EXIST.code(),
        "session " + id + " is not open (any more)");
  }

  private CommandResult close(CloseSession command) {
    Session session = sessions.get(command.session());
    if (session != null) {
      sessions.remove(session);
    }
    return Done.INSTANCE;
  }

  /**
   * Recomputes the hash of the schema's triggers and views. Call initially and after each DDL
   * commit.
   */
  void readSchema() throws SQLException {
    triggerDigest = connection.schema().triggerDigest();
    wholeDigest = connection.schema().wholeDigest();
    views = connection.schema().views();
    definitions = connection.schema().definitions();
    hasFullTextTables = connection.schema().hasFullTextTables();
  }

  Definitions definitions() {
    return definitions;
  }

  Set<String> views() {
    return views;
  }

  int wholeDigest() {
    return wholeDigest;
  }

  int triggerDigest() {
    return triggerDigest;
  }

  /**
   * Whether the write with this sequence number should be executed. False if the session is
   * unknown, or has already applied this write or a later one.
   */
  boolean isNew(SessionId id, long sequence) {
    Session session = sessions.get(id);
    return session != null && sequence > session.lastSequence();
  }

  private CommandResult write(PendingCommand pending, SessionId id, long sequence, long clock)
      throws SQLException, TransactionAbortedException, RetryBatch, BudgetExceeded {
    Session session = sessions.get(id);
    ExecutedEntry inPlace = pending.inPlace();
    if (inPlace != null) {
      return record(pending, inPlace, session, sequence, clock);
    }
    if (session == null) {
      return unknown(id);
    }
    if (sequence == session.lastSequence() && sequence > 0) {
      byte[] kept =
          session.result() != null ? session.result() : connection.sessions().readResult(session);
      encoded.writeRaw(kept, 0, kept.length);
      return CommandResult.decode(new WireReader(kept));
    }
    if (sequence <= session.lastSequence()) {
      return new Failed(
          Cause.SEQUENCE_TOO_OLD,
          SqlState.PROTOCOL_VIOLATION.code(),
          "write "
              + sequence
              + " of session "
              + id
              + " came after write "
              + session.lastSequence());
    }
    ScriptContext script = scriptOf(pending.command(), session);
    CommandResult result =
        pending.outcome() != null ? pending.outcome() : run(pending, script, session, clock);
    result.encode(encoded);
    if (result instanceof LockBusy || result instanceof OverBudget) {
      // The write had no effect and will be retried with the same sequence number. Do not record
      // that number in the session, or the retry would be taken for a duplicate.
      sessions.update(session.used(clock));
      return result;
    }
    if (pending.command() instanceof ExecuteCommand execute && execute.operationsMax() > 0) {
      renewLocksAfterTrial(clock);
    }
    SessionValues values = result instanceof Failed ? session.values() : script.values();
    sessions.update(session.wrote(sequence, pending.index(), clock, toKeep(session), values));
    return result;
  }

  /**
   * Applies a command that this node, as the leader, already executed before proposing it. The
   * command's changes are still in the open SQLite transaction, so this method only stores its
   * result in the client's session.
   */
  private CommandResult record(
      PendingCommand pending, ExecutedEntry inPlace, Session session, long sequence, long clock)
      throws RetryBatch {
    if (session == null
        || sequence <= session.lastSequence()
        || !session.values().equals(inPlace.before())
        || hasOutdatedTriggers(pending.command())
        || lockCalls.refusal(session, pending.command().locks()) != null) {
      throw new RetryBatch();
    }
    inPlace.result().encode(encoded);
    if (pending.command() instanceof ExecuteCommand) {
      renewLocksAfterTrial(clock);
    }
    sessions.update(
        session.wrote(sequence, pending.index(), clock, toKeep(session), inPlace.after()));
    return inPlace.result();
  }

  /**
   * Renews the named locks after a write whose trial has kept the clients' renewals out of the log.
   * From format 3 on, even quick writes have trials, which would keep a dead client's lock for
   * ever. The leader proposes renewals instead, and only after a long trial.
   */
  private void renewLocksAfterTrial(long clock) {
    if (!connection.hasAgreedOn(FirstFormat.UNCOUNTED_OPERATIONS)) {
      sessions.renewLockHolders(clockBefore, clock);
    }
  }

  private static ScriptContext scriptOf(Command command, Session session) {
    if (command instanceof ExecuteCommand execute) {
      return new ScriptContext(execute.clock(), execute.seed(), session.values());
    } else if (command instanceof TransactionCommand transaction) {
      return new ScriptContext(transaction.clock(), transaction.seed(), session.values());
    }
    return new ScriptContext(command.clockMillis(), 0, session.values());
  }

  private byte[] toKeep(Session session) {
    if (sessions.keeps(session, encoded.size())) {
      return encoded.toByteArray();
    }
    WireWriter out = newBuffer();
    new Failed(
            Cause.RESULT_NOT_KEPT,
            SqlState.APPLIED_RESULT_LOST.code(),
            "the statement was executed, but its answer was lost on the way, and its result of "
                + encoded.size()
                + " bytes was too large to be kept; do not execute it again")
        .encode(out);
    return out.toByteArray();
  }

  private boolean hasOutdatedTriggers(Command command) {
    int digest = command.triggerDigest();
    return digest != 0
        && digest != triggerDigest
        && !(digest == wholeDigest && connection.hasAgreedOn(FirstFormat.WHOLE_TRIGGER_DIGEST));
  }

  private CommandResult run(
      PendingCommand pending, ScriptContext script, Session session, long clock)
      throws SQLException, TransactionAbortedException, RetryBatch, BudgetExceeded {
    Command command = pending.command();
    Failed lostLock = lockCalls.refusal(session, command.locks());
    if (lostLock != null) {
      return lostLock;
    }
    if (hasOutdatedTriggers(command)) {
      return RETURNED;
    }
    script.fuel().fill(Fuel.of(command));
    SqliteWriter writer = connection.writer();
    if (OperationBudget.applies(connection)) {
      writer.limitOperations(
          pending.isCounted() ? OperationBudget.of(command) : OperationBudget.unchecked(command));
    }
    try {
      CommandResult result =
          command instanceof ExecuteCommand execute
              ? execute(execute, script, session, clock)
              : certify((TransactionCommand) command, pending.index(), script);
      if (script.fuel().isExhausted() && command instanceof ExecuteCommand) {
        return new OverBudget(Fuel.of(command));
      }
      if (!writer.isOverLimit()) {
        return result;
      }
    } catch (Interrupted e) {
      if (!writer.isOverLimit()) {
        throw new ReplicaFault("applying was interrupted, which nobody may do", e);
      }
    } finally {
      writer.limitOperations(Long.MAX_VALUE);
    }
    throw new BudgetExceeded(
        command instanceof ExecuteCommand
            ? new OverBudget(OperationBudget.of(command))
            : ScriptFailures.takesTooLong());
  }

  private CommandResult execute(
      ExecuteCommand command, ScriptContext script, Session session, long clock)
      throws TransactionAbortedException, Interrupted {
    return mayCallLocks(command)
        ? withLocks(command, script, session, clock)
        : runner.runCommand(command.statements(), script, RESULT_BYTES_MAX);
  }

  private static boolean mayCallLocks(ExecuteCommand command) {
    return command.statements().size() == 1 && command.statements().get(0).kind() == Kind.QUERY;
  }

  private CommandResult withLocks(
      ExecuteCommand command, ScriptContext script, Session session, long clock)
      throws TransactionAbortedException, Interrupted {
    lockCalls.begin(
        session,
        clock,
        command.waitsForLock(),
        connection.hasAgreedOn(FirstFormat.NAMED_LOCK_LIMIT),
        connection.hasAgreedOn(FirstFormat.HELD_LOCKS));
    try {
      return lockCalls.end(runner.runCommand(command.statements(), script, RESULT_BYTES_MAX));
    } finally {
      lockCalls.abandon();
    }
  }

  /**
   * Replays a transaction, and keeps its effects only if every result matches what the client saw.
   * Listed rows are stored instead, and their entry is returned if they no longer fit.
   *
   * <p>A savepoint makes SQLite copy each changed page, and beyond 64 KiB create a temporary file
   * for the copies. While conflicts are rare, it is cheaper to omit the savepoints of the
   * transaction and of its steps, and to repeat the batch after a conflict or a failed write.
   */
  private CommandResult certify(TransactionCommand command, long index, ScriptContext script)
      throws SQLException, TransactionAbortedException, Interrupted, RetryBatch {
    RowStorer storer = command.listing() == null ? null : new RowStorer(connection, runner);
    if (storer != null && !storer.areUnchanged(command.listing().oldRows())) {
      return RETURNED;
    }
    boolean savepoint = index <= savepointsUntil || !onlyReadsAndChangesRows(command);
    if (savepoint) {
      connection.savepoint();
    }
    boolean stepSavepoints = savepoint || hasFullTextTables;
    int different =
        storer == null
            ? runner.firstDifference(command.steps(), script, stepSavepoints)
            : storer.commit(command, script, stepSavepoints) ? -1 : 0;
    if (different < 0) {
      runner.checkCommit(script);
      if (savepoint) {
        connection.releaseSavepoint();
      }
      counters.certified(index, true);
      return command.answer();
    }
    // Never lower the index: a repeated batch must keep the savepoint for its later conflicts.
    savepointsUntil = Math.max(savepointsUntil, index + SAVEPOINT_ENTRIES);
    if (!savepoint) {
      throw new RetryBatch();
    }
    if (storer == null) {
      counters.certified(index, false);
    }
    runner.schemaMayHaveChanged();
    difference = script.difference();
    Failed changed = ScriptFailures.changed(different);
    if (!connection.rollbackToSavepoint()) {
      throw new TransactionAbortedException(changed);
    }
    return storer == null ? changed : RETURNED;
  }

  /**
   * Whether the transaction has neither DDL nor savepoints of its own. A client may leave a
   * savepoint open, and only releasing an enclosing savepoint hides it from the next transaction in
   * the batch.
   */
  private static boolean onlyReadsAndChangesRows(TransactionCommand command) {
    for (TransactionCommand.Step step : command.steps()) {
      for (StatementCommand statement : step.statements()) {
        if (statement.kind() != Kind.QUERY && statement.kind() != Kind.CHANGE) {
          return false;
        }
      }
    }
    return true;
  }

  private static WireWriter newBuffer() {
    return new WireWriter(1024, Integer.MAX_VALUE - 64);
  }
}
