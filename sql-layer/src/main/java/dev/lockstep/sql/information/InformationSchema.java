package dev.lockstep.sql.information;

import dev.lockstep.sql.catalog.Catalog;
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
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Replaces each view of {@code information_schema} and {@code pg_catalog} with a subquery that
 * holds its rows. A translation is made for one version of the schema, so the rows are constants.
 * Replicas need no knowledge of the views, and nothing is stored.
 */
public final class InformationSchema extends TreeWalker<RuntimeException> {
  public static final String NAME = "information_schema";

  private static final Pattern MENTION =
      Pattern.compile("(?i)pg_|reg(class|type|namespace)|" + NAME);
  private static final Set<String> SEQUENCE_CALLS = Set.of("nextval", "currval", "setval");

  private final Words words;
  private final EditedText edited;
  private final List<QueryTree.Join> uses = new ArrayList<>();
  private final List<ObjectLookup> lookups = new ArrayList<>();
  private final List<Span> unlabelled = new ArrayList<>();
  private final Set<String> commonTables = new TreeSet<>(SqlNames.ORDER);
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
    expansion.omitOwnTables(schema);
    boolean isStored = tree instanceof Definition && !(tree instanceof Definition.CreateTableAs);
    if (expansion.uses.isEmpty() && (isStored || expansion.lookups.isEmpty())) {
      return statement.sql();
    } else if (isStored) {
      QueryTree.Join use = expansion.uses.get(0);
      throw Refusal.unsupported(
              "a view or trigger cannot read " + schemaOf(use) + "; query it directly")
          .at(use.span());
    }
    return expansion.replaceAll(new DescribedSchema(schema));
  }

  /** Whether a name in FROM means a view of either schema, unless the user has such a table. */
  public static boolean describes(QueryTree.Named table) {
    return SqlNames.same(NAME, table.schema())
        || (CatalogViews.has(table.name())
            && (table.schema() == null || SqlNames.same(CatalogViews.NAME, table.schema())));
  }

  private static String schemaOf(QueryTree.Join use) {
    String schema = ((QueryTree.Named) use.source()).schema();
    return schema == null ? CatalogViews.NAME : SqlNames.lower(schema);
  }

  /** A user's table keeps its meaning, even if it is called pg_class. */
  private void omitOwnTables(Connection schema) throws SQLException {
    for (QueryTree.Join use : List.copyOf(uses)) {
      QueryTree.Named named = (QueryTree.Named) use.source();
      if (named.schema() == null
          && (commonTables.contains(named.name()) || new Catalog(schema).isUsed(named.name()))) {
        uses.remove(use);
      }
    }
  }

  private String replaceAll(DescribedSchema schema) throws StatementException, SQLException {
    for (QueryTree.Join use : uses) {
      replace(use, schema);
    }
    for (ObjectLookup lookup : lookups) {
      Expression node = lookup.node();
      String label = unlabelled.contains(node.span()) ? " AS " + lookup.label() : "";
      edited.replace(
          node.span(), lookup.sql(edited.current(node.operand(0).span()), schema) + label);
    }
    return edited.current();
  }

  @Override
  protected void commonTable(QueryTree.CommonTable table) {
    commonTables.add(table.name());
    super.commonTable(table);
  }

  @Override
  protected void select(QueryTree.Select select) {
    for (QueryTree.Output output : select.outputs()) {
      if (!select.isValues() && output.alias() == null) {
        unlabelled.add(output.span());
      }
    }
    super.select(select);
  }

  @Override
  protected void join(QueryTree.Join join) {
    if (join.source() instanceof QueryTree.Named named && describes(named)) {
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
    if (node.detail() instanceof Detail.Column column
        && (SqlNames.same(NAME, column.schema())
            || SqlNames.same(CatalogViews.NAME, column.schema()))) {
      Words.Range range = words.range(node.span());
      edited.replace(node.span(), words.text(range.begin() + 2, range.end()));
    }
    super.expression(node);
    ObjectLookup lookup = ObjectLookup.of(node);
    if (lookup != null) {
      lookups.add(lookup);
    } else if (node.form() == Expression.Form.CALL && SEQUENCE_CALLS.contains(node.name())) {
      // Later stages read the name in nextval('s'::regclass).
      lookups.removeIf(each -> node.operands().contains(each.node()));
    }
  }

  private void replace(QueryTree.Join use, DescribedSchema schema)
      throws StatementException, SQLException {
    int last = words.afterName(words.range(use.span()).begin()) - 1;
    Span span = new Span(use.span().start(), words.tokens().get(last).end());
    String name = SqlNames.lower(words.unquoted(last));
    View<?> view =
        schemaOf(use).equals(CatalogViews.NAME)
            ? CatalogViews.named(name, schema)
            : switch (name) {
              case "schemata" -> RelationViews.schemata();
              case "tables" -> RelationViews.tables(schema);
              case "views" -> RelationViews.views(schema);
              case "columns" -> RelationViews.columns(schema);
              case "sequences" -> RelationViews.sequences(schema);
              case "routines" -> new RoutineViews(schema.catalog()).routines();
              case "parameters" -> new RoutineViews(schema.catalog()).parameters();
              case "triggers" -> new RoutineViews(schema.catalog()).triggers();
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
        span,
        view.subquery(this::mayUse, schema.catalog().databaseName().orElse(View.CATALOG))
            + (use.alias() == null ? " AS " + Words.name(name) : ""));
  }

  private boolean mayUse(String column) {
    return needsAllColumns
        || IntStream.range(0, words.size()).anyMatch(i -> SqlNames.same(column, words.unquoted(i)));
  }
}
