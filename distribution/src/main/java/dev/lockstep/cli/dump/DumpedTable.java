package dev.lockstep.cli.dump;

import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An ordinary table, in both of its forms.
 *
 * @param name PostgreSQL's name, without quotes
 */
record DumpedTable(String name, TableModel written, TableModel stored, List<Column> columns) {
  private static final String COLUMNS =
      "SELECT type, \"notnull\", dflt_value, hidden FROM pragma_table_xinfo(?) ORDER BY cid";

  /** A column, with PostgreSQL's name. */
  record Column(String name, Definition.Column written, Stored stored) {
    String quotedName() {
      return SqlNames.quoted(name);
    }
  }

  /** What SQLite knows about a column. The default may be null. */
  record Stored(String declaration, boolean isNotNull, String defaultValue, boolean isGenerated) {}

  static DumpedTable read(DumpedObject object, Snapshot snapshot) throws SQLException {
    TableModel written =
        new TableModel(new SourceText(object.written()), (Definition.CreateTable) object.tree());
    List<Stored> stored =
        snapshot.list(
            COLUMNS,
            row ->
                new Stored(
                    row.getString(1), row.getInt(2) != 0, row.getString(3), row.getInt(4) != 0),
            object.name());
    List<Column> columns = new ArrayList<>();
    for (Definition.Column column : written.columns()) {
      String name = PostgresText.folded(written.text(column.span()));
      columns.add(new Column(name, column, stored.get(columns.size())));
    }
    return new DumpedTable(object.postgresName(), written, TableModel.of(object.stored()), columns);
  }

  String quotedName() {
    return SqlNames.quoted(name);
  }

  /** Returns a column's name for a message. */
  String label(Column column) {
    return name + "." + column.name();
  }

  /** Returns the names of some columns as PostgreSQL has them, in parentheses. */
  String list(List<String> names) {
    return names.stream()
        .map(
            wanted ->
                columns.stream()
                    .map(Column::name)
                    .filter(each -> SqlNames.same(each, wanted))
                    .findFirst()
                    .orElse(wanted))
        .map(SqlNames::quoted)
        .collect(Collectors.joining(", ", "(", ")"));
  }

  /** Whether a name has capitals without quotes, as only connections without the dialect keep. */
  boolean hasUnquotedCapitals() {
    return !name.equals(stored.name())
        || columns.stream().anyMatch(each -> !each.name().equals(each.written().name()));
  }
}
