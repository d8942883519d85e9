package dev.lockstep.sql.information;

import dev.lockstep.sql.bind.SchemaViews;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Defines each view of {@code information_schema} and {@code pg_catalog} by a query that holds its
 * rows. A translation is made for one version of the schema, so the rows are constants. Replicas
 * need no knowledge of the views, and nothing is stored.
 */
public final class InformationSchema extends TreeWalker<RuntimeException> implements SchemaViews {
  public static final String NAME = "information_schema";

  private static final Pattern MENTION =
      Pattern.compile("(?i)pg_|reg(class|type|namespace)|" + NAME);
  private static final Set<String> SEQUENCE_CALLS = Set.of("nextval", "currval", "setval");

  private final Connection connection;
  private final boolean isStored;
  private final Set<String> names = new TreeSet<>(SqlNames.ORDER);
  private final Set<Expression> lookups = Collections.newSetFromMap(new IdentityHashMap<>());
  private boolean namesView;
  private boolean needsAllColumns;

  /** Null until a view or a lookup needs it. */
  private DescribedSchema described;

  private InformationSchema(StatementTree tree, Connection connection) {
    this.connection = connection;
    this.isStored = tree instanceof Definition && !(tree instanceof Definition.CreateTableAs);
    statement(tree);
  }

  /** Returns the views for one statement, or null if it names none. */
  public static InformationSchema of(ParsedStatement statement, Connection connection) {
    if (!MENTION.matcher(statement.sql()).find()) {
      return null;
    }
    InformationSchema views = new InformationSchema(statement.tree(), connection);
    return views.namesView || !views.lookups.isEmpty() ? views : null;
  }

  /** Whether a name in FROM means a view of either schema, unless the user has such a table. */
  public static boolean describes(QueryTree.Named table) {
    return SqlNames.same(NAME, table.schema())
        || (CatalogViews.has(table.name())
            && (table.schema() == null || SqlNames.same(CatalogViews.NAME, table.schema())));
  }

  /** Whether the translation holds rows of the catalog. */
  public boolean wasRead() {
    return described != null;
  }

  @Override
  public String queryOf(QueryTree.Named table) throws StatementException, SQLException {
    // A user's table keeps its meaning, even if it is called pg_class.
    if (!describes(table)
        || (table.schema() == null && new Catalog(connection).isUsed(table.name()))) {
      return null;
    }
    String owner = table.schema() == null ? CatalogViews.NAME : SqlNames.lower(table.schema());
    if (isStored) {
      throw Refusal.unsupported("a view or trigger cannot read " + owner + "; query it directly")
          .at(table.span());
    }
    View<?> view =
        owner.equals(NAME)
            ? view(table)
            : CatalogViews.named(SqlNames.lower(table.name()), schema());
    return view.subquery(
        column -> needsAllColumns || names.contains(column),
        schema().catalog().databaseName().orElse(View.CATALOG));
  }

  private View<?> view(QueryTree.Named table) throws StatementException, SQLException {
    DescribedSchema schema = schema();
    String name = SqlNames.lower(table.name());
    return switch (name) {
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
                  NAME + "." + name + " is not supported; use sqlite_schema, or JDBC's metadata")
              .at(table.span());
    };
  }

  @Override
  public String definitionOf(Expression node) throws StatementException, SQLException {
    return lookups.contains(node) ? ObjectLookup.of(node).sql("?1", schema()) : null;
  }

  private DescribedSchema schema() throws StatementException, SQLException {
    if (described == null) {
      described = new DescribedSchema(connection);
    }
    return described;
  }

  @Override
  protected void join(QueryTree.Join join) {
    namesView |= join.source() instanceof QueryTree.Named named && describes(named);
    needsAllColumns |= join.natural() || !join.columns().isEmpty();
    names.addAll(join.using());
    super.join(join);
  }

  @Override
  public void expression(Expression node) {
    super.expression(node);
    needsAllColumns |= node.form() == Form.STAR;
    if (node.form() == Form.COLUMN) {
      names.add(node.name());
    } else if (!isStored && ObjectLookup.of(node) != null) {
      lookups.add(node);
    } else if (node.form() == Form.CALL && SEQUENCE_CALLS.contains(node.name())) {
      // These functions read the name in nextval('s'::regclass) themselves.
      node.operands().forEach(lookups::remove);
    }
  }
}
