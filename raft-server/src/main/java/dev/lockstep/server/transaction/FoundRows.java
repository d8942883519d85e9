package dev.lockstep.server.transaction;

import com.google.common.base.Utf8;
import dev.lockstep.protocol.LockedRows;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.PartObserver;
import dev.lockstep.server.execute.TransactionAbortedException;
import dev.lockstep.server.transaction.StepOutcome.Recorded;
import dev.lockstep.sql.facts.rows.SearchedWrite;
import dev.lockstep.sql.facts.rows.StatementRanges;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Keeps an UPDATE or DELETE with the rows that it has found, so that the commit does not search
 * again. The rows are queried first. The step then names them: in place of its search while their
 * locks are intact, and otherwise as the only rows that its search may find.
 *
 * <p>A write whose rows cannot be listed stays as it is. Confined to the thread that runs the
 * transaction, which must hold the write connection.
 */
final class FoundRows {
  private final ExecutedSteps steps;
  private final TransactionLocks locks;
  private final WriterSession session;
  private final UncertifiedSteps uncertified;

  FoundRows(
      ExecutedSteps steps,
      TransactionLocks locks,
      WriterSession session,
      UncertifiedSteps uncertified) {
    this.steps = steps;
    this.locks = locks;
    this.session = session;
    this.uncertified = uncertified;
  }

  /** The rows that the executions of one statement have found. */
  private static final class Search {
    final SearchedWrite write;
    final Set<List<String>> rows = new LinkedHashSet<>();
    int executions;
    boolean isComplete = true;

    Search(SearchedWrite write) {
      this.write = write;
    }

    StatementCommand queryFor(StatementCommand statement, Object[] parameters) {
      executions++;
      Object[] used = Arrays.copyOf(parameters, SqlTokens.parameterCount(write.search()));
      return new StatementCommand(
          new StatementCall(write.search(), List.<Object[]>of(used)),
          StatementCommand.Kind.QUERY,
          StatementCommand.Rows.RESULT,
          RowLocks.ROWS_MAX + 1,
          statement.session());
    }

    /** Adds the result of a query, or null if it has failed. */
    void add(StatementResult.RowSet found) {
      isComplete &= found != null && found.batch().rowCount() <= RowLocks.ROWS_MAX;
      int columns = isComplete ? found.columns().size() : 0;
      for (RowReader row = isComplete ? new RowReader(found.batch(), columns) : null;
          isComplete && row.next(); ) {
        List<String> identity =
            write.identityOf(IntStream.range(0, columns).mapToObj(row::value).toArray());
        isComplete = identity != null && rows.size() < RowLocks.ROWS_MAX;
        rows.add(identity);
      }
    }

    /** Returns the write of these rows. Of several executions, each must still pick its own. */
    String weakerSql() {
      return executions == 1 ? write.ofRows(rows) : write.amongRows(rows);
    }

    long digest() {
      byte[] text =
          rows.stream()
              .map(List::toString)
              .sorted()
              .toList()
              .toString()
              .getBytes(StandardCharsets.UTF_8);
      return Digest.of(text, 0, text.length).high();
    }
  }

  /**
   * Returns the work that runs a write. May block, so call it without the write connection.
   *
   * @param choice carries a digest of the rows to the next leader, which must find the same
   */
  WriterStep prepare(NewStep step, RowChoice choice) throws SQLException {
    SearchedWrite write = searchedWriteOf(step.ranges());
    boolean mayBeTruncate = step.ranges().isCall() || (write != null && !write.isByKey());
    if (mayBeTruncate && steps.expectsTruncate()) {
      // It must leave no row, but keeps no insert waiting. So the commit has to search again.
      return WriterWorkspace::run;
    }
    String sql = write == null ? null : write.rowByRow();
    StepRanges rowByRow =
        sql == null ? null : session.ranges.analyse(withSql(step, sql, 0).statements());
    return (workspace, same) -> run(workspace, same, rowByRow, choice);
  }

  private static SearchedWrite searchedWriteOf(StepRanges step) {
    return step.canCapture() ? step.ranges().get(0).searchedWrite() : null;
  }

  private StepOutcome run(
      WriterWorkspace workspace, NewStep step, StepRanges rowByRow, RowChoice choice)
      throws SQLException,
          TransactionAbortedException,
          Interrupted,
          TransactionLostException,
          LockWaitException {
    StepRanges ranges = step.ranges();
    if (ranges.isCall() && uncertified.areAllowed()) {
      return runCall(workspace, step);
    }
    SearchedWrite write = searchedWriteOf(ranges);
    if (write != null && write.isByKey()) {
      StepOutcome outcome = workspace.run(step);
      if (countOf(outcome) == 0 && uncertified.areAllowed()) {
        uncertified.rewriteLast(write.ofRows(List.of()), step.sql(), ranges);
      }
      return outcome;
    }
    Search search =
        write == null || !hasFinalKeys(write, ranges) ? null : search(workspace, write, step);
    if (search == null) {
      return workspace.run(step);
    }
    List<LockedRows> found = List.of(new LockedRows(write.table(), List.of(search.digest())));
    if (choice.isMade() && !choice.rows().equals(found)) {
      throw session.conflictOfRequest(ranges.reads());
    }
    StepOutcome outcome = runAmong(workspace, step, rowByRow, search);
    choice.make(Map.of(write.table(), found.get(0).keys()));
    return outcome;
  }

  private boolean hasFinalKeys(SearchedWrite write, StepRanges step) {
    return !write.namesRowids()
        || !(steps.hasAppendedTo(write.table()) || step.appendedTables().contains(write.table()));
  }

  /** Returns null if the rows cannot be listed. */
  private Search search(WriterWorkspace workspace, SearchedWrite write, NewStep step)
      throws SQLException, TransactionAbortedException, Interrupted, TransactionLostException {
    workspace.prepare(step.ranges(), step.ranges().reads());
    Search search = new Search(write);
    for (Object[] parameters : step.ranges().parameterRows()) {
      // The query must draw the random numbers that this execution of the write will draw.
      session.script().setStatementsRun(steps.nextStatement() + search.executions);
      CommandResult result =
          session.runAside(List.of(search.queryFor(step.statements().get(0), parameters)));
      search.add(
          result instanceof CommandResult.Executed rows ? rows.results().get(0).rows() : null);
      if (!search.isComplete) {
        return null;
      }
    }
    return search;
  }

  /**
   * Runs a write whose rows are known.
   *
   * @param rowByRow the ranges of {@link SearchedWrite#rowByRow}, or null
   */
  private StepOutcome runAmong(
      WriterWorkspace workspace, NewStep step, StepRanges rowByRow, Search search)
      throws SQLException,
          TransactionAbortedException,
          Interrupted,
          TransactionLostException,
          LockWaitException {
    String weaker = search.weakerSql();
    String certified = search.write.failingBeyond(search.rows);
    int more = Math.max(Utf8.encodedLength(weaker), Utf8.encodedLength(certified));
    if (!LockingStep.fits(certified)
        || !LockingStep.fits(weaker)
        || !steps.hasRoom(step.bytes() + more)) {
      return workspace.run(step);
    }
    boolean relies = uncertified.areAllowed();
    // Without a condition, a DELETE would show no rows to the update hook, and so lock none.
    StepRanges visiting = rowByRow == null ? null : session.ranges.current(rowByRow);
    boolean visitsRows = visiting != null && visiting.canCapture();
    // Without its subqueries the write may get another plan, whose order the client must see.
    boolean runsWeaker =
        relies && search.executions == 1 && (visitsRows || search.write.dropsSubqueries());
    NewStep analysed =
        runsWeaker && visitsRows
            ? step.with(new StepRanges(step.statements(), visiting.ranges()))
            : step;
    StepOutcome outcome;
    locks.setLocksReads(!relies);
    try {
      outcome = workspace.run(withSql(analysed, runsWeaker ? weaker : step.sql(), more));
    } finally {
      locks.setLocksReads(true);
    }
    // A batch can change which rows its later executions find. The counts then differ.
    if (outcome instanceof Recorded && (runsWeaker || countOf(outcome) == search.rows.size())) {
      uncertified.rewriteLast(relies ? weaker : certified, certified, step.ranges());
    }
    return outcome;
  }

  private static NewStep withSql(NewStep step, String sql, int moreBytes) {
    StatementCommand write = step.statements().get(0);
    StatementCall call = new StatementCall(sql, write.call().parameterRows());
    StepRanges ranges = new StepRanges(List.of(write.withCall(call)), step.ranges().ranges());
    return new NewStep(ranges, step.bytes() + moreBytes, false, step.large(), step.cost());
  }

  /** Returns the number of rows that a recorded write has changed, or -1. */
  static long countOf(StepOutcome outcome) {
    if (!(outcome instanceof Recorded
        && outcome.result() instanceof CommandResult.Executed executed)) {
      return -1;
    }
    long sum = 0;
    for (long count : executed.results().get(0).updateCounts()) {
      sum += count;
    }
    return sum;
  }

  /** Finds the rows of a program's writes in a trial run, and then runs it with them. */
  private StepOutcome runCall(WriterWorkspace workspace, NewStep step)
      throws SQLException,
          TransactionAbortedException,
          Interrupted,
          TransactionLostException,
          LockWaitException {
    Map<String, Search> searches = new HashMap<>();
    for (Map.Entry<String, StatementRanges> part :
        step.ranges().ranges().get(0).parts().entrySet()) {
      SearchedWrite write = part.getValue().searchedWrite();
      if (write != null && !write.isByKey() && hasFinalKeys(write, step.ranges())) {
        searches.put(part.getKey(), new Search(write));
      }
    }
    // The commit repeats a program's queries. Its writes must agree with what those find then.
    if (searches.isEmpty() || hasQuery(step)) {
      return workspace.run(step);
    }
    workspace.prepare(step.ranges(), step.ranges().reads());
    NewStep trial =
        new NewStep(step.ranges(), step.bytes(), false, new LargeResult(null), step.cost());
    Preview preview = new Preview(searches);
    workspace.tryOut(trial, preview);
    if (preview.current != null) {
      // A query has failed the trial, which therefore has not seen all executions.
      return workspace.run(step);
    }
    Map<String, String> texts = new HashMap<>();
    Map<String, SkippingPart> parts = new HashMap<>(step.ranges().skipping());
    searches.forEach((sql, search) -> {
      if (search.isComplete && search.executions > 0) {
        texts.put(sql, search.weakerSql());
        parts.put(texts.get(sql), new SkippingPart(sql, Set.of(), List.of()));
      }
    });
    NewStep restricted =
        texts.isEmpty() ? null : LockingCall.rewritten(step, texts, parts, step.large());
    if (restricted == null || !steps.hasRoom(restricted.bytes())) {
      return workspace.run(step);
    }
    StepOutcome outcome = workspace.run(restricted);
    if (outcome instanceof Recorded) {
      uncertified.rewriteLast(restricted.sql(), step.sql(), step.ranges());
    }
    return outcome;
  }

  private static boolean hasQuery(NewStep call) {
    Map<String, StatementRanges> parts = call.ranges().ranges().get(0).parts();
    List<String> withoutProbes = new ArrayList<>();
    RoutineProgram.parse(call.sql())
        .mapSql(part -> {
          withoutProbes.add(part.text());
          return part;
        });
    return withoutProbes.stream()
        .filter(Subqueries::areIn)
        .map(parts::get)
        .anyMatch(part -> part == null || (part.searchedWrite() == null && !part.usesNoTable()));
  }

  /** Queries the rows before each execution of a program's writes. */
  private static final class Preview implements PartObserver {
    private final Map<String, Search> searches;
    private Search current;

    Preview(Map<String, Search> searches) {
      this.searches = searches;
    }

    @Override
    public StatementCommand preview(StatementCommand part) {

      current = searches.get(part.call().sql());
      current = current != null && current.isComplete ? current : null;
      return current == null ? null : current.queryFor(part, part.call().parameterRows().get(0));
    }

    @Override
    public void previewed(StatementResult.RowSet rows) {
      current.add(rows);
      current = null;
    }
  }
}
