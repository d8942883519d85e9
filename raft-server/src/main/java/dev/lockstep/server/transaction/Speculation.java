package dev.lockstep.server.transaction;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.execute.Dissolved;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.OperationBudget;
import dev.lockstep.server.execute.Script;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.sql.SqliteWriter;
import dev.lockstep.sql.rows.Footprint;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;

/**
 * The open SQLite transaction of a leader: the committed state, on it the transactions that are
 * proposed and not applied, in the order of their proposal, and on these the steps of one that goes
 * on, or an {@link Overlay}. Each has a savepoint of its own, so that any number of them can be
 * kept. Nothing of it counts before the log says the same.
 *
 * <p>It is used and changed only with the writer's lock held. What other threads know, that a
 * proposal has ended, they only record; {@link #takeEnded} takes it over, once at the beginning of
 * each call.
 */
public final class Speculation {
  private final StateConnection connection;
  private final ScriptRunner runner;
  private final Function<SessionId, SessionValues> sessions;
  private final TransactionCounters counters;
  private final WriterLock lock;

  /** Ends that are recorded and not taken over; any thread adds to it. */
  private final Queue<ProposedTransaction> ended;

  private final List<ProposedTransaction> proposed = new ArrayList<>();

  /** Whether the SQLite transaction is open. */
  private boolean open;

  /** As many of the proposed ones, from the first, are in it. */
  private int built;

  /**
   * Savepoints that are open: one before each proposed one that is in the transaction, and one
   * behind them if somebody's steps are or were there.
   */
  private int savepoints;

  /** Whose steps are on top of all proposed ones; null if nobody's. */
  private ProvisionalTransaction top;

  /** Stands on those that are built, in place of a transaction on top. */
  private final Overlay overlay = new Overlay();

  /** Replaced whenever rows may have changed that an open transaction has. */
  private Object era = new Object();

  /** Whether the SQLite transaction is open without foreign keys. */
  private boolean withoutForeignKeys;

  Speculation(
      StateConnection connection,
      ScriptRunner runner,
      Function<SessionId, SessionValues> sessions,
      TransactionCounters counters,
      WriterLock lock,
      Queue<ProposedTransaction> ended) {
    this.connection = connection;
    this.runner = runner;
    this.sessions = sessions;
    this.counters = counters;
    this.lock = lock;
    this.ended = ended;
  }

  /**
   * Whether the transaction is on top of everything that is proposed at present. Its steps are in
   * place only if the writer has also run all of them, which {@link WriterRun} knows.
   */
  boolean isOn(ProvisionalTransaction transaction) throws SQLException {
    takeEnded();
    return open && top == transaction && built == proposed.size();
  }

  /** Whether nothing but the committed state is under the transaction on top. */
  boolean isOnCommittedState() {
    return open && proposed.isEmpty();
  }

  /**
   * Makes room on top of all proposed ones for a transaction's steps.
   *
   * @return the surroundings of its script
   * @throws Interrupted if somebody needs the connection; {@link #rollback} must follow
   */
  Script enter(ProvisionalTransaction transaction, TransactionStart start)
      throws SQLException, Interrupted {
    if (start.foreignKeys()) {
      build();
    } else {
      beginWithoutForeignKeys();
    }
    savepoint(built);
    connection.savepoint();
    top = transaction;
    check();
    return scriptOf(start);
  }

  /**
   * Makes room on the overlay for work of a transaction, and puts there the steps of the proposed
   * ones that it needs. To be called after {@link #isOn}.
   *
   * @param rows what the work touches
   * @param withOwn whether it needs such steps of its own transaction too
   * @param reads whether it shows rows, and so must not see what others have not proposed
   * @return false if one of its own steps has shown something else than before
   */
  boolean enterBeside(StepTrail trail, Footprint rows, boolean withOwn, boolean reads)
      throws SQLException, Interrupted {
    if (!overlay.isUsed() || overlay.isFull() || (reads && overlay.hasChanges())) {
      beginOverlay(trail, reads);
    }
    Overlay.Needs needs = needsOf(withOwn ? trail : null, rows);
    if (needs != null && needs.areBlocked(trail)) {
      beginOverlay(trail, reads);
      needs = needsOf(withOwn ? trail : null, rows);
    }
    if (needs != null) {
      if (run(trail, needs)) {
        return true;
      }
      rollback();
    }
    build();
    beginOverlay(trail, reads);
    return run(trail, needsOf(withOwn ? trail : null, rows));
  }

  private boolean run(StepTrail trail, Overlay.Needs needs) throws Interrupted {
    if (!needs.areMet()) {
      counters.replayed();
    }
    return overlay.run(trail, needs, runner);
  }

  /**
   * Undoes what stands on the proposed ones. A savepoint makes that cheap for the next query, and
   * every change dearer: SQLite keeps a journal for it, and soon writes that to a file.
   */
  private void beginOverlay(StepTrail first, boolean reads) throws SQLException {
    if (cannotGoBack() || (built == 0 && savepoints > 0 && !reads)) {
      rollback();
    }
    if (!open) {
      begin(true);
    }
    if (built > 0 || reads) {
      savepoint(built);
    }
    overlay.enter(first);
    check();
  }

  /** Whether only a rollback makes room for other steps. */
  private boolean cannotGoBack() {
    return withoutForeignKeys || (overlay.isUsed() && savepoints == 0);
  }

  /** Null if a proposed one is among them that can only run as a whole, within its budget. */
  private Overlay.Needs needsOf(StepTrail own, Footprint rows) {
    Overlay.Needs needs = overlay.needsOf(rows);
    if (own != null) {
      needs.addFrom(own);
    }
    for (int i = proposed.size() - 1; i >= built; i--) {
      ProposedTransaction each = proposed.get(i);
      if (needs.touch(each.footprint())) {
        if (each.trail() == null || !each.trail().isOf(era) || each.footprint().isWide()) {
          return null;
        }
        needs.addFrom(each.trail());
      }
    }
    return needs;
  }

  Overlay overlay() {
    return overlay;
  }

  /** Whether one of the proposed ones touches these rows. */
  boolean touches(Footprint rows) {
    return proposed.stream().anyMatch(each -> each.footprint().conflicts(rows));
  }

  /** Whether no proposed one is under the transaction on top, although there may be some. */
  boolean isNothingBuilt() {
    return built == 0;
  }

  /** The same object as long as only transactions have written that waited for their rows. */
  Object era() {
    return era;
  }

  private void beginEra() {
    era = new Object();
  }

  /** The surroundings in which a transaction begins on those that are built. */
  Script scriptOf(TransactionStart start) {
    return new Script(start.clockMillis(), start.seed(), valuesOf(start.session(), built));
  }

  /**
   * SQLite switches foreign keys between transactions only, and what is proposed runs with them. So
   * the steps stand on the committed state, and the log is the judge if something comes between.
   */
  private void beginWithoutForeignKeys() throws SQLException {
    takeEnded();
    rollback();
    begin(false);
    withoutForeignKeys = true;
  }

  /** Undoes everything, and begins on the committed state. {@link #rollback} must follow. */
  void beginAlone(boolean foreignKeys) throws SQLException {
    takeEnded();
    rollback();
    begin(foreignKeys);
  }

  /**
   * From before it begins it counts as open, and is rolled back whatever happens: SQLite may say
   * that a BEGIN was interrupted, and have carried it out.
   */
  private void begin(boolean foreignKeys) throws SQLException {
    open = true;
    connection.begin(foreignKeys);
  }

  private void build() throws SQLException, Interrupted {
    takeEnded();
    if (cannotGoBack()) {
      rollback();
    }
    boolean whole = false;
    while (!whole) {
      if (!open) {
        begin(true);
      }
      top = null;
      whole = true;
      while (whole && built < proposed.size()) {
        savepoint(built);
        whole = run(proposed.get(built));
        built++;
      }
      if (!whole) {
        rollback();
      }
    }
  }

  /**
   * @return false if the SQLite transaction is gone with it
   */
  private boolean run(ProposedTransaction transaction) throws SQLException, Interrupted {
    TransactionCommand command = transaction.command();
    if (command == null) {
      transaction.leaveOut();
      return true;
    }
    if (transaction.isDissolving()) {
      return true;
    }
    if (!command.foreignKeys()) {
      transaction.leaveOut();
      return true;
    }
    connection.savepoint();
    Script script =
        new Script(command.clockMillis(), command.seed(), valuesOf(command.session(), built));
    counters.replayed();
    SqliteWriter writer = connection.writer();
    if (connection.hasAgreedOn(OperationBudget.FORMAT)) {
      // Nobody else would end it here, and only what is in place by far within its budget is so on
      // all replicas.
      writer.limitOperations(OperationBudget.unchecked(command));
    }
    try {
      if (runner.firstDifference(command.steps(), script) < 0) {
        connection.releaseSavepoint();
        transaction.ran(script);
        return true;
      }
    } catch (Dissolved e) {
      transaction.dissolves();
      return false;
    } catch (Interrupted e) {
      if (!writer.isOverLimit()) {
        throw e;
      }
      transaction.dissolves();
      return false;
    } finally {
      writer.limitOperations(Long.MAX_VALUE);
    }
    transaction.leaveOut();
    if (!connection.rollbackToSavepoint()) {
      transaction.dissolves();
      return false;
    }
    return true;
  }

  /** What the functions of the session answer after the first so many proposed transactions. */
  private SessionValues valuesOf(SessionId session, int count) {
    for (int i = count - 1; i >= 0; i--) {
      ProposedTransaction transaction = proposed.get(i);
      if (!transaction.isLeftOut() && transaction.session().equals(session)) {
        return transaction.after();
      }
    }
    return sessions.apply(session);
  }

  /** Goes to where the first so many are in place and nothing else is, with a savepoint there. */
  private void savepoint(int position) throws SQLException {
    if (savepoints > position) {
      keep(position);
    } else {
      connection.savepoint(position);
      savepoints = position + 1;
    }
  }

  private void keep(int position) throws SQLException {
    if (connection.isBeingDefined()) {
      runner.schemaMayHaveChanged();
    }
    connection.rollbackToSavepoint(position);
    savepoints = position + 1;
    built = Math.min(built, position);
    top = null;
    overlay.clear();
  }

  /**
   * A transaction is about to be given to the log. If its steps are in place they stay, and the
   * next one's come on top of them.
   *
   * @param script as the steps have left it; null unless the writer has run all of them
   * @param trail null unless its steps may run again one by one
   */
  void propose(
      ProvisionalTransaction transaction,
      ProposedTransaction proposal,
      Script script,
      StepTrail trail)
      throws SQLException {
    boolean onTop = isOn(transaction);
    if (proposal.isEnded()) {
      // Ended before it was given away. Whoever uses the writer next undoes its steps.
      return;
    }
    if (withoutForeignKeys) {
      // It is applied as on any replica: others cannot stand on it.
      rollback();
    } else if (onTop && script == null) {
      undoTop();
    } else if (onTop) {
      // The application's own savepoints end here.
      connection.releaseSavepoint();
      proposal.ran(script);
      built++;
      top = null;
    }
    proposal.setSteps(transaction.footprint(), trail);
    if (proposal.footprint().isEverything()) {
      beginEra();
    }
    proposed.add(proposal);
    check();
  }

  /** Forgets those whose proposals have ended, and undoes them if they are in place. */
  private void takeEnded() throws SQLException {
    check();
    for (ProposedTransaction next = ended.poll(); next != null; next = ended.poll()) {
      next.end();
    }
    int first = 0;
    while (first < proposed.size() && !proposed.get(first).isEnded()) {
      first++;
    }
    if (first == proposed.size()) {
      return;
    }
    if (built > first) {
      keep(first);
    } else if (overlay.isUsed()) {
      undoTop();
    }
    proposed.removeIf(ProposedTransaction::isEnded);
    beginEra();
    check();
  }

  /** What must hold whenever somebody begins or ends to use this. */
  private void check() {
    boolean right =
        open
            ? built <= proposed.size()
                && built <= savepoints
                && savepoints <= built + 1
                && (top == null || (savepoints == built + 1 && !overlay.isUsed()))
                && (!overlay.isUsed() || built == 0 || savepoints == built + 1)
            : built == 0 && savepoints == 0 && top == null && !overlay.isUsed();
    if (!right || !lock.isHeldByCurrentThread()) {
      throw new IllegalStateException(
          "the writer's transaction is not as it should be: open "
              + open
              + ", "
              + proposed.size()
              + " transactions proposed, "
              + built
              + " of them in place, "
              + savepoints
              + " savepoints, another one on top "
              + (top != null)
              + ", the lock is held "
              + lock.isHeldByCurrentThread());
    }
  }

  /**
   * Undoes what does not stand at the same place in the log as here.
   *
   * @param entries the next entries of the log
   * @return those of them, from the first, that are in place now and need only be recorded; then
   *     the SQLite transaction is open
   */
  public List<ProposedTransaction> keepCommon(List<CommittedEntry> entries) throws SQLException {
    takeEnded();
    int common = built > 0 && isWriteInPlace(proposed.get(0), entries.get(0)) ? 1 : 0;
    // What definitions leave loaded when they are undone is not what other nodes have loaded.
    while (open
        && !connection.isBeingDefined()
        && common < Math.min(built, entries.size())
        && canStay(proposed.get(common), entries.get(common))) {
      common++;
    }
    if (common == 0) {
      rollback();
      return List.of();
    }
    List<ProposedTransaction> kept = List.copyOf(proposed.subList(0, common));
    if (savepoints > common) {
      keep(common);
    }
    return kept;
  }

  /**
   * An autocommit write stands alone on the committed state, and is alone in its commit, after
   * which everything is loaded anew: so it may be a definition.
   */
  private static boolean isWriteInPlace(ProposedTransaction transaction, CommittedEntry entry) {
    return transaction.command() == null
        && !transaction.isLeftOut()
        && transaction.isEntry(entry.command());
  }

  private static boolean canStay(ProposedTransaction transaction, CommittedEntry entry) {
    return transaction.command() != null
        && !transaction.isLeftOut()
        && transaction.isEntry(entry.command())
        && !Script.containsDefinition(transaction.command());
  }

  /** The entries are stored: the SQLite transaction is over, and so are those among them. */
  public void applied(List<CommittedEntry> entries) throws SQLException {
    closed();
    takeEnded();
    for (CommittedEntry entry : entries) {
      if (!proposed.removeIf(transaction -> transaction.isEntry(entry.command()))) {
        beginEra();
      }
    }
  }

  /** The SQLite transaction was ended by somebody else. */
  public void closed() {
    open = false;
    built = 0;
    savepoints = 0;
    top = null;
    overlay.clear();
    withoutForeignKeys = false;
  }

  /** Undoes the steps of this transaction, if they are in place. */
  void abandon(ProvisionalTransaction transaction) throws SQLException {
    takeEnded();
    if (open && (top == transaction || overlay.isUsedBy(transaction.trail()))) {
      undoTop();
    }
  }

  private void undoTop() throws SQLException {
    if (built == 0) {
      rollback();
    } else {
      keep(built);
    }
  }

  /** Undoes everything. */
  void rollback() throws SQLException {
    if (open) {
      if (connection.isBeingDefined()) {
        runner.schemaMayHaveChanged();
      }
      connection.rollback();
      closed();
    }
  }
}
