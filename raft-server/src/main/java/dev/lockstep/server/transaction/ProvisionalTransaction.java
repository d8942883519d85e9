package dev.lockstep.server.transaction;

import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Cause;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.Dissolved;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.RowSink;
import dev.lockstep.server.execute.Script;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.execute.StepResult;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.execute.ValueLimit;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.sql.QueryRoom;
import dev.lockstep.sql.RowLock;
import dev.lockstep.sql.StatementCost.Loops;
import dev.lockstep.sql.rows.Footprint;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * A transaction before its commit. Its steps run on the writer, on top of those that are proposed,
 * in a SQLite transaction that is rolled back whenever something else must be applied, and
 * re-created by running the script again. Reads that take long run on a state of their own. {@link
 * #cancel}, {@link #rollback} and {@link #committed} may be called by any thread; the other methods
 * by one thread at a time.
 */
public final class ProvisionalTransaction {
  /** Where a transaction stands; moved by the registry and its turns. */
  enum State {
    /** Has had no turn. */
    NEW,
    /** A request waits for the turn. */
    WAITING,
    /** Has the turn, or needs none. */
    ACTIVE,
    /** Has had the turn, and others may have it now. */
    LENT,
    /** Is given to the log. */
    COMMITTING,
    ENDED
  }

  /**
   * What a step is answered where open transactions keep too much in memory together. It was not
   * run, and may be tried again.
   */
  public static final Failed NO_ROOM =
      new Failed(
          Cause.STATEMENT,
          "53200",
          "open transactions keep too many large statements in memory at the moment");

  /** Different texts that a transaction is compared by; hashes, because texts may be long. */
  private static final int TEXTS_MAX = 256;

  /**
   * With more steps, or more of SQLite's operations, running them again for others costs too much.
   */
  private static final int SHORT_STEPS_MAX = 128;

  private static final int SHORT_OPERATIONS_MAX = 50_000;

  private final TransactionRegistry registry;
  private final long number;
  private final TransactionStart start;
  private final TransactionLimits limits;
  private final WriterRun writer;
  private final TakenSteps steps;
  private final StepTrail trail;
  private final CertifiedReads reads;
  private final DrawnNumbers numbers;

  // Guarded by the registry.
  final Claims claims = new Claims();
  State state = State.NEW;
  TransactionLostException lost;
  TransactionRegistry.TurnCompletion onTurn;
  ProposedTransaction proposal;
  boolean hadTurn;
  boolean requesting;
  long beganNanos;
  long waitsNanos;
  long turnNanos;
  int turnRequests;
  long activeNanos;
  long heldBytes;
  private final Set<Integer> textHashes = new HashSet<>();

  private volatile boolean cancelled;
  private volatile boolean confinedToSnapshot;

  /** Whether it may ask again for a row that another one has; of the thread that works. */
  private boolean waitsForRow;

  /** Operations of SQLite that its steps have taken on the writer; of the thread that works. */
  private long operations;

  /** The most dangerous loops of its steps, and the limit of the next; of the thread that works. */
  private Loops loops = Loops.NONE;

  private ValueLimit valueLimit = ValueLimit.NONE;
  private boolean limitedValues;

  /** For the rows of the next step; null if it has no results of any size. */
  private Supplier<RowSink> sinks;

  /** For its reads, until it has written; of the thread that works. */
  private QueryRoom room = QueryRoom.UNCOUNTED;

  /** Work for a request that can be cancelled, and is begun again when others come between. */
  private final WriterRun.Wish again = wish(() -> cancelled, true);

  /** The same, but it is not begun again on the writer. */
  private final WriterRun.Wish once = wish(() -> cancelled, false);

  /** Work that is always done. */
  private final WriterRun.Wish always = wish(() -> false, true);

  ProvisionalTransaction(
      TransactionRegistry registry, long number, TransactionStart start, TransactionLimits limits) {
    this.number = number;
    this.registry = registry;
    this.start = start;
    this.limits = limits;
    this.trail = new StepTrail(start);
    this.writer = new WriterRun(registry, this, trail);
    this.steps = new TakenSteps(limits, bytes -> registry.takeRoom(this, bytes));
    start.script().forEach(step -> steps.add(step, TakenSteps.bytesOf(step)));
    this.reads = new CertifiedReads(registry, this, steps);
    this.numbers = new DrawnNumbers(this, writer);
  }

  TransactionStart start() {
    return start;
  }

  /** Counts the transactions of this node. */
  long number() {
    return number;
  }

  /** What it has touched so far. For the thread that works on it. */
  Footprint footprint() {
    return start.mode() == TransactionMode.QUEUED ? claims.held : Footprint.everything();
  }

  /** Whether it runs alone from now on, whatever its rows are. Between two of its requests. */
  public boolean isLong() {
    return !isShort() || !start.foreignKeys() || footprint().isEverything();
  }

  /** Whether its steps can be run again at little cost. Between two of its requests. */
  public boolean isShort() {
    return steps.count() < SHORT_STEPS_MAX && operations <= SHORT_OPERATIONS_MAX && !hasLog();
  }

  public DrawnNumbers numbers() {
    return numbers;
  }

  /** Whether a step has tried to change something. From then on, all are added on the writer. */
  boolean hasChanged() {
    return steps.wrote();
  }

  /**
   * Whether its only step is a query. Until its next request, another one may read the row that
   * this will ask for and then ask for the first: a deadlock in which one is lost. So that time
   * should be short. For any thread.
   */
  public boolean hasReadOnce() {
    return steps.count() == 1 && !steps.wrote();
  }

  boolean mayHaveInserted() {
    return steps.mayHaveInserted();
  }

  /** Whether its footprint has all that it has read; that of SKIP LOCKED has nothing. */
  boolean isKnownByRows() {
    return !footprint().isEverything() && !steps.hasUnclaimedRows();
  }

  /** Whether a step of it that locks rows runs on top of the other. Guarded by the registry. */
  boolean seesCommitOf(ProvisionalTransaction other) {
    return other.state == State.COMMITTING && other.start.foreignKeys() && start.foreignKeys();
  }

  long operations() {
    return operations;
  }

  TransactionLimits limits() {
    return limits;
  }

  List<Step> steps() {
    return steps.list();
  }

  StepTrail trail() {
    return trail;
  }

  /** Whether what others write is kept back for it. */
  boolean hasLog() {
    return writer.hasLog();
  }

  /** Whether other transactions wait for its turn. */
  boolean isWaitedFor() {
    return registry.isWaitedFor(this);
  }

  /** It is over, and nobody works on it: its connection may know it for a long time yet. */
  void dropSteps() {
    steps.drop();
    trail.drop();
  }

  /** Whether one of its statements was DDL. */
  public boolean definesSchema() {
    return steps.definesSchema();
  }

  /** Bytes of the rows that a statement may return. */
  public int resultBytesMax() {
    return limits.resultBytesMax();
  }

  /**
   * Lets a step of one statement return more than fits an answer, unless a lower limit is set. Its
   * result then has the columns only. To be called before the first step.
   *
   * @param sinkOfStep where the rows go, by the number of the step; asked once in each such step.
   *     Where it gives null, the step fails as too large
   */
  public void allowAnySize(IntFunction<RowSink> sinkOfStep) {
    if (limits.resultBytesMax() == TransactionLimits.RESULT_BYTES_MAX) {
      sinks = () -> sinkOfStep.apply(steps.count());
    }
  }

  /** What its reads may take from now on, as long as it has only read. */
  public void setRoom(QueryRoom newRoom) {
    room = newRoom;
  }

  public QueryRoom room() {
    return room;
  }

  /** The client reads on in a result, so the transaction is not idle. Never blocks. */
  public void used() {
    synchronized (registry) {
      activeNanos = registry.nanoTime();
    }
  }

  /** How many other transactions are at work, and will probably commit soon. */
  public int siblings() {
    return registry.siblingsOf(this);
  }

  int stepCount() {
    return steps.count();
  }

  /**
   * A request of the client begins. To be called before each one that works on the transaction,
   * {@link #rollback} excepted; never blocks. A later call takes the place of one whose turn has
   * not come.
   *
   * @param onTurn called once, by this thread or the one that ends another's turn, when the request
   *     may be worked on, or the transaction is lost; must not block
   */
  public void whenTurn(TransactionRegistry.TurnCompletion onTurn) {
    whenTurn(Intent.unknown(null), onTurn);
  }

  /**
   * The same for a request that tells what it touches, and waits only for who has that. {@link
   * #lookUpKeys} follows.
   */
  public void whenTurn(Intent intent, TransactionRegistry.TurnCompletion onTurn) {
    registry.requestTurn(this, intent, onTurn);
  }

  /**
   * Completes the claims of a request whose turn has come, with the keys that its rows have at
   * present. To be called before its step; blocks like that.
   *
   * @return null if it has all its rows; else this request is over, and the next one waits for them
   *     with this intent
   */
  public Intent lookUpKeys(Intent intent) throws TransactionLostException {
    if (claims.lookup == null) {
      return null;
    }
    KeySearch search = new KeySearch(registry, this, intent);
    Footprint found = reads.areOnSnapshot() ? search.skip() : search.run();
    if (found == null) {
      return null;
    }
    requestEnded();
    return intent.with(found);
  }

  /** Guarded by the registry. */
  void noteText(String text) {
    if (text != null && textHashes.size() < TEXTS_MAX) {
      textHashes.add(text.hashCode());
    }
  }

  /** Whether both have run the same SQL, and so use the same tables. Guarded by the registry. */
  boolean resembles(ProvisionalTransaction other) {
    return !Collections.disjoint(textHashes, other.textHashes);
  }

  /**
   * The request that began with {@link #whenTurn} is over, also if its turn did not come.
   * Idempotent; never blocks.
   */
  public void requestEnded() {
    registry.endRequest(this);
  }

  /**
   * Runs the script that the transaction was begun with. Blocks like {@link #step}.
   *
   * @throws TransactionLostException if the client would see something else than before
   */
  public void replay() throws TransactionLostException {
    registry.checkActive(this);
    onWriter(
        (runner, script) -> {
          reads.ranOnWriter(writer.isPartial());
          return true;
        });
  }

  /**
   * Runs the statements of a step, at most one in a request: all take effect, or none and the
   * result says why; then the transaction goes on without them. Blocks on the writer's lock and on
   * SQLite.
   *
   * @throws TransactionLostException if what the transaction has read has changed, its time is
   *     over, or this node does not lead any more
   */
  public StepResult step(List<StatementCommand> statements) throws TransactionLostException {
    return step(statements, false, null);
  }

  /** As {@link #step}, of an INSERT whose keys the leader draws. */
  public StepResult step(KeyedStep insert) throws TransactionLostException {
    return step(insert.atItsLargest(), false, insert);
  }

  /**
   * As {@link #step}, of a query that takes its rows: no other transaction gets them in this way
   * until this one is over.
   *
   * @param late what it claims once it has them, without having waited for it
   * @throws RowTakenException if another one has a row; then this is no step
   */
  public StepResult stepLocking(StatementCommand query, RowLock lock, Footprint late)
      throws TransactionLostException, RowTakenException {
    registry.checkActive(this);
    cancelled = false;
    writer.expect(List.of(query));
    leaveSnapshot();
    steps.noteLocking(lock);
    // Locks name rows by their rowids, which are the log's only on top of all that is proposed.
    claims.besideOthers &= !registry.locking().hasChangers(this);
    LockingStep locking = new LockingStep(registry, this, query, lock, late);
    try {
      return locking.run(writer, again, this::runLocked);
    } catch (WriterRun.GivenUp e) {
      return new StepResult(cancelledStatement(), null);
    } catch (RowTakenException e) {
      waitsForRow = e.waits();
      if (waitsForRow) {
        registry.passTurn(this);
      }
      throw e;
    }
  }

  private StepResult runLocked(ScriptRunner runner, Script script, List<StatementCommand> query)
      throws Dissolved, Interrupted {
    waitsForRow = false;
    int bytes = TakenSteps.bytesOf(new Step(query, Digest.ZERO));
    Failed refusal = steps.admit(bytes);
    return refusal != null
        ? new StepResult(refusal, null)
        : runStep(runner, script, query, bytes, false, new LargeResult(null));
  }

  /** The client allows so much time for a request: so long others may have to wait for it. */
  public void allow(int millis) {
    writer.allow(millis);
  }

  /** Says what the statements of the next step may take. */
  public void expect(Loops stepLoops, ValueLimit stepLimit) {
    loops = stepLoops.compareTo(loops) > 0 ? stepLoops : loops;
    valueLimit = stepLimit;
    limitedValues |= stepLimit.isLower();
  }

  /** Whether a step has run under a {@link ValueLimit}. */
  boolean hasLimitedValues() {
    return limitedValues;
  }

  /**
   * SQLite may compute for hours on the statements that follow before it looks whether they are to
   * end. If that happens this node gives up: see {@link TransactionRegistry#expire}.
   */
  public void noteMayHang() {
    writer.noteMayHang();
  }

  /**
   * As {@link #step}, of a query that is a part of the script only if it fails: what it shows
   * otherwise may differ from node to node.
   */
  public StepResult stepIfFailing(List<StatementCommand> query) throws TransactionLostException {
    return step(query, true, null);
  }

  private StepResult step(List<StatementCommand> statements, boolean ifFailing, KeyedStep keyed)
      throws TransactionLostException {
    registry.checkActive(this);
    if (waitsForRow) {
      waitsForRow = false;
      registry.locking().stopWaiting(this);
    }
    cancelled = false;
    int bytes;
    Failed refusal;
    try {
      bytes = TakenSteps.bytesOf(new Step(statements, Digest.ZERO));
      refusal = steps.admit(bytes);
    } catch (ProtocolException e) {
      bytes = 0;
      refusal = TakenSteps.tooLarge("the request is too large: " + e.getMessage());
    }
    if (refusal != null) {
      return new StepResult(refusal, null);
    }
    writer.expect(statements);
    int size = bytes;
    boolean onlyReads = mayGoToSnapshot(statements);
    if (!onlyReads) {
      leaveSnapshot();
    }
    if (onlyReads && steps.count() == 0) {
      reads.begin();
    }
    LargeResult large = new LargeResult(sinks);
    if (!reads.areOnSnapshot() && !confinedToSnapshot) {
      try {
        return writer.run(
            (runner, script) ->
                runStep(
                    runner,
                    script,
                    keyed == null ? statements : keyed.draw(registry, this, !writer.isPartial()),
                    size,
                    ifFailing,
                    large),
            onlyReads ? once : again);
      } catch (WriterRun.GivenUp e) {
        registry.counters().interrupted();
      }
    }
    if (!cancelled && onlyReads) {
      try {
        return reads.stepOnSnapshot(statements, bytes, large);
      } catch (Interrupted e) {
        registry.check(this);
      } catch (ReplicaFault e) {
        throw lose(TransactionLostException.of(e));
      }
    }
    return new StepResult(cancelledStatement(), null);
  }

  /**
   * Runs all further steps on a snapshot, so that the script never enters the log. The caller lets
   * only steps follow that {@link #mayGoToSnapshot}.
   */
  public void confineToSnapshot() {
    confinedToSnapshot = true;
  }

  public boolean isConfinedToSnapshot() {
    return confinedToSnapshot;
  }

  /** Whether these statements and all steps before them are plain queries. */
  public boolean mayGoToSnapshot(List<StatementCommand> statements) {
    return steps.onlyPlainReads() && PinnedSnapshot.canRun(statements);
  }

  private static WriterRun.Wish wish(BooleanSupplier cancelled, boolean again) {
    return new WriterRun.Wish() {
      @Override
      public boolean cancelled() {
        return cancelled.getAsBoolean();
      }

      @Override
      public boolean again() {
        return again;
      }
    };
  }

  private static Failed cancelledStatement() {
    return new Failed(Cause.STATEMENT, "57014", "the statement was cancelled");
  }

  /**
   * Runs a query whose answer may differ from node to node, such as page numbers, after the steps
   * so far. It is not part of the script: the commit does not depend on it. Blocks like {@link
   * #step}.
   */
  public CommandResult ask(List<StatementCommand> query) throws TransactionLostException {
    registry.checkActive(this);
    cancelled = false;
    leaveSnapshot();
    try {
      return writer.run((runner, script) -> runner.runStep(query, script.aside()), again);
    } catch (WriterRun.GivenUp e) {
      return cancelledStatement();
    }
  }

  private StepResult runStep(
      ScriptRunner runner,
      Script script,
      List<StatementCommand> wanted,
      int bytes,
      boolean ifFailing,
      LargeResult large)
      throws Dissolved, Interrupted {
    List<StatementCommand> statements = large.form(wanted);
    int before = script.statementsRun();
    numbers.beforeStep(runner, statements);
    CommandResult result;
    runner.sendRowsTo(large.sink());
    try {
      result =
          room != QueryRoom.UNCOUNTED && statements.size() == 1 && mayGoToSnapshot(statements)
              ? new SmallRead(registry.access().connection().writer(), runner, statements, script)
                  .run(limits.resultBytesMax())
              : valueLimit.run(
                  registry.access().connection().writer(),
                  statements,
                  () -> runner.runStep(statements, script, limits.resultBytesMax()));
    } catch (SQLException e) {
      throw ReplicaFault.of(e);
    } finally {
      runner.sendRowsTo(RowSink.NOWHERE);
      operations += runner.stepOperations();
    }
    boolean lacked = numbers.lacked(runner);
    if (!lacked && large.turnsOutLarge(statements, result)) {
      if (mayGoToSnapshot(statements)) {
        // It goes to a snapshot like any long read, where what others write does it no harm.
        throw new Interrupted();
      }
      script.setStatementsRun(before);
      return runStep(runner, script, wanted, bytes, ifFailing, large);
    }
    if (lacked
        || result == ValueLimit.EXCEEDED
        || limits.refuse(result)
        || large.sink().hasRefused()
        || ifFailing && result instanceof CommandResult.Executed) {
      script.setStatementsRun(before);
      return new StepResult(result, null);
    }
    Step step = new Step(statements, runner.digestOf(result));
    claims.changed.took(steps().size(), result);
    steps.add(step, bytes);
    writer.stepTook(step, runner.stepOperations());
    reads.ranOnWriter(writer.isPartial());
    return new StepResult(result, step.seen());
  }

  /** For any thread. */
  void leaveSnapshot() {
    reads.leaveSnapshot();
  }

  <T> T onWriter(WriterRun.Work<T> work) throws TransactionLostException {
    try {
      return writer.run(work, always);
    } catch (WriterRun.GivenUp e) {
      throw new IllegalStateException("work was given up that nobody may give up", e);
    }
  }

  public OwnSchema schema() {
    return new OwnSchema(registry, this);
  }

  /** Interrupts a running step, which then fails with SQLSTATE 57014; else does nothing. */
  public void cancel() {
    cancelled = true;
    interrupt();
  }

  void interrupt() {
    writer.letGo();
    registry.access().lock().interrupt(writer);
    reads.interrupt();
  }

  /**
   * Whether the commit needs an entry of the log, and so a session: because a step has tried to
   * change something, or the reads have shown what is not committed yet.
   */
  public boolean hasWritten() {
    return steps.wrote() || !reads.areCommitted();
  }

  /**
   * Whether the commit is certain: all that was read is of one committed state, which was the
   * newest since the transaction began. If not, and it has not {@link #hasWritten}, the caller of
   * {@link #commit} first waits until a read index, asked for after the client's request came, is
   * applied: the reads are certified on a state that is as fresh as that.
   */
  public boolean hasReadOneState() {
    return !hasWritten() && reads.areOfOneState();
  }

  /** Hands the entry of a commit to the log. */
  public interface Proposer {
    /**
     * Called at most once, by the thread that commits, while no other transaction can commit; must
     * not block.
     *
     * @param entry the encoded {@link TransactionCommand}
     * @return false if the log has not taken it over; then the transaction is over
     */
    boolean propose(byte[] entry);
  }

  /**
   * Commits. A transaction that has not {@link #hasWritten} is over by this call. For another one
   * its command is proposed; the caller calls {@link #committed} when the proposal has ended,
   * whatever came of it. May block like {@link #step}.
   *
   * @param committing the session that commits; the one the transaction began with, unless that was
   *     {@link SessionId#NONE}
   * @return whether a command was made and given to the proposer
   */
  public boolean commit(SessionId committing, long sequence, Proposer proposer)
      throws TransactionLostException {
    registry.checkActive(this);
    registry.learnFrom(this);
    if (!hasWritten()) {
      reads.certify();
      registry.end(this, null);
      return false;
    }
    if (!start.session().isNone() && !committing.equals(start.session())) {
      throw lose(
          new TransactionLostException(
              "25000", "the transaction began with another session than it is committed with"));
    }
    runAgainBeforeCommit();
    new Proposing(registry, this, writer, proposer).commit(committing, sequence, steps);
    return true;
  }

  /**
   * Nobody can end a commit once the log has it. So steps whose time depends on the data first run
   * on the latest state, and recursive ones on exactly the state that the log will give them.
   */
  private void runAgainBeforeCommit() throws TransactionLostException {
    if (loops == Loops.RECURSIVE) {
      writer.holdLog();
    }
    if (loops != Loops.NONE
        || writer.triggerDigest() != registry.access().schema().triggerDigest()) {
      claims.besideOthers = false;
      onWriter((runner, script) -> true);
    }
  }

  /**
   * Gives an autocommit write to the log that has run here as the only step, and leaves it in
   * place. Otherwise like {@link #commit}.
   *
   * @param write as it is to be in the log
   * @param result what the step has come to
   */
  void propose(ExecuteCommand write, CommandResult result, Proposer proposer)
      throws TransactionLostException {
    registry.checkActive(this);
    new Proposing(registry, this, writer, proposer)
        .propose(new ProposedTransaction(write, result, write.encode()));
  }

  /** The command for the commit was applied, or failed: the transaction is over. Idempotent. */
  public void committed() {
    registry.end(this, null);
  }

  /** Gives the transaction up, whatever its state. Idempotent; never blocks. */
  public void rollback() {
    registry.end(this, null);
  }

  TransactionLostException conflict() {
    registry.counters().conflict();
    return lose(
        new TransactionLostException(
            "40001", "could not serialize access: what the transaction read has changed"));
  }

  TransactionLostException lose(TransactionLostException reason) {
    registry.end(this, reason);
    return new TransactionLostException(reason.sqlState(), reason.getMessage());
  }
}
