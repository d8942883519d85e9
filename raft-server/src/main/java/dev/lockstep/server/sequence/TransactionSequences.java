package dev.lockstep.server.sequence;

import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.StepNumbers;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.workspace.SequenceReservations;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.ClockValue;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gets one transaction the numbers and keys of committed sequences, and returns the unused ones at
 * its end. Confined to the thread that runs the transaction, but any thread may end it.
 */
public final class TransactionSequences {
  private static final Failure KEYS_USED_UP =
      Failures.statement(SqlState.SEQUENCE_LIMIT_EXCEEDED, SequenceUpdate.AT_ITS_END);

  final Origins origins = new Origins();
  final RestartLocks.Owner owner = new RestartLocks.Owner();

  private final ServedDatabase database;
  private final SequenceAllocator draws;
  private final ActiveTransaction active;
  private final SequenceReservations steps;
  private final SpareNumbers spare = new SpareNumbers();
  private final long term;

  /** The declared names of the committed tables with counters, or null for other tables. */
  private final Map<String, String> committedTables = new HashMap<>(0);

  private int schemaVersion;

  /** The declared names of the tables of which keys were reserved, by their counters. */
  private final Map<String, String> declaredNames = new ConcurrentHashMap<>(0);

  /** The counters that the transaction has set by {@code setval()}. */
  private final Set<String> setCounters = new HashSet<>(0);

  /** The sequences whose state a write may have read, among other names. */
  private final Set<String> readNames = new HashSet<>(0);

  public TransactionSequences(
      ServedDatabase database, SequenceAllocator draws, ActiveTransaction active) {
    this.database = database;
    this.draws = draws;
    this.active = active;
    this.steps = active.numbers();
    this.term = database.log().status().term();
    steps.onEnd(this::close);
  }

  private void close() {
    try {
      List<NumberRange> unused = spare.removeAll();
      if (!unused.isEmpty()) {
        var _ = draws.write(term, unused.stream().map(this::returning).toList());
      }
    } finally {
      draws.restartLocks().close(owner);
    }
  }

  /** Returns the spare numbers, which a sequence's state would count as taken. Blocks. */
  void returnSpareNumbers(Request request) throws RefusedException {
    for (NumberRange unused : spare.removeAll()) {
      draws.writeFor(request, steps, returning(unused));
    }
  }

  /** Notes a step that may have stored the state of the sequences which its text names. */
  void noteRead(String sql) {
    Words words = Words.of(sql);
    for (int i = 1; i < words.size(); i++) {
      String name = SqlNames.lower(words.unquoted(i));
      if (words.is(i, SqlToken.Type.STRING)) {
        readNames.add(StepNumbers.keysOf(name));
      } else if (words.isOneOf(i - 1, "FROM", "JOIN")) {
        readNames.add(name);
      }
    }
  }

  /** The step would read the sequence again at the commit, and then store another value. */
  private void requireUnread(String sequence) throws RefusedException {
    if (readNames.contains(sequence)) {
      throw new RefusedException(
          Failures.statement(
              SqlState.NOT_SUPPORTED,
              "a transaction cannot use a sequence after one of its writes has read last_value of"
                  + " that sequence; use currval() or RETURNING in that write"));
    }
  }

  private StatementCommand returning(NumberRange unused) {
    String table = declaredNames.get(unused.sequence());
    return table == null
        ? SequenceAllocator.returning(
            SequenceUpdate.ofReturnWithoutTriggers(unused.sequence()), unused)
        : SequenceAllocator.update(
            CounterUpdate.ofReturn(table), unused.first() - 1, unused.number(unused.count() - 1));
  }

  /** Follows a statement of the step that is about to run. */
  void apply(SequenceChange change) {
    List<String> changed =
        switch (change) {
          case SequenceChange.Drop(String table) -> List.of(table, StepNumbers.keysOf(table));
          case SequenceChange.Rename(String table, _) -> List.of(table, StepNumbers.keysOf(table));
          case SequenceChange.Overwrite(List<String> sequences, _) ->
              sequences.isEmpty() ? List.copyOf(declaredNames.keySet()) : sequences;
          case SequenceChange.SetValue _ -> List.of();
        };
    changed.forEach(spare::noteChanged);
    origins.apply(change);
  }

  /**
   * Returns the declared name of the committed table whose counter a table of the transaction has.
   * Returns null if the table has no such counter, but its own or none. May block.
   */
  String committedTableOf(String table) throws SQLException, RefusedException {
    String origin = origins.of(StepNumbers.keysOf(table));
    if (origin == null) {
      return null;
    }
    int version = database.replica().access().schema().version();
    if (version != schemaVersion) {
      schemaVersion = version;
      committedTables.clear();
    }
    if (!committedTables.containsKey(origin)) {
      committedTables.put(origin, lookUp(StepNumbers.tableOf(origin)));
    }
    return committedTables.get(origin);
  }

  private String lookUp(String table) throws SQLException, RefusedException {
    try {
      StoredDefinition found =
          database.analyzer().lookUp((catalog, _) -> catalog.definition(table));
      return found != null && hasCounter(found) ? found.name() : null;
    } catch (StatementException e) {
      throw new RefusedException(Failures.ofAnalysis(e, 0));
    }
  }

  private static boolean hasCounter(StoredDefinition table) {
    Words words = Words.of(table.sql());
    return words.contains(new Words.Range(0, words.size()), "AUTOINCREMENT");
  }

  /** Takes the locks of a step that ran on another leader. Returns false if it cannot go on. */
  public boolean resume(SequencePlan plan, List<NumberRange> numbers) {
    steps.beginReplay();
    List<String> used = new ArrayList<>(namesOf(numbers));
    plan.inserts().targets().values().forEach(target -> used.add(target.counter()));
    return !plan.needsSplit() && plan.setValue() == null && resume(used, plan.restarted());
  }

  /** Returns the committed sequences of these numbers. */
  List<String> namesOf(List<NumberRange> numbers) {
    return numbers.stream()
        .map(range -> origins.of(range.sequence()))
        .filter(Objects::nonNull)
        .toList();
  }

  /** Returns false if a restart may have given the numbers to somebody else. Does not block. */
  boolean resume(List<String> used, List<String> restarted) {
    RestartLocks locks = draws.restartLocks();
    long beganMillis = ClockValue.millis(active.start().clock());
    for (String sequence : used) {
      if (!(locks.share(owner, sequence) instanceof RestartLocks.Answer.Granted)
          || locks.wasRestartedSince(sequence, beganMillis)) {
        return false;
      }
    }
    return restarted.stream()
        .allMatch(each -> locks.takeAlone(owner, each) instanceof RestartLocks.Answer.Granted);
  }

  /**
   * Returns between 1 and {@code count} numbers of a committed sequence. Blocks.
   *
   * @return null if there is no such sequence, or it has reached its end
   */
  NumberRange takeNumbers(Request request, String sequence, long count) throws RefusedException {
    NumberRange taken = spare.take(sequence, count);
    if (taken != null) {
      return taken;
    }
    requireUnread(sequence);
    NumberRange reserved = draws.drawAtOnce(sequence, count);
    long used = spare.used(sequence);
    long extra = steps.extraNumbers(used);
    if (reserved == null && extra > used) {
      reserved = draws.draw(request, steps, sequence, count + extra);
      extra = used;
    }
    if (reserved == null && extra > 0) {
      reserved = draws.draw(request, steps, sequence, count + extra);
    }
    // A range cannot cross the sequence's limit, so the last numbers come in smaller ones.
    for (long size = count; reserved == null && size > 0; size /= 2) {
      reserved = draws.draw(request, steps, sequence, size);
    }
    if (reserved == null) {
      return null;
    }
    spare.add(reserved);
    return takeReserved(sequence, count);
  }

  private NumberRange takeReserved(String sequence, long count) throws RefusedException {
    NumberRange taken = spare.take(sequence, count);
    if (taken == null) {
      throw new RefusedException(Failures.transactionLost("the transaction is over"));
    }
    return taken;
  }

  /**
   * Returns consecutive keys of a committed counter, above a floor. Blocks.
   *
   * @param table the declared name of its table
   */
  NumberRange takeKeys(Request request, String counter, String table, long count, long floor)
      throws RefusedException, SQLException {
    NumberRange taken = spare.takeAbove(counter, floor, count);
    if (taken != null) {
      return taken;
    }
    requireUnread(counter);
    SerialKeys keys = draws.serialKeys();
    boolean isSet = setCounters.contains(counter);
    long size = count + steps.extraKeys(spare.used(counter));
    long first;
    if (isSet || steps.holdsLog()) {
      // The rows above a counter that was set back may be ones that the transaction has deleted.
      String reservation =
          isSet ? CounterUpdate.ofReservationAfterSet(table) : CounterUpdate.ofReservation(table);
      first = keys.reserveAlone(request, steps, table, reservation, size, floor);
    } else {
      first = keys.takeSpare(active.keys(), table, count, floor);
      size = first == 0 ? size : count;
      first = first == 0 ? keys.reserve(request, steps, table, size, floor) : first;
    }
    if (first == 0) {
      throw new RefusedException(KEYS_USED_UP);
    }
    declaredNames.put(counter, table);
    spare.add(new NumberRange(counter, first, 1, size));
    return takeReserved(counter, count);
  }

  /**
   * Sets a committed sequence for all clients, and waits until that is applied.
   *
   * @param table the declared name of its table if it is a counter, otherwise null
   * @param state the next value of a sequence, or the last one of a counter
   */
  void set(Request request, String sequence, String table, long state) throws RefusedException {
    requireUnread(sequence);
    if (table == null) {
      draws.set(request, steps, sequence, state);
    } else {
      setCounters.add(sequence);
      draws.serialKeys().set(request, steps, table, state);
    }
  }
}
