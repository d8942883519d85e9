package dev.lockstep.sql.lower;

import dev.lockstep.sql.lower.Relation.Column;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Resolves the table and column names that an expression can use. A name is looked up first in the
 * expression's own query, and then in the enclosing queries.
 */
final class NameScope {
  private static final Set<String> ROWID = Set.of("rowid", "oid", "_rowid_");

  /** A table or subquery of the FROM clause. */
  record Entry(String alias, Relation relation) {}

  private final NameScope outer;
  private final List<Entry> entries = new ArrayList<>();
  private final Map<String, CommonTableType> commonTables = new HashMap<>();

  /**
   * The columns that can be referenced without a table name. A column named in a join's USING
   * clause appears only once.
   */
  private final List<Column> columns = new ArrayList<>();

  /** The FROM item of each element of {@link #columns}. */
  private final List<Entry> columnSources = new ArrayList<>();

  /** The FROM items that supply the USING columns of RIGHT and FULL joins, by lower-case name. */
  private final Map<String, Entry> joinColumnSources = new HashMap<>();

  /** The columns and aggregates of this query that its subqueries use, by offset in the SQL. */
  private final NavigableMap<Integer, Expression> subqueryUses = new TreeMap<>();

  /** The aggregates that belong to an enclosing query. All scopes of a statement share the set. */
  private final Set<Span> outerAggregates;

  private Relation aliases = Relation.UNKNOWN;
  private boolean complete = true;

  /** Whether a select list or a SET clause is being rewritten. No index serves those. */
  boolean computesResults;

  /** The query's WHERE condition, or null. */
  private Expression where;

  /**
   * Creates an empty scope.
   *
   * @param outer the enclosing scope, or null at the top level of a statement
   */
  NameScope(NameScope outer) {
    this.outer = outer;
    this.outerAggregates = outer == null ? new HashSet<>() : outer.outerAggregates;
  }

  /**
   * Adds a table or subquery of the FROM clause to this scope.
   *
   * @param merged the join columns of USING or NATURAL, whose unqualified names keep referring to
   *     an earlier table
   */
  void add(String alias, Relation relation, List<String> merged) {
    addQualified(alias, relation);
    complete &= relation.complete();
    for (Column column : relation.columns()) {
      if (merged.stream().noneMatch(name -> SqlNames.same(name, column.name()))) {
        columns.add(column);
        columnSources.add(entries.get(entries.size() - 1));
      }
    }
  }

  /**
   * Adds a table whose columns can be referenced only with the table's name, such as {@code new.id}
   * in a trigger or {@code excluded.id} in an upsert.
   */
  void addQualified(String alias, Relation relation) {
    entries.add(new Entry(alias, relation));
  }

  /** Makes the tables inside a parenthesized join visible. */
  void addQualified(NameScope nested) {
    // The parenthesized join may itself be part of an outer join, which can fill its columns with
    // NULL. So treat them all as nullable.
    nested.entries.forEach(entry -> addQualified(entry.alias(), entry.relation().nullable()));
  }

  /**
   * Records that a USING column of the last join does not come from the left table. A RIGHT join
   * takes the value from the right table, and a FULL join from either table.
   */
  void redirectJoinColumn(String name, boolean fullJoin) {
    Entry right = entries.get(entries.size() - 1);
    Entry either = new Entry(null, new Relation(List.of(new Column(name, OperandType.ANY)), true));
    joinColumnSources.put(SqlNames.lower(name), fullJoin ? either : right);
  }

  /** Returns a column reference for each column of {@code *} or {@code table.*}. */
  List<Expression> expand(Expression star) {
    List<Column> all = relation(star.qualifier()).columns();
    List<Expression> references = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (int i = 0; i < all.size(); i++) {
      String name = all.get(i).name();
      boolean repeated = !names.add(SqlNames.lower(name));
      String qualifier =
          repeated && star.qualifier() == null ? columnSources.get(i).alias() : star.qualifier();
      if (!all.get(i).hidden()) {
        references.add(Expression.ofName(Form.COLUMN, star.span(), qualifier, name));
      }
    }
    return references;
  }

  /** Tells an enclosing query if the node is one of that query's columns or aggregates. */
  void noteUse(Expression node) {
    boolean isAggregate = Grouping.isAggregate(node);
    if (!isAggregate && node.form() != Form.COLUMN) {
      return;
    }
    NameScope owner = this;
    while (owner != null && !node.contains(owner::mayDefine)) {
      owner = owner.outer;
    }
    if (owner != null && owner != this) {
      owner.subqueryUses.put(node.span().start(), node);
      if (isAggregate) {
        outerAggregates.add(node.span());
      }
    }
  }

  /** Returns whether the node may read a column or alias of this query, as any subquery may. */
  boolean mayDefine(Expression node) {
    return node.query() != null
        || (node.form() == Form.COLUMN
            && (resolveLocally(node.qualifier(), node.name()) != null
                || !relation(node.qualifier()).complete()));
  }

  /** Returns whether the node is an aggregate over the rows of the query in which it stands. */
  boolean isLocalAggregate(Expression node) {
    return Grouping.isAggregate(node) && !outerAggregates.contains(node.span());
  }

  /** Returns this query's aggregates, and its columns outside them, that a subquery uses. */
  List<Expression> usedBy(Expression subquery) {
    List<Expression> uses = new ArrayList<>();
    int end = 0;
    for (Expression use :
        subqueryUses.subMap(subquery.span().start(), subquery.span().end()).values()) {
      if (use.span().start() >= end) {
        uses.add(use);
        end = use.span().end();
      }
    }
    return uses;
  }

  void retype(Column column, OperandType type) {
    columns.set(columns.indexOf(column), column.withType(type));
  }

  /**
   * Makes the select list's column aliases resolvable in this scope, so that later clauses can use
   * them, as in {@code SELECT a + b AS total … ORDER BY total}.
   */
  void setAliases(Relation results) {
    aliases = results;
  }

  void setWhere(Expression condition) {
    where = condition;
  }

  /**
   * Returns whether the expression is a column that cannot be NULL in this query, because of a NOT
   * NULL constraint or the WHERE clause.
   */
  boolean isNotNull(Expression value) {
    Expression name = value.bare();
    Column column =
        name.form() == Expression.Form.COLUMN ? resolve(name.qualifier(), name.name()) : null;
    return column != null && isNotNull(name.qualifier(), column);
  }

  boolean isNotNull(String qualifier, Column column) {
    return column.notNull()
        || (where != null && NullOrder.excludesNull(where, qualifier, column.name()));
  }

  void addCommonTable(String name, CommonTableType table) {
    commonTables.put(SqlNames.lower(name), table);
  }

  /** Returns the common table expression with this name, or null if no WITH clause defines it. */
  CommonTableType commonTable(String name) {
    CommonTableType table = commonTables.get(SqlNames.lower(name));
    return table != null || outer == null ? table : outer.commonTable(name);
  }

  /**
   * Returns the columns of the FROM item with the given name or alias, or the columns of all FROM
   * items if {@code qualifier} is null.
   */
  Relation relation(String qualifier) {
    if (qualifier == null) {
      return new Relation(columns, complete);
    }
    List<Column> found = new ArrayList<>();
    boolean known = true;
    for (Entry entry : entries) {
      if (SqlNames.same(qualifier, entry.alias())) {
        found.addAll(entry.relation().columns());
        known &= entry.relation().complete();
      }
    }
    return new Relation(found, known);
  }

  /**
   * Returns the table or subquery in this query's FROM clause that has the named column, or null if
   * there is none.
   *
   * @param qualifier the table name or alias written before the column name, or null
   */
  Entry sourceOf(String qualifier, String name) {
    if (qualifier == null && joinColumnSources.containsKey(SqlNames.lower(name))) {
      return joinColumnSources.get(SqlNames.lower(name));
    }
    for (Entry entry : entries) {
      if ((qualifier == null || SqlNames.same(qualifier, entry.alias()))
          && entry.relation().column(name) != null) {
        return entry;
      }
    }
    return null;
  }

  /** Returns the columns of a FROM item of this query or an enclosing one, or null. */
  Relation table(String alias) {
    for (Entry entry : entries) {
      if (SqlNames.same(alias, entry.alias())) {
        return entry.relation();
      }
    }
    return outer == null ? null : outer.table(alias);
  }

  /** Returns whether the node refers to the named column of a FROM item. */
  boolean isColumn(Expression node, Entry source, String name) {
    return node.form() == Expression.Form.COLUMN
        && SqlNames.same(node.name(), name)
        && Objects.equals(sourceOf(node.qualifier(), name), source);
  }

  /** Returns the only FROM item of this query, or null if there are none or several. */
  Entry onlySource() {
    return entries.size() == 1 ? entries.get(0) : null;
  }

  /**
   * Resolves a column name as SQLite does: tries the columns of the FROM clause, then the rowid,
   * then the aliases of the select list, then the enclosing queries. Returns null if there is no
   * such column.
   */
  Column resolve(String qualifier, String name) {
    Column column = resolveLocally(qualifier, name);
    if (column == null && outer != null) {
      column = outer.resolve(qualifier, name);
    }
    return column == null && !relation(qualifier).complete()
        ? new Column(name, OperandType.ANY)
        : column;
  }

  private Column resolveLocally(String qualifier, String name) {
    Relation relation = relation(qualifier);
    Column column = relation.column(name);
    if (column == null && !relation.columns().isEmpty() && ROWID.contains(SqlNames.lower(name))) {
      // A rowid is NULL only if an outer join finds no matching row. Such a join makes all of the
      // table's columns nullable. So if any column is still NOT NULL, the rowid is too.
      boolean notNull =
          (qualifier != null || entries.size() == 1)
              && relation.columns().stream().anyMatch(Column::notNull);
      column = new Column(name, OperandType.BIGINT).withNotNull(notNull);
    }
    if (column == null && qualifier == null) {
      column = aliases.column(name);
    }
    return column;
  }
}
