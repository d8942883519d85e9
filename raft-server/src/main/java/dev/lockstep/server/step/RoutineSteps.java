package dev.lockstep.server.step;

import com.google.common.base.Utf8;
import dev.lockstep.protocol.BoundType;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.Notice;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.ServerMessage.Stepped;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.SqlModes;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.Values;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.server.query.ClientTraits;
import dev.lockstep.server.query.ModeAnswers;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.TransactionSchema;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.ddl.split.Step;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.routine.procedure.Field;
import dev.lockstep.sql.routine.procedure.Stepwise;
import dev.lockstep.sql.routine.step.StepClient;
import dev.lockstep.sql.routine.step.StepwiseRequest;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.access.AccessList;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.SetConstraints;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Sends the statements of one request's routines as steps, and collects the request's answer. */
final class RoutineSteps implements StepClient {

  /** Ends the request with a failure that is not a statement's own. */
  private static final class Abort extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient Failure failure;

    Abort(Failure failure) {
      super(failure.message(), null, false, false);
      this.failure = failure;
    }
  }

  private final Request request;
  private final Execute execute;
  private final OpenTransaction transaction;
  private final StepRequests steps;
  private final ClientTraits traits;
  private final CallNumbers numbers;

  private final List<StatementResult> results = new ArrayList<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private String notices = "";

  /** The client's statement that is running, with one row of values. */
  private StatementCall current = new StatementCall("");

  /** The result of that statement so far. */
  private StatementResult result;

  RoutineSteps(
      Request request,
      Execute execute,
      OpenTransaction transaction,
      StepRequests steps,
      ClientTraits traits,
      CallNumbers numbers) {
    this.numbers = numbers;
    this.request = request;
    this.execute = execute;
    this.transaction = transaction;
    this.steps = steps;
    this.traits = traits;
  }

  /** Whether a failure follows from its statement and the data, so that a handler may see it. */
  static boolean isOfStatement(Failure failure) {
    return failure.kind() == FailureKind.STATEMENT
        && !failure.sqlState().equals(SqlState.QUERY_CANCELED.code())
        && !failure.sqlState().equals(SqlModes.SCHEMA_CHANGED);
  }

  /** Runs all statements of the request, and returns its answer or its failure. */
  ServerMessage runAll(boolean endsTransaction) {
    StepwiseRequest interpreter = new StepwiseRequest(this, endsTransaction);
    int index = 0;
    int row = 0;
    try {
      for (; index < execute.calls().size(); index++) {
        StatementCall call = execute.calls().get(index);
        for (String sql : StepwiseRequest.statementsOf(call.sql(), endsTransaction)) {
          List<StatementResult> ofRows = new ArrayList<>();
          for (row = 0; row < call.parameterRows().size(); row++) {
            current = call.withRows(row, row + 1);
            result = StatementResult.ofCounts(0);
            interpreter.run(sql, call.parameterCount());
            ofRows.add(result);
          }
          results.add(joined(ofRows));
        }
      }
      index = 0;
      row = 0;
      if (endsTransaction && transaction.deferring != null) {
        run(new Step(SetConstraints.AT_COMMIT, List.of(), Context.OF_CLIENT));
      }
      interpreter.finish();
      return answer();
    } catch (StatementException e) {
      return Failures.statement(e.error(), index, row);
    } catch (Abort e) {
      return e.failure;
    }
  }

  /** Runs the request as one step, and returns its answer or its failure. */
  ServerMessage runWhole() {
    Execute own =
        executeOf(
            execute.expectation(),
            execute.keys(),
            execute.maxRows(),
            execute.calls(),
            execute.settings());
    ServerMessage answer = answerOf(own, steps);
    if (!(answer instanceof Executed executed)) {
      return answer;
    }
    results.addAll(completed(executed).results());
    return answer();
  }

  private static StatementResult joined(List<StatementResult> batch) {
    if (batch.size() == 1) {
      return batch.get(0);
    }
    long[] counts =
        batch.stream().flatMapToLong(each -> Arrays.stream(each.updateCounts())).toArray();
    StatementResult.RowSet first = batch.get(0).rows();
    if (first == null) {
      return StatementResult.ofCounts(counts);
    }
    RowBatch rows =
        batch.stream().map(each -> each.rows().batch()).reduce(RowBatch::followedBy).orElseThrow();
    return new StatementResult(
        counts, new StatementResult.RowSet(first.generatedKeys(), first.columns(), rows, 0));
  }

  private ServerMessage answer() {
    long withRows =
        results.stream()
            .filter(each -> each.rows() != null && !each.rows().generatedKeys())
            .count();
    if (execute.expectation() == Expectation.ROWS && withRows != 1) {
      return withRows == 0
          ? Failures.statement(SqlState.NO_DATA, "No results were returned by the query.")
          : Failures.statement(
              SqlState.TOO_MANY_RESULTS, "Multiple ResultSets were returned by the query.");
    }
    String text = Notice.join(String.join("; ", warnings), notices);
    return new Executed(
        transaction.active().seenIndex(),
        transaction.active().hasWritten(),
        results,
        text.substring(0, Math.min(text.length(), Notice.TEXT_CHARACTERS_MAX)));
  }

  /** Runs a statement without a result. Returns its failure, or null. */
  Failure control(String sql) {
    try {
      run(new Step(sql, List.of(), Context.OF_CLIENT));
      return null;
    } catch (StatementException e) {
      return Failures.statement(e.error(), 0);
    } catch (Abort e) {
      return e.failure;
    }
  }

  @Override
  public Result run(Step step) throws StatementException {
    List<StatementResult> all = send(step, false).results();
    StatementResult last = all.get(all.size() - 1);
    long count = Arrays.stream(last.updateCounts()).sum();
    if (last.rows() == null) {
      return new Result(List.of(), List.of(), count);
    }
    List<Column> labelled = last.rows().columns();
    Plan plan = transaction.lastPlan;
    List<Field> typed =
        plan == null ? null : Field.of(plan.statements().get(all.size() - 1).analyzed());
    List<Field> columns = new ArrayList<>();
    for (Column column : labelled) {
      // Only the next number of a sequence is answered without a plan.
      VariableType type = typed == null ? VariableType.BIGINT : typed.get(columns.size()).type();
      columns.add(new Field(column.label(), type));
    }
    RowBatch batch = last.rows().batch();
    WireReader in = batch.reader();
    List<Object[]> rows = new ArrayList<>();
    for (int i = 0; i < batch.rowCount(); i++) {
      rows.add(Values.readRow(in, columns.size()));
    }
    return new Result(columns, rows, rows.size());
  }

  @Override
  public void answer(Step step) throws StatementException {
    List<StatementResult> all = send(step, true).results();
    result = all.get(all.size() - 1);
  }

  private Executed send(Step step, boolean isAnswer) throws StatementException {
    ServerMessage answer = answerOf(executeOf(step, isAnswer), stepsFor(step.context()));
    if (!(answer instanceof Executed executed)) {
      throw errorOf((Failure) answer);
    }
    return completed(executed);
  }

  private StepRequests stepsFor(Context context) {
    return context.definer() == null ? steps : steps.asDefiner(context.definer());
  }

  private ServerMessage answerOf(Execute own, StepRequests runner) {
    ServerMessage answer;
    transaction.lastPlan = null;
    transaction.isInCall = true;
    transaction.numbersOfCall = numbers.next();
    try {
      answer = transaction.results().step(own, () -> runner.run(request, own, transaction));
    } catch (RefusedException e) {
      answer = e.failure();
    } finally {
      transaction.isInCall = false;
      numbers.add(transaction.numbersOfCall);
      transaction.numbersOfCall = List.of();
      request.decorateAnswer(UnaryOperator.identity());
    }
    if (answer instanceof Stepped stepped) {
      return stepped.failure() == null ? stepped.executed() : stepped.failure();
    }
    return answer;
  }

  private Executed completed(Executed executed) {
    Plan plan = transaction.lastPlan;
    Executed completed = plan == null ? executed : ModeAnswers.completed(executed, plan);
    int start = Notice.startIn(completed.warning());
    if (start > 0) {
      warnings.add(completed.warning().substring(0, start));
    }
    addNotices(completed.warning().substring(start).stripLeading());
    return completed;
  }

  private static StatementException errorOf(Failure failure) {
    if (!isOfStatement(failure)) {
      throw new Abort(failure);
    } else if (failure.message().startsWith(Stepwise.NEEDED)) {
      return Refusal.unsupported(Stepwise.OUT_OF_PLACE);
    }
    // A driver would answer this code by repeating the request as a read-only one.
    int vendorCode = failure.vendorCode() == Limits.RESULT_TOO_LARGE ? 0 : failure.vendorCode();
    return new StatementException(failure.sqlState(), vendorCode, failure.message());
  }

  private Execute executeOf(Step step, boolean isAnswer) throws StatementException {
    Object[] bound = current.parameterRows().get(0);
    Object[] values = step.parameters().stream().map(i -> bound[i]).toArray();
    List<BoundType> types =
        current.types().isEmpty()
            ? List.of()
            : step.parameters().stream().map(current.types()::get).toList();
    if (Utf8.encodedLength(step.sql()) > Limits.SQL_BYTES_MAX) {
      throw Refusal.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a statement of the routine, with the values of its variables or results, has more than "
              + Limits.SQL_BYTES_MAX
              + " bytes");
    }
    return executeOf(
        isAnswer && execute.expectation() == Expectation.COUNT
            ? Expectation.COUNT
            : Expectation.ANY,
        isAnswer ? execute.keys() : GeneratedKeys.NONE,
        isAnswer ? execute.maxRows() : 0,
        List.of(new StatementCall(step.sql(), List.<Object[]>of(values), types)),
        settingsOf(step.context()));
  }

  private Execute executeOf(
      Expectation expectation,
      GeneratedKeys keys,
      long maxRows,
      List<StatementCall> calls,
      SessionSettings settings) {
    return new Execute(
        execute.session(),
        0,
        transaction.number(),
        null,
        false,
        expectation,
        keys,
        execute.fetchSize(),
        maxRows,
        execute.timeoutMillis(),
        execute.consistency(),
        execute.appliedIndexMin(),
        execute.maxStalenessMillis(),
        RowsSeen.NONE,
        calls,
        /* fitsAnswer= */ true,
        execute.waitsForRows(),
        settings);
  }

  private SessionSettings settingsOf(Context context) throws StatementException {
    SessionSettings settings = execute.settings().with(SessionSettings.of(context.settings()));
    if (!context.settings().isEmpty() && !settings.fitsSession()) {
      throw Refusal.of(SqlState.PROGRAM_LIMIT_EXCEEDED, "the session has too many settings");
    }
    Failure unusable = traits.refusal(settings);
    if (unusable != null) {
      throw errorOf(unusable);
    }
    return settings;
  }

  @Override
  public <T> T lookUp(Context context, Lookup<T> lookup) throws StatementException {
    SessionSettings settings = settingsOf(context);
    StatementAnalyzer analyzer =
        steps.permissions().dependsOnObjects(settings)
            ? traits.analyzer(settings, access())
            : traits.analyzer(settings);
    return ask(schema -> schema.lookUp(analyzer, lookup));
  }

  /** A question about the state that the transaction sees. */
  private interface Question<T> {
    T ask(TransactionSchema schema)
        throws TransactionLostException, LockWaitException, StatementException, SQLException;
  }

  private <T> T ask(Question<T> question) throws StatementException {
    ActiveTransaction active = transaction.active();
    List<T> found = new ArrayList<>();
    ServerMessage failure;
    try {
      failure =
          steps.inRequest(
              request,
              transaction,
              active::cancel,
              () -> {
                try {
                  found.add(question.ask(active.schema()));
                  return null;
                } catch (StatementException e) {
                  return Failures.ofAnalysis(e, 0);
                }
              });
    } catch (RefusedException e) {
      failure = e.failure();
    }
    if (failure != null) {
      throw errorOf((Failure) failure);
    }
    return found.get(0);
  }

  @Override
  public String ownerOf(String id) throws StatementException {
    AccessList access = access();
    if (access.knows(Securable.DATABASE) && !access.knows(id)) {
      // It would pass for an object of the built-in owner, who may use every table.
      throw Refusal.of(
          SqlState.SERIALIZATION_FAILURE,
          Securable.describe(id) + " was changed while it was called");
    }
    return access.ownerOf(id);
  }

  private AccessList access() throws StatementException {
    return ask(schema -> schema.access(steps.permissions().access()));
  }

  @Override
  public void require(RequiredRights rights, Context context) throws StatementException {
    SessionSettings settings = settingsOf(context);
    try {
      if (steps.permissions().dependsOnObjects(settings)) {
        stepsFor(context).permissions().require(rights, settings, access());
      }
    } catch (RefusedException e) {
      throw errorOf(e.failure());
    }
  }

  @Override
  public void notice(String sqlState, String message) {
    addNotices(new Notice(sqlState, message).text());
  }

  private void addNotices(String lines) {
    notices = notices.length() < Notice.TEXT_CHARACTERS_MAX ? Notice.join(notices, lines) : notices;
  }

  @Override
  public void checkCancelled() {
    try {
      request.check();
    } catch (RefusedException e) {
      throw new Abort(e.failure());
    }
  }
}
