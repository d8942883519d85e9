package dev.lockstep.cli.dump;

import dev.lockstep.sql.catalog.CatalogTable;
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
  /** A column, with PostgreSQL's name. */
  record Column(String name, Definition.Column written, CatalogTable.Column stored) {
    /** Whether SQLite refuses NULL. In place of a rowid, it takes the next number. */
    boolean isNotNull() {
      return stored.notNull() && !stored.rowid();
    }

    String quotedName() {
      return SqlNames.quoted(name);
    }
  }

  static DumpedTable read(DumpedObject object) throws SQLException {
    TableModel written =
        new TableModel(new SourceText(object.written()), (Definition.CreateTable) object.tree());
    List<CatalogTable.Column> stored = object.model().columns();
    List<Column> columns = new ArrayList<>();
    for (Definition.Column column : written.columns()) {
      String name = PostgresText.folded(written.text(column.span()));
      columns.add(new Column(name, column, stored.get(columns.size())));
    }
    return new DumpedTable(object.postgresName(), written, object.model().table(), columns);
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
        .map(wanted ->
            columns.stream()
                .map(Column::name)
                .filter(each -> SqlNames.same(each, wanted))
                .findFirst()
                .orElse(wanted))
        .map(SqlNames::quoted)
        .collect(Collectors.joining(", ", "(", ")"));
  }

  /** Whether a column is the key although the text declares none, as 0.5.0 could imply it. */
  boolean isImpliedKey(Column column) {
    return written.clauses(TableModel.Kind.PRIMARY_KEY).isEmpty()
        && stored.clauses(TableModel.Kind.PRIMARY_KEY).stream()
            .anyMatch(key -> key.covers(column.name()));
  }
}
