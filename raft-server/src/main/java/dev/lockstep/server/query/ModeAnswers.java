package dev.lockstep.server.query;

import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.Notice;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.ServerMessage.Stepped;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.StatementResult.RowSet;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.Request;
import dev.lockstep.sql.ddl.mode.ModeWarnings;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ColumnInfo;
import dev.lockstep.sql.pipeline.statement.OneTimeWarning;
import dev.lockstep.sql.routine.procedure.Stepwise;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.util.ArrayList;
import java.util.List;

/**
 * Adds information from the SQL analysis to a response: warnings, the types that the standard SQL
 * mode assigns to computed columns, and the labels of the dialect. None is part of the replicated
 * result.
 */
public final class ModeAnswers {
  private static final int WARNING_CHARACTERS_MAX = 1_000;

  private ModeAnswers() {}

  /**
   * Arranges for the plan's warnings and column types, if any, to be added to the request's answer.
   */
  public static void attach(Request request, Plan plan) {
    for (Plan.Statement statement : plan.statements()) {
      AnalyzedStatement analyzed = statement.analyzed();
      if (!analyzed.mode().warnings().isEmpty()
          || analyzed.needsSteps()
          || hasPendingWarning(analyzed)
          || analyzed.mode().description().hasLabels()
          || hasTypedExpression(analyzed)) {
        List<OneTimeWarning> pending = pendingWarnings(plan);
        request.decorateAnswer(answer -> completed(answer, plan, pending, ""));
        return;
      }
    }
  }

  /** Like {@link #attach}, but leaves out one of the plan's warnings. */
  public static void attachWithout(Request request, Plan plan, String omitted) {
    List<OneTimeWarning> pending = pendingWarnings(plan);
    request.decorateAnswer(answer -> completed(answer, plan, pending, omitted));
  }

  /** Adds a plan's warnings and column types to an answer that is not the request's own. */
  public static Executed completed(Executed answer, Plan plan) {
    return executed(answer, plan, pendingWarnings(plan), "");
  }

  private static boolean hasPendingWarning(AnalyzedStatement statement) {
    for (OneTimeWarning warning : statement.mode().oneTimeWarnings()) {
      if (warning.isPending()) {
        return true;
      }
    }
    return false;
  }

  private static List<OneTimeWarning> pendingWarnings(Plan plan) {
    List<OneTimeWarning> pending = new ArrayList<>();
    for (Plan.Statement statement : plan.statements()) {
      pending.addAll(statement.analyzed().mode().oneTimeWarnings());
    }
    pending.removeIf(warning -> !warning.isPending());
    return pending;
  }

  private static boolean hasTypedExpression(AnalyzedStatement statement) {
    if (statement.mode().isRewritten()) {
      for (ColumnInfo column : statement.columns()) {
        if (isTypedExpression(column) || StoredTypeName.isStored(column.declaredType())) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isTypedExpression(ColumnInfo column) {
    return column.table().isEmpty() && !column.declaredType().isEmpty();
  }

  private static ServerMessage completed(
      ServerMessage answer, Plan plan, List<OneTimeWarning> pending, String omitted) {
    if (answer instanceof Stepped step && step.executed() != null) {
      return step.withExecuted(executed(step.executed(), plan, pending, omitted));
    }
    if (plan.needsSteps() && lacksSteps(answer instanceof Stepped step ? step.failure() : answer)) {
      return Failures.ofAnalysis(Stepwise.needed(), 0);
    }
    return answer instanceof Executed executed
        ? executed(executed, plan, pending, omitted)
        : answer;
  }

  /** Whether the program of a read-only request has reached a statement that only steps can run. */
  private static boolean lacksSteps(ServerMessage answer) {
    return answer instanceof Failure failure && failure.message().startsWith(Stepwise.OUT_OF_PLACE);
  }

  private static Executed executed(
      Executed answer, Plan plan, List<OneTimeWarning> pending, String omitted) {
    List<StatementResult> results = new ArrayList<>(answer.results());
    String warning = "";
    for (int i = 0; i < Math.min(results.size(), plan.statements().size()); i++) {
      AnalyzedStatement statement = plan.statements().get(i).analyzed();
      results.set(i, typed(results.get(i), statement));
      if (warning.isEmpty() && !statement.mode().warnings().isEmpty()) {
        warning = String.join("; ", statement.mode().withoutWarnings(omitted::equals).warnings());
      }
    }
    if (!pending.isEmpty()) {
      warning += (warning.isEmpty() ? "" : "; ") + ModeWarnings.deliver(pending);
    }
    warning = QualifiedName.inMessage(warning);
    int notices = Notice.startIn(answer.warning());
    if (notices > 0) {
      warning = answer.warning().substring(0, notices) + (warning.isEmpty() ? "" : "; ") + warning;
    }
    return new Executed(
        answer.appliedIndex(),
        answer.wrote(),
        results,
        Notice.join(
            warning.substring(0, Math.min(warning.length(), WARNING_CHARACTERS_MAX)),
            answer.warning().substring(notices).stripLeading()));
  }

  private static StatementResult typed(StatementResult result, AnalyzedStatement statement) {
    List<ColumnInfo> analyzed = statement.columns();
    RowSet rows = result.rows();
    if (rows == null || rows.columns().size() != analyzed.size()) {
      return result;
    }
    List<Column> columns = new ArrayList<>(rows.columns());
    for (int i = 0; i < columns.size(); i++) {
      if (statement.mode().description().hasLabels()) {
        columns.set(i, Descriptions.columnOf(statement, i));
      } else if (columns.get(i).declaredType().isEmpty()
          || isTypedExpression(analyzed.get(i))
          || StoredTypeName.isStored(columns.get(i).declaredType())) {
        columns.set(
            i,
            new Column(
                columns.get(i).label(),
                columns.get(i).table(),
                StoredTypeName.forDriver(analyzed.get(i).declaredType())));
      }
    }
    return new StatementResult(
        result.updateCounts(),
        new RowSet(rows.generatedKeys(), columns, rows.batch(), rows.cursor()));
  }
}
