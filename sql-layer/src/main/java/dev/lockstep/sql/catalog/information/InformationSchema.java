package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.bind.SchemaViews;
import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.function.SetFunction;
import dev.lockstep.sql.type.paraphrase.Name;
import dev.lockstep.sql.type.paraphrase.Paraphrases;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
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
      Pattern.compile(
          "(?i)pg_|reg(class|type|namespace|proc|role)|format_type|_description|(::|\\bAS\\s)\\s*oid|"
              + "has_\\w+_privilege|acldefault|"
              + NAME);

  /**
   * A view with this alias hides nothing. The driver needs that for the metadata that pgjdbc takes
   * from {@code pg_catalog}, which is open to all. Older nodes accept the alias too.
   */
  private static final String LISTS_ALL = "lockstep_all";

  private static final Set<String> SEQUENCE_CALLS = Set.of("nextval", "currval", "setval");

  /** Where a query reads a view. */
  private record Place(QueryTree.Select select, QueryTree.Join join) {}

  private final Catalog catalog;
  private final boolean isStored;
  private final Set<String> names = new TreeSet<>(SqlNames.ORDER);
  private final Set<Expression> lookups = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<Expression> vectors = Collections.newSetFromMap(new IdentityHashMap<>());

  /** The results of the queries after EXISTS. A star among them needs no column. */
  private final Set<Expression> unread = Collections.newSetFromMap(new IdentityHashMap<>());

  private final List<QueryTree.Named> views = new ArrayList<>();
  private final Map<QueryTree.Named, Place> places = new IdentityHashMap<>();
  private final OidValues oids = new OidValues(() -> ObjectLookup.everything(schema()));
  private final Map<QueryTree.Named, View<?>> built = new IdentityHashMap<>();
  private boolean needsAllColumns;

  /** Null until a view or a lookup needs it. */
  private DescribedSchema described;

  private InformationSchema(StatementTree tree, Catalog catalog) {
    this.catalog = catalog;
    this.isStored = tree instanceof Definition && !(tree instanceof Definition.CreateTableAs);
    statement(tree);
  }

  /** Returns the views for one statement, or null if it names none. */
  public static InformationSchema of(ParsedStatement statement, Catalog catalog) {
    if (!MENTION.matcher(statement.sql()).find()) {
      return null;
    }
    InformationSchema found = new InformationSchema(statement.tree(), catalog);
    return found.views.isEmpty() && found.lookups.isEmpty() ? null : found;
  }

  /** Whether a name in FROM means a view of either schema, unless the user has such a table. */
  public static boolean describes(QueryTree.Named table) {
    return SqlNames.same(NAME, table.schema())
        || (CatalogViews.has(CatalogViews.NAME, table.name())
            && (table.schema() == null || SqlNames.same(CatalogViews.NAME, table.schema())));
  }

  /** Whether the translation holds rows of the catalog. */
  public boolean wasRead() {
    return described != null;
  }

  @Override
  public Template queryOf(QueryTree.Named table, List<Name> columns)
      throws StatementException, SQLException {
    // A user's table keeps its meaning, even if it is called pg_class.
    if (!describes(table) || (table.schema() == null && catalog.isUsed(table.name()))) {
      return null;
    }
    String owner = ownerOf(table);
    if (isStored) {
      throw Refusal.unsupported("a view or trigger cannot read " + owner + "; query it directly")
          .at(table.span());
    }
    if (!CatalogViews.has(owner, table.name())) {
      throw Refusal.unsupported(
              NAME
                  + "."
                  + SqlNames.lower(table.name())
                  + " is not supported; use sqlite_schema, or JDBC's metadata")
          .at(table.span());
    }
    View<?> view = view(table);
    View.Use use = new View.Use(names, needsAllColumns, listsAll(table));
    Template query = Paraphrases.renamed(view.subquery(use, schema()), columns);
    noteOids(view, query);
    return query;
  }

  private boolean listsAll(QueryTree.Named table) {
    Place place = places.get(table);
    return place != null && SqlNames.same(LISTS_ALL, place.join().name());
  }

  /** Lets {@link #oids} recognise the columns of OIDs in a view's query. */
  private void noteOids(View<?> view, Template query) {
    new TreeWalker<RuntimeException>() {
      @Override
      protected void select(QueryTree.Select select) {
        for (QueryTree.Output output : select.outputs()) {
          List<Oid> values = output.alias() == null ? null : view.oidsIn(output.alias());
          if (values != null) {
            oids.addColumn(output.alias(), output.expression(), values);
          }
        }
        super.select(select);
      }
    }.expression(query.body());
  }

  private static String ownerOf(QueryTree.Named table) {
    return table.schema() == null ? CatalogViews.NAME : SqlNames.lower(table.schema());
  }

  private View<?> view(QueryTree.Named table) throws StatementException, SQLException {
    if (!built.containsKey(table)) {
      DescribedSchema wanted = schema().limitedTo(filterOf(table));
      built.put(table, CatalogViews.named(ownerOf(table), SqlNames.lower(table.name()), wanted));
    }
    return built.get(table);
  }

  private TableFilter filterOf(QueryTree.Named table) throws StatementException, SQLException {
    Place place = places.get(table);
    TableFilter.Columns columns = CatalogViews.tableColumns(table.name());
    return place == null || columns == null
        ? TableFilter.ALL
        : TableFilter.of(
            place.select(),
            place.join(),
            columns,
            node -> ObjectLookup.constantRelation(node, schema()),
            catalog.schema());
  }

  @Override
  public boolean defines(Expression node) {
    return lookups.contains(node)
        || (!views.isEmpty()
            && (vectors.contains(node) || SequenceViews.isGreatest(node) || isCastToName(node)));
  }

  /** Whether this is a cast to one of the types in which PostgreSQL's catalog holds texts. */
  private static boolean isCastToName(Expression node) {
    return (node.form() == Form.CAST || node.form() == Form.POSTFIX_CAST)
        && (SqlNames.same(node.name(), "name") || node.name().equals("\"char\""));
  }

  @Override
  public Template definitionOf(Expression node, List<Bound> operands)
      throws StatementException, SQLException {
    return Template.of(sqlOf(node, operands));
  }

  private String sqlOf(Expression node, List<Bound> operands)
      throws StatementException, SQLException {
    if (vectors.contains(node)) {
      return Vectors.definitionOf(node);
    } else if (isCastToName(node)) {
      return "CAST(?1 AS TEXT)";
    } else if (!lookups.contains(node)) {
      return SequenceViews.GREATEST;
    }
    return CatalogFunctions.isCall(node)
        ? CatalogFunctions.definitionOf(new CatalogCall(node, operands, oids, schema()))
        : ObjectLookup.of(node).sql(operands.get(0), oids, schema());
  }

  @Override
  public Map<Integer, Template> conversionsOf(List<Compared> values)
      throws StatementException, SQLException {
    Map<Integer, Template> templates = new HashMap<>();
    List<String> conversions = oids.conversionsOf(values);
    for (int i = 0; i < conversions.size(); i++) {
      if (conversions.get(i) != null) {
        templates.put(i, Template.of(conversions.get(i)));
      }
    }
    return templates;
  }

  @Override
  public SetFunction functionOf(QueryTree.Named call) {
    return !views.isEmpty()
            && SqlNames.same("generate_subscripts", call.name())
            && call.arguments().stream().limit(1).anyMatch(Vectors::isVector)
        ? Vectors.SUBSCRIPTS
        : null;
  }

  private DescribedSchema schema() throws StatementException, SQLException {
    if (described == null) {
      described = new DescribedSchema(catalog, TableFilter.ALL);
    }
    return described;
  }

  @Override
  protected void select(QueryTree.Select select) {
    for (QueryTree.Join join : select.from()) {
      if (join.source() instanceof QueryTree.Named named && describes(named)) {
        places.put(named, new Place(select, join));
      }
    }
    super.select(select);
  }

  @Override
  protected void commonTable(QueryTree.CommonTable table) {
    if (table.query().selects().size() > 1) {
      oids.expectRecursion();
    }
    super.commonTable(table);
  }

  @Override
  protected void join(QueryTree.Join join) {
    if (join.source() instanceof QueryTree.Named named) {
      if (describes(named)) {
        views.add(named);
      } else if (Vectors.ignoresSubscripts(named.name())) {
        named.arguments().stream().filter(Vectors::isVector).forEach(vectors::add);
      }
    }
    needsAllColumns |= join.natural() || !join.columns().isEmpty();
    names.addAll(join.using());
    super.join(join);
  }

  @Override
  public void expression(Expression node) {
    if (node.form() == Form.EXISTS && onlyCountsRows(node.query())) {
      node.query().selects().get(0).outputs().forEach(each -> unread.add(each.expression()));
    }
    super.expression(node);
    needsAllColumns |= node.form() == Form.STAR && !unread.contains(node);
    if (Vectors.takesArrays(node)) {
      node.operands().stream().filter(Vectors::isVector).forEach(vectors::add);
    }
    if (Vectors.isElement(node)) {
      vectors.add(node);
    } else if (node.form() == Form.COLUMN) {
      names.add(node.name());
    } else if (!isStored && (ObjectLookup.of(node) != null || CatalogFunctions.isCall(node))) {
      lookups.add(node);
    } else if (node.form() == Form.CALL && SEQUENCE_CALLS.contains(node.name())) {
      // These functions read the name in nextval('s'::regclass) themselves.
      node.operands().forEach(lookups::remove);
    }
  }

  /** Whether a query has the same number of rows whatever its results are. */
  private static boolean onlyCountsRows(QueryTree query) {
    QueryTree.Select select = query.selects().get(0);
    return query.selects().size() == 1
        && query.orderBy().isEmpty()
        && select.groupBy().isEmpty()
        && select.distinctOn().isEmpty()
        && !select.distinct();
  }
}
