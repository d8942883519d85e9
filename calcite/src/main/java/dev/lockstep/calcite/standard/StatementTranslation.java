package dev.lockstep.calcite.standard;

import dev.lockstep.calcite.bridge.Bridge;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.lower.analytical.AnalyticalForms;
import dev.lockstep.sql.lower.analytical.KeptLabels;
import dev.lockstep.sql.lower.analytical.QueryTranslator.Scope;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.StatementTree.Assignment;
import dev.lockstep.sql.syntax.StatementTree.Target;
import dev.lockstep.sql.syntax.StatementTree.Upsert;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.TwoPhaseUpdate;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlNode;

/**
 * Translates the queries and expressions of one statement, each in its place. Such a part crosses
 * the bridge, is rewritten, and is printed over its span. The text around it stays as written.
 */
final class StatementTranslation {
  private final ParsedStatement statement;
  private final Scope scope;
  private final EditedText text;
  private final Bridge bridge;
  private final Rewriter rewriter;

  /** Whether the current clause is translated even where it has no analytical form. */
  private boolean translatesAll;

  /** Whether a quantified comparison in the current SET clause reads a table. */
  private boolean comparesWithQuery;

  StatementTranslation(ParsedStatement statement, Scope scope, Catalog schema) {
    this.statement = statement;
    this.scope = scope;
    this.text = new EditedText(statement.sql());
    this.bridge = new Bridge(statement.sql());
    this.rewriter = new Rewriter(schema, scope != Scope.ANALYTICAL_FORMS);
  }

  String translate() throws UntranslatableException, SQLException {
    numberParameters();
    statement(statement.tree());
    return text.current();
  }

  /** Gives each parameter its number, since a translation may repeat or move those before it. */
  private void numberParameters() {
    new TreeWalker<RuntimeException>() {
      @Override
      public void expression(Expression node) {
        if (node.form() == Form.PARAMETER) {
          text.replace(node.span(), "?" + node.name());
        }
        super.expression(node);
      }
    }.statement(statement.tree());
  }

  private void statement(StatementTree tree) throws UntranslatableException, SQLException {
    translatesAll = scope == Scope.BODY || scope == Scope.EVERYTHING;
    if (tree instanceof StatementTree.Explain explain) {
      statement(explain.explained());
    } else if (tree instanceof StatementTree.Read read) {
      query(read.query(), true);
    } else if (tree instanceof StatementTree.Insert insert) {
      commonTables(insert.target());
      query(insert.rows(), false);
      tail(insert.upserts(), insert.returning());
    } else if (tree instanceof StatementTree.SearchedChange change) {
      change(change);
    } else if (tree instanceof StatementTree.Merge merge) {
      merge(merge);
    } else if (tree instanceof Definition.CreateView view) {
      query(view.query(), true);
    } else if (tree instanceof Definition.CreateTableAs table) {
      query(table.query(), true);
    } else if (tree instanceof Definition.CreateTrigger trigger) {
      trigger(trigger);
    } else if (scope == Scope.ANALYTICAL_FORMS) {
      expressions(outermostExpressions(tree));
    }
  }

  private void trigger(Definition.CreateTrigger trigger)
      throws UntranslatableException, SQLException {
    expression(trigger.when());
    for (StatementTree step : trigger.body()) {
      if (step instanceof StatementTree.Merge) {
        // Its translation begins with WITH, which SQLite does not allow there.
        throw new UntranslatableException("MERGE in a trigger; use INSERT … ON CONFLICT");
      }
      statement(step);
    }
  }

  private void change(StatementTree.SearchedChange change)
      throws UntranslatableException, SQLException {
    commonTables(change.target());
    comparesWithQuery = false;
    assignments(change.assignments());
    if (comparesWithQuery && change.from().isEmpty()) {
      Span last = change.assignments().get(change.assignments().size() - 1).span();
      text.replace(last, text.current(last) + " " + TwoPhaseUpdate.FROM);
    }
    for (Join join : change.from()) {
      if (join.source() instanceof QueryTree.Derived derived
          && (derived.lateral() || join.words().contains("APPLY"))) {
        // Its translation renames the columns that the assignments use.
        throw new UntranslatableException("UPDATE with LATERAL");
      }
    }
    from(change.from());
    expressions(change.clauses());
    tail(List.of(), change.returning());
  }

  private void merge(StatementTree.Merge merge) throws UntranslatableException, SQLException {
    commonTables(merge.target());
    String insert = new MergeStatement(rewriter, bridge, merge).translate();
    text.replace(
        merge.span(), merge.target().with().isEmpty() ? insert : insert.replaceFirst("^WITH", ","));
    tail(List.of(), merge.returning());
  }

  private void tail(List<Upsert> upserts, List<Output> returning)
      throws UntranslatableException, SQLException {
    translatesAll = scope == Scope.TAIL || scope == Scope.EVERYTHING;
    for (Upsert upsert : upserts) {
      assignments(upsert.assignments());
      expression(upsert.where());
    }
    for (Output output : returning) {
      expression(output.expression());
      KeptLabels.keep(output, text);
    }
  }

  private void commonTables(Target target) throws UntranslatableException, SQLException {
    for (CommonTable table : target.with()) {
      SqlNode query = rewriter.rewrite(bridge.query(table.query()));
      if (translatesAll || AnalyticalForms.firstIn(table.query()) != null) {
        text.replace(table.query().span(), rewriter.write(query));
      }
      rewriter.commonTables().declare(Bridge.commonTable(table, query));
    }
  }

  private void from(List<Join> joins) throws UntranslatableException, SQLException {
    if (joins.stream().anyMatch(join -> translatesAll || AnalyticalForms.firstIn(join) != null)) {
      Span span = joins.get(0).span().through(joins.get(joins.size() - 1).span());
      text.replace(span, rewriter.writeFrom(rewriter.rewrite(bridge.from(joins))));
    }
  }

  private void query(QueryTree query, boolean keepsLabels)
      throws UntranslatableException, SQLException {
    if (query != null && (translatesAll || AnalyticalForms.firstIn(query) != null)) {
      text.replace(query.span(), translated(bridge.query(query, keepsLabels)));
    }
  }

  private void assignments(List<Assignment> assignments)
      throws UntranslatableException, SQLException {
    expressions(assignments.stream().map(Assignment::value).toList());
  }

  private void expressions(List<Expression> nodes) throws UntranslatableException, SQLException {
    for (Expression node : nodes) {
      expression(node);
    }
  }

  private void expression(Expression node) throws UntranslatableException, SQLException {
    if (node == null) {
      return;
    }
    if (translatesAll) {
      text.replace(node.span(), translated(bridge.expression(node)));
    } else if (AnalyticalForms.of(node) != null) {
      text.replace(node.span(), "(" + translated(bridge.expression(node)) + ")");
    } else {
      expressions(node.operands());
      expressions(node.clauses());
      query(node.query(), false);
    }
  }

  private String translated(SqlNode node) throws UntranslatableException, SQLException {
    SqlNode rewritten = rewriter.rewrite(node);
    comparesWithQuery |= Quantified.comparesWithQuery(rewritten);
    return rewriter.write(rewritten);
  }

  private static List<Expression> outermostExpressions(StatementTree definition) {
    List<Expression> found = new ArrayList<>();
    new TreeWalker<RuntimeException>() {
      @Override
      public void expression(Expression node) {
        found.add(node);
      }
    }.statement(definition);
    return found;
  }
}
