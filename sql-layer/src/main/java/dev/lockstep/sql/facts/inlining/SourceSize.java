package dev.lockstep.sql.facts.inlining;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** What a table, view or subquery adds to the query that reads it. Immutable. */
final class SourceSize {
  static final SourceSize UNKNOWN = new SourceSize(List.of(), Size.NONE);

  /** A column, and the size of the expression that replaces each reference to it. */
  record Column(String name, Size size) {}

  final List<Column> columns;

  /** The part that is compiled whichever columns are used, such as a WHERE clause. */
  final Size fixed;

  private final Map<String, Size> byName = new HashMap<>();

  SourceSize(List<Column> columns, Size fixed) {
    this.columns = columns;
    this.fixed = fixed;
    columns.forEach(column -> byName.putIfAbsent(SqlNames.lower(column.name()), column.size()));
  }

  /** Returns the size of the named column, or null if there is none. */
  Size column(String name) {
    return byName.get(SqlNames.lower(name));
  }

  /** Returns the size if every column is used once. */
  Size total() {
    return columns.stream().map(Column::size).reduce(fixed, Size::plus);
  }

  /** Returns the size if only one column is used. SQLite can leave out the others. */
  Size withLargestColumn() {
    return fixed.plus(columns.stream().map(Column::size).reduce(Size.NONE, Size::max));
  }

  SourceSize plus(Size clauses) {
    return new SourceSize(columns, fixed.plus(clauses));
  }

  /** Applies the column list of a view or common table. */
  SourceSize renamed(List<String> names) {
    List<Column> renamed = new ArrayList<>(columns);
    for (int i = 0; i < Math.min(names.size(), columns.size()); i++) {
      renamed.set(i, new Column(names.get(i), columns.get(i).size()));
    }
    return new SourceSize(renamed, fixed);
  }

  /** Appends a term of a compound query. SQLite inlines each term's column into its own copy. */
  SourceSize union(SourceSize term) {
    List<Column> both = new ArrayList<>();
    for (int i = 0; i < Math.min(columns.size(), term.columns.size()); i++) {
      Column first = columns.get(i);
      both.add(new Column(first.name(), first.size().plus(term.columns.get(i).size())));
    }
    return new SourceSize(both, fixed.plus(term.fixed));
  }

  /** Returns this query as a source of another one. */
  SourceSize inlined(Inlining inlining) {
    return switch (inlining) {
      case EVERYWHERE -> this;
      case IN_CONDITIONS -> separately(Size::withoutFlattening);
      case NOWHERE -> separately(size -> Size.LEAF);
    };
  }

  /** Returns this source for a further use of its stored rows. */
  SourceSize reused() {
    return new SourceSize(inlined(Inlining.NOWHERE).columns, Size.NONE);
  }

  private SourceSize separately(UnaryOperator<Size> reference) {
    return new SourceSize(
        columns.stream()
            .map(each -> new Column(each.name(), reference.apply(each.size())))
            .toList(),
        total());
  }
}
