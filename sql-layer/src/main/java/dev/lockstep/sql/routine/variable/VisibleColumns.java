package dev.lockstep.sql.routine.variable;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The names of the columns that an expression can see in its query and in the enclosing ones. */
public final class VisibleColumns {

  private record Source(String alias, List<String> columns) {}

  /** Follows the columns of a source that may have only some of them. No name is like it. */
  private static final String UNCERTAIN = "\0";

  private static final String ELEMENTS = "jsonb?_array_elements(_text)?";

  final VisibleColumns outer;
  private final Catalog catalog;
  private final List<Source> sources = new ArrayList<>();
  private final Map<String, List<String>> commonTables = new TreeMap<>(SqlNames.ORDER);

  private final Set<String> aliases = new TreeSet<>(SqlNames.ORDER);

  /** The aliases of the functions whose only column has a name of its own, {@code value}. */
  private final Set<String> elements = new TreeSet<>(SqlNames.ORDER);

  private boolean hasOtherSchema;

  VisibleColumns(Catalog catalog, VisibleColumns outer) {
    this.catalog = catalog;
    this.outer = outer;
    if (outer != null) {
      commonTables.putAll(outer.commonTables);
    }
  }

  VisibleColumns nested() {
    return new VisibleColumns(catalog, this);
  }

  boolean contains(String qualifier, String name) {
    return columns(qualifier).stream().anyMatch(column -> SqlNames.same(name, column))
        || (outer != null && outer.contains(qualifier, name));
  }

  /** Notes the aliases of the results, which SQLite lets the later clauses use. */
  void addAliases(List<Output> outputs) {
    outputs.stream().map(Output::alias).filter(Objects::nonNull).forEach(aliases::add);
  }

  boolean hasAlias(String name) {
    return aliases.contains(name) || (outer != null && outer.hasAlias(name));
  }

  /** Whether a source may have columns that are not known here, as a system table has. */
  boolean isIncomplete() {
    return hasOtherSchema || (outer != null && outer.isIncomplete());
  }

  /** Returns the SQL for the row or single value of a source, or null if none has the name. */
  String rowOf(String name) {
    if (sources.stream().anyMatch(source -> SqlNames.same(name, source.alias()))) {
      return (elements.contains(name) ? "%s.value" : "(%s.*)").formatted(Words.name(name));
    }
    return outer == null ? null : outer.rowOf(name);
  }

  void add(CommonTable table) throws SQLException {
    List<String> columns = new ArrayList<>(renamed(labels(table.query()), table.columns()));
    if (table.cycle() != null) {
      columns.addAll(List.of(table.cycle().mark(), table.cycle().path()));
    }
    commonTables.put(table.name(), columns);
  }

  void addTable(String alias, String table) throws SQLException {
    sources.add(new Source(alias, columnsOfTable(table)));
  }

  void add(Join join) throws SQLException {
    if (join.source() instanceof QueryTree.Named named) {
      String alias = Objects.requireNonNullElse(join.alias(), named.name());
      hasOtherSchema |= named.schema() != null;
      if (SqlNames.lower(named.name()).matches(ELEMENTS)
          && join.columns().isEmpty()
          && !named.withOrdinality()) {
        elements.add(alias);
      }
      sources.add(new Source(alias, renamed(columnsOf(named, alias), join.columns())));
    } else if (join.source() instanceof QueryTree.Derived derived) {
      sources.add(new Source(join.alias(), renamed(labels(derived.query()), join.columns())));
    } else if (join.source() instanceof QueryTree.Nested nested) {
      for (Join inner : nested.joins()) {
        add(inner);
      }
    }
  }

  private List<String> columnsOf(QueryTree.Named source, String alias) throws SQLException {
    String name = SqlNames.lower(source.name());
    if (source.arguments().isEmpty()) {
      List<String> columns = commonTables.getOrDefault(name, columnsOfTable(name));
      if (!columns.isEmpty()) {
        return columns;
      }
    }
    if (catalog.routines().has(name)) {
      Set<List<String>> results = new LinkedHashSet<>();
      for (Routine function : catalog.routines().named(name)) {
        List<String> columns =
            function.outputs().isEmpty()
                ? columnsOfTable(function.returns().name())
                : function.outputs().stream().map(Routine.Parameter::name).toList();
        results.add(columns.isEmpty() ? List.of(alias) : columns);
      }
      if (results.size() == 1) {
        return results.iterator().next();
      }
      // Only the binder knows which overload is meant. A column too many ends in an error.
      return Stream.concat(results.stream().flatMap(List::stream).distinct(), Stream.of(UNCERTAIN))
          .toList();
    } else if (name.matches("jsonb?_each(_text)?")) {
      return List.of("key", "value");
    } else if (name.matches(ELEMENTS)) {
      return List.of("value");
    }
    return source.withOrdinality() ? List.of(alias, "ordinality") : List.of(alias);
  }

  private List<String> columnsOfTable(String table) throws SQLException {
    return catalog.columnsOf(table).stream().map(CatalogTable.Column::name).toList();
  }

  private List<String> columns(String qualifier) {
    return sources.stream()
        .filter(source -> qualifier == null || SqlNames.same(qualifier, source.alias()))
        .flatMap(source -> source.columns().stream())
        .toList();
  }

  /** Returns the names of a query's columns, with null for each that has no usable one. */
  public static List<String> labelsOf(QueryTree query, Catalog catalog) throws SQLException {
    return ifCertain(new VisibleColumns(catalog, null).labels(query));
  }

  /** Like {@link #labelsOf}, for a source in FROM. */
  public static List<String> columnsIn(Join source, List<CommonTable> commonTables, Catalog catalog)
      throws SQLException {
    VisibleColumns scope = new VisibleColumns(catalog, null);
    for (CommonTable table : commonTables) {
      scope.add(table);
    }
    scope.add(source);
    return ifCertain(scope.columns(null));
  }

  private static List<String> ifCertain(List<String> columns) {
    return columns.contains(UNCERTAIN) ? List.of() : columns;
  }

  private List<String> labels(QueryTree query) throws SQLException {
    VisibleColumns inner = nested();
    for (CommonTable table : query.with()) {
      inner.add(table);
    }
    QueryTree.Select first = query.selects().get(0);
    for (Join join : first.from()) {
      inner.add(join);
    }
    List<String> labels = new ArrayList<>();
    for (Output output : first.outputs()) {
      if (output.expression().form() == Form.STAR) {
        labels.addAll(inner.columns(output.expression().qualifier()));
      } else {
        labels.add(first.isValues() ? "column" + (labels.size() + 1) : label(output));
      }
    }
    return labels;
  }

  /** Returns the name that PostgreSQL gives to a result, or null if it has no usable one. */
  static String label(Output output) {
    return output.alias() != null ? output.alias() : label(output.expression());
  }

  private static String label(Expression value) {
    return switch (value.form()) {
      case COLUMN, CALL -> value.name();
      case GROUP, COLLATE, CAST, POSTFIX_CAST, SUBSCRIPT -> label(value.operand(0));
      default -> null;
    };
  }

  private static List<String> renamed(List<String> columns, List<String> names) {
    return Stream.concat(names.stream(), columns.stream().skip(names.size())).toList();
  }
}
