package dev.lockstep.sql.bind.tree;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.Typed;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The columns of a table, view or query.
 *
 * @param complete false if the columns are not known, as for a system table
 * @param primaryKey the names of the key columns of a table; otherwise empty
 * @param optional whether an outer join may find no row
 */
public record Relation(
    List<Column> columns, boolean complete, List<String> primaryKey, boolean optional) {
  public static final Relation UNKNOWN = new Relation(List.of(), false);

  public Relation(List<Column> columns, boolean complete) {
    this(columns, complete, List.of());
  }

  public Relation(List<Column> columns, boolean complete, List<String> primaryKey) {
    this(columns, complete, primaryKey, false);
  }

  /**
   * A column of a table, view or query.
   *
   * @param label the name to show in error messages
   * @param hidden whether {@code SELECT *} omits the column
   * @param notNull whether the column is known never to be NULL
   */
  public record Column(
      String name, String label, SqlType type, boolean hidden, boolean notNull, Lineage lineage)
      implements Typed {
    public Column(String name, String label, SqlType type, boolean hidden, boolean notNull) {
      this(name, label, type, hidden, notNull, Lineage.UNKNOWN);
    }

    public Column(String name, SqlType type) {
      this(name, name, type, false, false);
    }

    public Column withType(SqlType other) {
      return new Column(name, label, other, hidden, notNull, lineage);
    }

    public Column withNotNull(boolean known) {
      return new Column(name, label, type, hidden, known, lineage);
    }

    public Column withLineage(Lineage other) {
      return new Column(name, label, type, hidden, notNull, other);
    }

    /** Returns the column for rows in which it may be missing. */
    public Column nullable() {
      return new Column(name, label, type, hidden, false, lineage.optional());
    }

    @Override
    public String column() {
      return label;
    }
  }

  /** Returns the first column with the given name, or null. */
  public @Nullable Column column(String name) {
    for (Column column : columns) {
      if (SqlNames.same(column.name(), name)) {
        return column;
      }
    }
    return null;
  }

  public SqlType type(int index) {
    return complete && index < columns.size() ? columns.get(index).type() : SqlType.DYNAMIC;
  }

  private Lineage lineage(int index) {
    return complete && index < columns.size() ? columns.get(index).lineage() : Lineage.UNKNOWN;
  }

  public boolean isNotNull(int index) {
    return complete && index >= 0 && index < columns.size() && columns.get(index).notNull();
  }

  /** Returns a copy in which every column is nullable, as on the optional side of an outer join. */
  public Relation nullable() {
    return new Relation(
        columns.stream().map(Column::nullable).toList(), complete, primaryKey, true);
  }

  /**
   * Returns a copy with the given column names, as for {@code WITH t(a, b)}. Returns this relation
   * if the list is empty.
   */
  public Relation renamed(List<String> names) {
    return names.isEmpty()
        ? this
        : new Relation(
            IntStream.range(0, names.size())
                .mapToObj(i ->
                    new Column(names.get(i), type(i))
                        .withNotNull(isNotNull(i))
                        .withLineage(lineage(i)))
                .toList(),
            true);
  }
}
