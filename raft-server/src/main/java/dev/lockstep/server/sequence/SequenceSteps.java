package dev.lockstep.server.sequence;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.server.execute.StepNumbers;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.workspace.SequenceReservations;
import dev.lockstep.server.transaction.workspace.TransactionKeys;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * Reserves the numbers and serial keys of one request of a transaction, and answers {@code
 * nextval()} and {@code setval()}. Separate log entries do that work, so no rollback undoes it, and
 * transactions that share a sequence do not wait for each other. Confined to the request's thread.
 */
public final class SequenceSteps {
  /** The name of a sequence goes to the client with its numbers, and must fit in that message. */
  private static final int NAME_CHARACTERS_MAX = 1_000;

  private static final Pattern CURRENT_VALUE = Pattern.compile("(?i)currval|lastval");

  /** Stands among a call's numbers for a {@code setval()}, which a next leader must not repeat. */
  private static final NumberRange SET_VALUE = new NumberRange("\0set", 0, 0, 1);

  private final ServedDatabase database;
  private final SequenceAllocator draws;
  private final Request request;
  private final TransactionSequences sequences;
  private final ActiveTransaction active;
  private final SequenceReservations steps;
  private final TransactionKeys keys;
  private final RestartWaits waits;
  private final List<NumberRange> ranges = new ArrayList<>(0);

  /** The tables whose serial keys the request takes. */
  private Map<String, SerialInserts.Target> targets = Map.of();

  /** The release of a lock that the last attempt needs, or null. */
  private CompletableFuture<?> awaited;

  /** How often the request has run out of numbers. Each time, the next reservation doubles. */
  private int failures;

  public SequenceSteps(
      ServedDatabase database,
      SequenceAllocator draws,
      Request request,
      Execute execute,
      TransactionSequences sequences,
      ActiveTransaction active) {
    this.database = database;
    this.draws = draws;
    this.request = request;
    this.sequences = sequences;
    this.active = active;
    this.steps = active.numbers();
    this.keys = active.keys();
    this.waits = new RestartWaits(database, request, execute);
    sequences.origins.revert();
    steps.beginRequest(sequence -> sequences.origins.of(sequence) == null);
    if (!steps.reminders().isEmpty()
        && execute.calls().stream().anyMatch(call -> CURRENT_VALUE.matcher(call.sql()).find())) {
      ranges.addAll(steps.reminders());
    }
  }

  /** Adds numbers that an earlier leader has reserved for this statement. They are used first. */
  public void adopt(List<NumberRange> reserved) {
    if (!reserved.isEmpty() && sequences.resume(sequences.namesOf(reserved), List.of())) {
      ranges.addAll(reserved);
    }
  }

  /** Returns the numbers reserved for this request so far. */
  public List<NumberRange> ranges() {
    return List.copyOf(ranges);
  }

  /** Returns the {@link #ranges} without those of serial keys. */
  public List<NumberRange> rangesOfSequences() {
    return ranges.stream().filter(range -> StepNumbers.tableOf(range.sequence()) == null).toList();
  }

  private NumberRange firstRangeOf(String sequence) {
    return ranges.stream()
        .filter(range -> range.sequence().equals(sequence))
        .findFirst()
        .orElse(null);
  }

  // ---- locks

  /**
   * Takes the locks that a request is known to need. Does not block.
   *
   * @return false if the attempt must end, so that {@link #prepareRetry} waits
   */
  public boolean lock(SequencePlan plan) throws RefusedException {
    RestartLocks locks = draws.restartLocks();
    for (String sequence : plan.restarted()) {
      if (!isGranted(locks.takeAlone(sequences.owner, sequence))) {
        return false;
      }
    }
    for (SerialInserts.Target target : plan.inserts().targets().values()) {
      if (!isGranted(locks.share(sequences.owner, target.counter()))) {
        return false;
      }
    }
    String sequence =
        plan.nextValue() != null
            ? SequencePlan.nameOf(plan.nextValue())
            : plan.setValue() != null ? plan.setValue().sequence() : null;
    return sequence == null
        || isGranted(locks.share(sequences.owner, sequences.origins.of(sequence)));
  }

  private boolean isGranted(RestartLocks.Answer answer) throws RefusedException {
    switch (answer) {
      case RestartLocks.Answer.Granted _ -> awaited = null;
      case RestartLocks.Answer.Wait(CompletableFuture<?> event) -> awaited = event;
      case RestartLocks.Answer.Deadlock _ ->
          throw new RefusedException(
              Failures.statement(
                  SqlState.DEADLOCK_DETECTED,
                  "deadlock: two transactions restart a sequence that both have used"));
    }
    return awaited == null;
  }

  /** Waits between attempts, when others may revoke the locks that they need to go on. */
  private void await() throws RefusedException {
    active.releaseLog();
    waits.await(awaited);
    awaited = null;
  }

  /** Call at the end of the request. */
  public void end() {
    if (waits.haveBegun()) {
      draws.restartLocks().withdraw(sequences.owner);
    }
  }

  /** Call before a request reads the state of sequences. Blocks. */
  public void returnSpareNumbers() throws RefusedException {
    sequences.returnSpareNumbers(request);
  }

  // ---- requests that are no steps

  /**
   * Answers a query for the next number of a sequence that is no counter. Call between attempts.
   * Blocks.
   *
   * @return null if the query must run as a step, which takes its number from the row or fails
   */
  public ServerMessage answer(SequenceUpdate.Query query) throws RefusedException {
    if (firstRangeOf(query.sequence()) == null) {
      reserveNumbers(query.sequence(), 1);
    }
    return answerWith(query, firstRangeOf(query.sequence()));
  }

  /**
   * Answers a request that {@linkplain SequencePlan#runsOutside runs outside} the transaction.
   * Blocks.
   *
   * @return null if it must run as a step after all, to report an error
   */
  public ServerMessage answer(SequencePlan plan, List<StatementCommand> commands)
      throws RefusedException, SQLException, TransactionLostException, LockWaitException {
    SequenceUpdate.Query query = plan.nextValue();
    if (query == null) {
      return setValue(plan.setValue().sequence(), commands);
    } else if (query.counter() == null) {
      return answer(query);
    }
    String table = query.sequence();
    String name = StepNumbers.keysOf(table);
    if (firstRangeOf(name) == null) {
      String committed = sequences.committedTableOf(table);
      keys.completeFloor(table);
      add(
          name,
          sequences.takeKeys(request, sequences.origins.of(name), committed, 1, keys.floor(table)));
    }
    return answerWith(query, firstRangeOf(name));
  }

  private ServerMessage answerWith(SequenceUpdate.Query query, NumberRange number) {
    if (number == null) {
      return null;
    }
    steps.noteAnswered(query.sequence(), number.first());
    return draws.answer(query, number.first());
  }

  /** Tries the write on the transaction's state, and stores what it has made of the sequence. */
  private ServerMessage setValue(String sequence, List<StatementCommand> write)
      throws RefusedException, SQLException, TransactionLostException, LockWaitException {
    String table = StepNumbers.tableOf(sequence);
    String state = table == null ? SequenceUpdate.ofState(sequence) : CounterUpdate.ofState(table);
    List<StatementCommand> trial =
        new ArrayList<>(StatementCommand.withNumbers(write, rangesOfSequences()));
    trial.add(new StatementCommand(new StatementCall(state), Kind.QUERY, Rows.RESULT, 0));
    CommandResult result = active.statements().ask(trial);
    if (!(result instanceof CommandResult.Executed executed)) {
      return Failures.answer(active.seenIndex(), result);
    }
    StatementResult answer = executed.results().getFirst();
    if (firstValueOf(answer) instanceof Long number
        && firstValueOf(executed.results().getLast()) instanceof Long stored) {
      if (!ranges.contains(SET_VALUE)) {
        String committed = table == null ? null : sequences.committedTableOf(table);
        sequences.set(request, sequences.origins.of(sequence), committed, stored);
        ranges.add(SET_VALUE);
      }
      if (table != null) {
        keys.forgetFloor(table);
      }
      boolean isCalled = stored.equals(number) == (table != null);
      if (isCalled) {
        steps.noteAnswered(table == null ? sequence : table, number);
      }
    }
    return new ServerMessage.Executed(database.replica().appliedIndex(), false, List.of(answer));
  }

  private static Object firstValueOf(StatementResult result) {
    RowReader row = new RowReader(result.rows().batch(), 1);
    return row.next() ? row.value(0) : null;
  }

  // ---- reservations for a step

  /**
   * Reserves numbers of several sequences. Call between attempts. Blocks.
   *
   * @param counts how many numbers are needed, by the names of the sequences
   * @param times the factor by which each count is multiplied
   */
  public void reserve(Map<String, Long> counts, long times) throws RefusedException, SQLException {
    for (Map.Entry<String, Long> count : counts.entrySet()) {
      String table = StepNumbers.tableOf(count.getKey());
      if (table == null) {
        reserveNumbers(count.getKey(), count.getValue() * times);
      } else if (targets.get(table) instanceof SerialInserts.Target target) {
        reserveKeys(target, count.getValue() * times, keys.greatestOfLastRun(table));
      } else {
        // Only a client's own call of the function for keys comes here.
        steps.takeAsRow(count.getKey());
      }
    }
  }

  /** Blocks. An attempt may call this only if it has {@linkplain #lock locked} the sequence. */
  private void reserveNumbers(String sequence, long count) throws RefusedException {
    String origin = sequences.origins.of(sequence);
    if (origin == null) {
      steps.takeAsRow(sequence);
      return;
    }
    while (!isGranted(draws.restartLocks().share(sequences.owner, origin))) {
      await();
    }
    for (long missing = count; missing > 0; ) {
      NumberRange range =
          hasWholeCycleOf(sequence) ? null : sequences.takeNumbers(request, origin, missing);
      if (range == null) {
        // The row has no number that is not reserved: it repeats its cycle, or gives an error.
        steps.takeAsRow(sequence);
        return;
      }
      add(sequence, range);
      missing -= range.count();
    }
  }

  /** Whether the request's numbers of a sequence have begun again twice. */
  private boolean hasWholeCycleOf(String sequence) {
    int beginnings = 0;
    NumberRange previous = null;
    for (NumberRange range : ranges) {
      if (range.sequence().equals(sequence)) {
        if (previous != null
            && Long.compare(range.first(), previous.number(previous.count() - 1))
                != Long.signum(range.increment())) {
          beginnings++;
        }
        previous = range;
      }
    }
    return beginnings >= 2;
  }

  /** Reserves the serial keys that the request is known to need, unless it has some. Blocks. */
  public boolean reserveKeys(SerialInserts inserts) throws RefusedException, SQLException {
    int before = ranges.size();
    targets = inserts.targets();
    for (SerialInserts.Target target : targets.values()) {
      if (target.keys().omitted() > 0 && firstRangeOf(StepNumbers.keysOf(target.table())) == null) {
        reserveKeys(target, target.keys().omitted(), 0);
      }
    }
    return ranges.size() > before;
  }

  private void reserveKeys(SerialInserts.Target target, long count, long floor)
      throws RefusedException, SQLException {
    long above = Math.max(floor, keys.floor(target.table()));
    add(
        StepNumbers.keysOf(target.table()),
        sequences.takeKeys(request, target.counter(), target.committedName(), count, above));
  }

  /** Gives the step some numbers, under the name that their sequence has in the transaction. */
  private void add(String name, NumberRange range) throws RefusedException {
    if (name.length() > NAME_CHARACTERS_MAX || ranges.size() + 2 > NumberRange.RANGES_MAX) {
      throw new RefusedException(
          Failures.statement(
              SqlState.PROGRAM_LIMIT_EXCEEDED,
              "the statement uses too many sequences, or one with too long a name"));
    }
    ranges.add(new NumberRange(name, range.first(), range.increment(), range.count()));
  }

  /**
   * Gets what the last attempt has lacked: a lock, or more numbers. Blocks.
   *
   * @return whether the request must run again
   */
  public boolean prepareRetry() throws RefusedException, SQLException {
    if (awaited != null) {
      await();
      return true;
    }
    Map<String, Long> lacking = steps.takeLacking();
    if (lacking.isEmpty()) {
      return false;
    }
    reserve(lacking, 1L << Math.min(failures++, 20));
    return true;
  }
}
