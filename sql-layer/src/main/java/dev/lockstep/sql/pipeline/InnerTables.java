package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.legacy.LateralRows;
import dev.lockstep.sql.lower.AddedQueries;
import dev.lockstep.sql.pipeline.statement.InsertTarget;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Finds the tables in the FROM clause of a view or subquery, which a locking clause locks too, and
 * the names under which their columns show outside. As in PostgreSQL, a table that is only read by
 * a common table, a function or an expression does not count.
 */
final class InnerTables {
  /** One use of a table. */
  static final class Use {
    final InsertTarget table;

    /** The outer name of each column that shows unchanged, by its lower-case name in the table. */
    final Map<String, String> shown = new HashMap<>();

    private Use(InsertTarget table) {
      this.table = table;
    }
  }

  /** A column of a FROM item; {@code use} is null unless it is a table's {@code column}. */
  private record Column(String name, Use use, String column) {
    Column named(String other) {
      return new Column(other, use, column);
    }
  }

  /**
   * An item of a FROM clause.
   *
   * @param isComplete whether {@code columns} is all that a star gives, and not just its beginning
   */
  private record Item(String alias, List<Column> columns, boolean isComplete, List<Use> uses) {
    static Item withoutTables(String alias) {
      return new Item(alias, List.of(), false, List.of());
    }

    Item withNames(List<String> names) {
      List<Column> renamed = new ArrayList<>();
      for (String name : names) {
        int index = renamed.size();
        renamed.add(
            index < columns.size() ? columns.get(index).named(name) : new Column(name, null, null));
      }
      return names.isEmpty() ? this : new Item(alias, renamed, true, uses);
    }
  }

  /** How the names of the common tables begin that a translation puts in place of a subquery. */
  private static final String ADDED = "lockstep_";

  private final Catalog catalog;

  private InnerTables(Catalog catalog) {
    this.catalog = catalog;
  }

  /**
   * Returns the tables of a view or subquery.
   *
   * @param common the common tables that it can see, by their lower-case names
   * @throws StatementException if its rows do not stand for rows of these tables
   */
  static List<Use> of(QueryTree.Join join, Map<String, CommonTable> common, Catalog catalog)
      throws StatementException, SQLException {
    List<Use> uses = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (Item item : new InnerTables(catalog).items(List.of(join), common)) {
      uses.addAll(item.uses);
      for (Column column : item.columns) {
        if (column.name != null && names.add(SqlNames.lower(column.name)) && column.use != null) {
          column.use.shown.putIfAbsent(SqlNames.lower(column.column), column.name);
        }
      }
    }
    return uses;
  }

  /** Adds the common tables that a query defines to those around it. */
  static Map<String, CommonTable> commonTablesIn(QueryTree query, Map<String, CommonTable> outer) {
    Map<String, CommonTable> all = new HashMap<>(outer);
    query.with().forEach(table -> all.put(SqlNames.lower(table.name()), table));
    return all;
  }

  private List<Item> items(List<QueryTree.Join> joins, Map<String, CommonTable> common)
      throws StatementException, SQLException {
    List<Item> items = new ArrayList<>();
    for (QueryTree.Join join : joins) {
      if (join.source() instanceof QueryTree.Nested nested) {
        items.addAll(items(nested.joins(), common));
        continue;
      }
      Item item =
          switch (join.source()) {
            case QueryTree.Derived derived -> query(derived.query(), join.name(), common);
            case QueryTree.Named named -> named(named, join.name(), common);
            default -> Item.withoutTables(join.name());
          };
      items.add(item);
    }
    return items;
  }

  private Item named(QueryTree.Named named, String alias, Map<String, CommonTable> common)
      throws StatementException, SQLException {
    QueryTree lateral = LateralRows.queryOf(named);
    if (lateral != null && !query(lateral, alias, common).uses.isEmpty()) {
      throw refusal("a LATERAL subquery");
    }
    String name = SqlNames.lower(named.name());
    if (named.schema() != null || !common.containsKey(name)) {
      return relation(named.name(), alias);
    } else if (!name.startsWith(ADDED)) {
      return Item.withoutTables(alias);
    }
    // Without its own name, a recursive table is no table at all.
    Map<String, CommonTable> others = new HashMap<>(common);
    CommonTable added = others.remove(name);
    return query(added.query(), alias, others).withNames(added.columns());
  }

  static StatementException refusal(String source) {
    return Refusal.unsupported(
        "FOR UPDATE of " + source + "; name the tables to lock with FOR UPDATE OF");
  }

  private Item relation(String name, String alias) throws StatementException, SQLException {
    CatalogTable found = catalog.table(name);
    if (found != null && found.view() != null) {
      return query(found.viewQuery(), alias, Map.of())
          .withNames(found.columns().stream().map(CatalogTable.Column::name).toList());
    }
    InsertTarget table = found == null ? null : InsertTarget.ofTable(catalog.connection(), name);
    if (table == null || table.keyColumns().isEmpty()) {
      return Item.withoutTables(alias);
    }
    Use use = new Use(table);
    List<Column> columns =
        table.columns().stream().map(each -> new Column(each.label(), use, each.label())).toList();
    return new Item(alias, columns, true, List.of(use));
  }

  private Item query(QueryTree query, String alias, Map<String, CommonTable> outer)
      throws StatementException, SQLException {
    Map<String, CommonTable> common = commonTablesIn(query, outer);
    List<Item> items = new ArrayList<>();
    for (QueryTree.Select select : query.selects()) {
      items.addAll(items(select.from(), common));
    }
    List<Use> uses = items.stream().flatMap(item -> item.uses.stream()).toList();
    boolean isLimited = !query.limits().isEmpty() && !AddedQueries.isFence(query);
    if (!uses.isEmpty() && (!LockRequest.hasRowsOfSources(query) || isLimited)) {
      throw refusal("a view or subquery with DISTINCT, GROUP BY, aggregates, UNION or LIMIT");
    }
    QueryTree.Select select = query.selects().getFirst();
    List<Column> columns = new ArrayList<>();
    for (QueryTree.Output output : select.outputs()) {
      Expression value = output.expression().bare();
      List<Item> sources = items.stream().filter(item -> mayBeOf(item, value)).toList();
      if (value.form() != Expression.Form.STAR) {
        columns.add(columnOf(value, output.alias(), sources));
        continue;
      }
      for (Item item : sources) {
        columns.addAll(item.columns);
        if (!item.isComplete || (value.qualifier() == null && mergesColumns(select.from()))) {
          return new Item(alias, columns, false, uses);
        }
      }
    }
    return new Item(alias, columns, true, uses);
  }

  private static boolean mayBeOf(Item item, Expression column) {
    return column.qualifier() == null
        || (item.alias != null && SqlNames.same(item.alias, column.qualifier()));
  }

  /** Whether a star gives some columns of two joined items only once. */
  private static boolean mergesColumns(List<QueryTree.Join> joins) {
    return joins.stream()
        .anyMatch(join ->
            join.natural()
                || !join.using().isEmpty()
                || (join.source() instanceof QueryTree.Nested nested
                    && mergesColumns(nested.joins())));
  }

  private static Column columnOf(Expression value, String alias, List<Item> sources) {
    if (value.form() != Expression.Form.COLUMN) {
      return new Column(alias, null, null);
    }
    String name = Objects.requireNonNullElse(alias, value.name());
    return sources.stream()
        .flatMap(item -> item.columns.stream())
        .filter(column -> column.name != null && SqlNames.same(column.name, value.name()))
        .findFirst()
        .map(column -> column.named(name))
        .orElse(new Column(name, null, null));
  }
}
