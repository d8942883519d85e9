package dev.lockstep.sql.translate.information;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.text.ClientTokens;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Replaces each view of {@code information_schema} with a subquery that holds its rows. A
 * translation is made for one version of the schema, so the rows are constants. Replicas need no
 * knowledge of the views, and nothing is stored.
 */
public final class InformationSchema extends TreeWalker<RuntimeException> {
  public static final String NAME = "information_schema";

  private static final Pattern MENTION = Pattern.compile("(?i)" + NAME);

  private final Words words;
  private final EditedText edited;
  private final List<QueryTree.Join> uses = new ArrayList<>();
  private boolean needsAllColumns;

  private InformationSchema(String sql) {
    words = new Words(sql, ClientTokens.of(sql));
    edited = new EditedText(sql);
  }

  /** Returns a statement that reads no view of the information schema. */
  public static String expand(ParsedStatement statement, Connection schema)
      throws StatementException, SQLException {
    if (!MENTION.matcher(statement.sql()).find()) {
      return statement.sql();
    }
    InformationSchema expansion = new InformationSchema(statement.sql());
    StatementTree tree = statement.tree();
    expansion.statement(tree);
    if (expansion.uses.isEmpty()) {
      return statement.sql();
    } else if (tree instanceof Definition && !(tree instanceof Definition.CreateTableAs)) {
      throw Refusal.unsupported("a view or trigger cannot read " + NAME + "; query it directly")
          .at(expansion.uses.get(0).span());
    }
    DescribedSchema described = new DescribedSchema(schema);
    for (QueryTree.Join use : expansion.uses) {
      expansion.replace(use, described);
    }
    return expansion.edited.current();
  }

  @Override
  protected void join(QueryTree.Join join) {
    if (join.source() instanceof QueryTree.Named named && SqlNames.same(NAME, named.schema())) {
      uses.add(join);
    }
    needsAllColumns |= join.natural() || !join.columns().isEmpty();
    super.join(join);
  }

  @Override
  protected void output(QueryTree.Output output) {
    needsAllColumns |= output.expression().form() == Expression.Form.STAR;
    super.output(output);
  }

  @Override
  public void expression(Expression node) {
    if (node.detail() instanceof Detail.Column column && SqlNames.same(NAME, column.schema())) {
      Words.Range range = words.range(node.span());
      edited.replace(node.span(), words.text(range.begin() + 2, range.end()));
    }
    super.expression(node);
  }

  private void replace(QueryTree.Join use, DescribedSchema schema)
      throws StatementException, SQLException {
    int last = words.range(use.span()).begin() + 2;
    Span span = new Span(use.span().start(), words.tokens().get(last).end());
    String name = SqlNames.lower(words.unquoted(last));
    View<?> view =
        switch (name) {
          case "schemata" -> RelationViews.schemata();
          case "tables" -> RelationViews.tables(schema);
          case "views" -> RelationViews.views(schema);
          case "columns" -> RelationViews.columns(schema);
          case "sequences" -> RelationViews.sequences(schema);
          case "table_constraints" -> ConstraintViews.all(schema);
          case "key_column_usage" -> ConstraintViews.keyColumns(schema);
          case "referential_constraints" -> ConstraintViews.references(schema);
          case "constraint_column_usage" -> ConstraintViews.usedColumns(schema);
          case "check_constraints" -> ConstraintViews.checks(schema);
          default ->
              throw Refusal.unsupported(
                      NAME
                          + "."
                          + name
                          + " is not supported; use sqlite_schema, or JDBC's metadata")
                  .at(span);
        };
    edited.replace(
        span, view.subquery(this::mayUse) + (use.alias() == null ? " AS " + Words.name(name) : ""));
  }

  private boolean mayUse(String column) {
    return needsAllColumns
        || IntStream.range(0, words.size()).anyMatch(i -> SqlNames.same(column, words.unquoted(i)));
  }
}
