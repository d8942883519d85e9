package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundChange;
import dev.lockstep.sql.bind.tree.BoundStatement;
import dev.lockstep.sql.lower.analytical.AnalyticalForms;
import dev.lockstep.sql.lower.rewrite.Assumption;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.rewrite.Rewrites;
import dev.lockstep.sql.lower.value.CollationKeys;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.EqualityKeys;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Parameters;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParameterSpelling;
import dev.lockstep.sql.type.Site;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes SQLite's SQL for a bound statement, or for an expression of a table's definition. */
public final class StatementLowering {
  private final Context context;
  private final QueryLowering queries;
  private final EditedText text;

  private StatementLowering(String sql, Context context, NumberedLabels labels) {
    this.context = context;
    this.queries = new QueryLowering(context, labels);
    this.text = new EditedText(sql);
  }

  /** A lowered text, and what must happen to its parameters. */
  public record Result(
      String sql, Parameters parameters, boolean hasAnalyticalForm, Rewrites rewrites) {}

  public static Result lower(
      BoundStatement statement,
      ParameterSpelling spelling,
      Set<RewriteRule> rules,
      List<Assumption> assumptions)
      throws StatementException {
    Set<Integer> unconverted = new HashSet<>();
    boolean keepsNumbers = false;

    boolean isAnalytical = AnalyticalForms.areIn(statement.tree());
    while (true) {
      Parameters parameters = new Parameters(Set.copyOf(unconverted));
      Rewrites rewrites = new Rewrites(rules, assumptions);
      NumberedLabels labels =
          new NumberedLabels(keepsNumbers ? null : spelling, statement.source());
      StatementLowering lowering =
          new StatementLowering(
              statement.source(), new Context(statement.site(), parameters, rewrites), labels);
      if (isAnalytical) {
        lowering.context.noteAnalyticalForm();
      }
      lowering.statement(statement);
      boolean hasFoundForm = !isAnalytical && lowering.context.hasAnalyticalForm();
      isAnalytical |= hasFoundForm;

      if (unconverted.addAll(parameters.conflicting()) || hasFoundForm) {
        continue;
      }
      String numbered = lowering.text.current();
      String restored = spelling.restore(numbered);
      if (restored != null || !labels.isReliedOn()) {
        return new Result(
            restored == null ? numbered : restored, parameters, isAnalytical, rewrites);
      }
      keepsNumbers = true;
    }
  }

  /**
   * Lowers an expression of a table's definition, for the column that receives it if there is one.
   */
  public static String lower(
      Bound value, String sql, Context context, BoundChange.@Nullable Target target)
      throws StatementException {
    if (value.contains(part -> part.form() == Form.KEYWORD && part.name().equals("DEFAULT"))) {
      throw Refusal.of(Refusal.SYNTAX, "DEFAULT is not allowed in an expression of a table");
    }
    StatementLowering lowering = new StatementLowering(sql, context, new NumberedLabels(null, sql));
    Operand lowered = lowering.queries.expressions().lower(value);
    if (target != null) {
      lowered = context.conversions().assign(lowered, target.type(), target.label(), true);
    } else if (context.site().destination() == Site.Destination.DEFAULT && value.is(Form.CAST)) {
      // This is the new value of a column whose type changes.
      lowered = lowered.exact();
    }
    lowering.text.replace(value.place(), lowered.sql());
    return lowering.text.current();
  }

  private void statement(BoundStatement statement) throws StatementException {
    context.moveTo(statement.site());
    if (statement instanceof BoundStatement.Read read) {
      text.replace(read.query().tree().span(), queries.query(read.query()));
    } else if (statement instanceof BoundChange change) {
      ChangeLowering.lower(change, queries, text);
    } else if (statement instanceof BoundStatement.View view) {
      text.replace(view.query().tree().span(), queries.view(view.query()));
    } else if (statement instanceof BoundStatement.Index index) {
      for (Bound node : index.expressions()) {
        Operand key = queries.expressions().checked(node);
        // For a bare column, CompanionIndexes adds a second index.
        boolean needsKey = EqualityKeys.isIndexedByKey(key) && node.bare().form() != Form.COLUMN;
        text.replace(
            node.place(),
            (needsKey
                    ? EqualityKeys.orValue(key)
                    : CollationKeys.recorded(key.exact(), context.site(), true))
                .sql());
      }
    } else if (statement instanceof BoundStatement.Trigger trigger) {
      Bound when = trigger.when();
      if (when != null) {
        text.replace(when.place(), queries.expressions().lower(when).sql());
      }
      for (BoundStatement step : trigger.steps()) {
        statement(step);
      }
    }
  }
}
