package dev.lockstep.server.transaction.workspace;

import dev.lockstep.protocol.NumberRange;
import dev.lockstep.server.execute.CurrentValues;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.policy.TransactionPolicy;
import dev.lockstep.server.transaction.script.ExecutedSteps;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Keeps a transaction's steps to the numbers that separate log entries have reserved for them, and
 * lets those entries into the log. Confined to the thread that runs the transaction, except for
 * {@link #end}.
 */
public final class SequenceReservations {
  /** The fewest spare numbers that a costly migration reserves. It returns the unused ones. */
  private static final long MIGRATION_SPARE_MIN = 1_000;

  private static final long MIGRATION_GROWTH = 10;

  /** Up to so many numbers of a sequence, a cheap migration reserves no spare ones. */
  private static final long MIGRATION_FEW = 8;

  /** A wait for a log entry of the transaction's own. */
  public interface Pause extends AutoCloseable {
    @Override
    void close();
  }

  private final ExecutedSteps steps;
  private final WriterSession session;
  private final LongWork longWork;

  /** The sequences from whose rows the request in progress may take numbers. */
  private final Set<String> asRows = new HashSet<>(0);

  private boolean takesAnyAsRow;

  /**
   * Accepts the sequences that the transaction has created or restarted. Null while steps need no
   * reservations, as in a replay.
   */
  private Predicate<String> isOwn;

  private Map<String, Long> lacking = Map.of();

  /** See {@link ScriptRunner#greatestKeys}. */
  private Map<String, Long> greatestKeys = Map.of();

  /** The last number of each sequence that the transaction got outside its steps, oldest first. */
  private final Map<String, NumberRange> reminders = new LinkedHashMap<>(0);

  private boolean mayLackReminders;

  // Guarded by this.
  private Runnable atEnd;
  private boolean hasEnded;

  public SequenceReservations(ExecutedSteps steps, WriterSession session, LongWork longWork) {
    this.steps = steps;
    this.session = session;
    this.longWork = longWork;
  }

  /** Sets what to do when the transaction ends. It must not block. */
  public void onEnd(Runnable action) {
    synchronized (this) {
      if (!hasEnded) {
        atEnd = action;
        return;
      }
    }
    action.run();
  }

  /** Called once, by any thread. */
  public void end() {
    Runnable action;
    synchronized (this) {
      hasEnded = true;
      action = atEnd;
    }
    if (action != null) {
      action.run();
    }
  }

  /**
   * Makes the request's steps fail if they run out of reserved numbers. After each attempt, the
   * caller must check {@link #takeLacking}.
   *
   * @param own accepts the sequences that need no reservations
   */
  public void beginRequest(Predicate<String> own) {
    isOwn = own;
    asRows.clear();
  }

  /** Lets a step from another leader take the numbers that it lacks from the rows. */
  public void beginReplay() {
    isOwn = null;
  }

  /** Whether a step may have updated the row of a sequence, which its SQL does not show. */
  public boolean takesAnyAsRow() {
    return takesAnyAsRow;
  }

  /** Lets the request in progress take numbers from the row of this sequence. */
  public void takeAsRow(String sequence) {
    asRows.add(sequence);
    takesAnyAsRow = true;
  }

  /** Remembers for {@code currval()} a number that the transaction has got outside its steps. */
  public void noteAnswered(String sequence, long number) {
    reminders.remove(sequence);
    reminders.put(sequence, CurrentValues.reminder(sequence, number, steps.nextStatement()));
  }

  /**
   * Notes that steps which may have taken numbers were replayed, but not the answers between them.
   */
  public void noteReplayed() {
    mayLackReminders = true;
  }

  /** Whether {@code currval()} could give a number that is not the transaction's latest. */
  public boolean mayLackReminders() {
    return mayLackReminders;
  }

  public Collection<NumberRange> reminders() {
    return reminders.values();
  }

  /**
   * Returns how many numbers a reservation should add for later steps. Each reservation makes the
   * transaction replay its steps, so their sizes grow with the numbers that it has used.
   */
  public long extraNumbers(long used) {
    boolean isCheap = TransactionPolicy.isCheap(steps.cost());
    if (steps.definesSchema()) {
      return isCheap && used < MIGRATION_FEW
          ? 0
          : Math.max(MIGRATION_SPARE_MIN, MIGRATION_GROWTH * used);
    }
    return session.isCheap() ? 0 : used;
  }

  /** Like {@link #extraNumbers}, for serial keys. Their reservations outdate no short replay. */
  public long extraKeys(long used) {
    return session.isLong() ? extraNumbers(used) : 0;
  }

  /** Whether the transaction keeps the entries of others out of the log. */
  public boolean holdsLog() {
    return longWork.holdsLog();
  }

  /** Call before a wait for an entry that may stand behind those of others. */
  public void letOthersWrite() {
    longWork.release();
  }

  /** Frees the writer for an entry, but keeps the hold on the log until the pause is closed. */
  public Pause pause() {
    longWork.endLease();
    if (!longWork.holdsLog()) {
      return () -> {};
    }
    longWork.begin(List.of());
    return () -> longWork.end(session.progress.workNanos());
  }

  /** Runs a proposal, whose entries pass the transaction's hold on the log. */
  public void pass(Runnable proposal) {
    longWork.propose(() -> {
      proposal.run();
      return true;
    });
  }

  /**
   * Returns, for each sequence, how many more reserved values the last request needed, and clears
   * these counts. If the map is not empty, the request was rolled back and not recorded.
   */
  public Map<String, Long> takeLacking() {
    Map<String, Long> told = lacking;
    lacking = Map.of();
    return told;
  }

  /** Returns, for each table, the greatest serial key of the request that has last run. */
  Map<String, Long> greatestKeys() {
    return greatestKeys;
  }

  /** Tells the runner from which rows the next step may take numbers. */
  void beforeStep(ScriptRunner runner) {
    runner.limitNextStep(isOwn == null ? null : this::mayTakeFromRow);
  }

  /** Only a long transaction replays a step whose change of a row no key range shows. */
  private boolean mayTakeFromRow(String sequence) {
    return isOwn == null || asRows.contains(sequence) || (session.isLong() && isOwn.test(sequence));
  }

  /**
   * Whether the request that has just run failed because it ran out of reserved sequence values.
   */
  boolean lacked(ScriptRunner runner) {
    greatestKeys = runner.greatestKeys();
    if (runner.lackingNumbers().isEmpty()) {
      return false;
    }
    takesAnyAsRow |= isOwn == null;
    lacking = new HashMap<>(runner.lackingNumbers());
    lacking.keySet().removeIf(this::mayTakeFromRow);
    return !lacking.isEmpty();
  }
}
