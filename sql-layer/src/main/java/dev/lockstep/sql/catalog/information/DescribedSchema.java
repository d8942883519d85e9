package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.pipeline.standard.StandardTranslator;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the user's objects from a schema, for one statement. */
final class DescribedSchema {
  private final Schema model;
  private final Catalog catalog;
  private final Map<String, DescribedTable> tables = new TreeMap<>(SqlNames.ORDER);

  /** Null until a view needs them. */
  private List<DescribedColumn> columns;

  private List<DescribedConstraint> constraints;

  DescribedSchema(Catalog catalog) throws StatementException, SQLException {
    this.catalog = catalog;
    this.model = catalog.schema();
    for (SchemaObject each : model.objects(Kind.TABLE, Kind.VIRTUAL_TABLE, Kind.VIEW)) {
      if (!model.isTemporary(each)) {
        tables.put(each.name(), new DescribedTable(each));
      }
    }
  }

  /** Returns {@code public}, and its second name if it has one. */
  Stream<String> names() {
    return Stream.of(View.SCHEMA, catalog.schemaName()).distinct();
  }

  Catalog catalog() {
    return catalog;
  }

  List<StoredDefinition> storedIndexes() throws SQLException {
    return model.stored("index");
  }

  /** Returns a stored object's text as it was written, if that is known. */
  ParsedStatement written(StoredDefinition object) throws StatementException, SQLException {
    return DescribedTable.parse(model.object(object));
  }

  /** Returns an index's name as PostgreSQL has it: in lower case, unless it is quoted. */
  static String nameOf(StoredDefinition index) {
    boolean quoted = index.sql().contains(SqlNames.quoted(index.name()));
    return GeneratedNames.clipped(quoted ? index.name() : SqlNames.lower(index.name()));
  }

  List<DescribedTable> tables() {
    return List.copyOf(tables.values());
  }

  List<DescribedTable> views() {
    return tables.values().stream().filter(DescribedTable::isView).toList();
  }

  /** Returns a table or view, or null. */
  DescribedTable table(String name) {
    return tables.get(name);
  }

  List<DescribedColumn> columns() throws SQLException {
    if (columns == null) {
      columns = readColumns();
    }
    return columns;
  }

  private List<DescribedColumn> readColumns() throws SQLException {
    List<DescribedColumn> all = new ArrayList<>();
    for (DescribedTable table : tables.values()) {
      // A view has no columns while one of its tables is missing.
      if (catalog.compiles(everythingOf(table))) {
        all.addAll(columnsOf(table));
      }
    }
    return all;
  }

  private List<DescribedColumn> columnsOf(DescribedTable table) throws SQLException {
    List<ColumnType> inferred = table.isView() ? inferredTypes(table) : List.of();
    List<DescribedColumn> own = new ArrayList<>();
    for (CatalogTable.Column column : catalog.columnsOf(table.name())) {
      if (!column.hidden()) {
        int index = own.size();
        String type =
            index < inferred.size() ? ofView(column, inferred.get(index)) : ofTable(column, table);
        Sequence owned = catalog.sequences().ownedBy(table.name(), column.name());
        own.add(
            new DescribedColumn(
                table, column, index + 1, DescribedType.of(type), domainOf(column, table), owned));
      }
    }
    return own;
  }

  private String domainOf(CatalogTable.Column column, DescribedTable table) {
    return table
        .column(column.name())
        .map(written -> Words.of(written.type().text()))
        .filter(type -> type.size() == 1)
        .map(type -> catalog.types().domain(type.unquoted(0)))
        .map(Domain::name)
        .orElse(null);
  }

  /** The stored form declares every rowid INTEGER, even that of a BIGSERIAL. */
  private static String ofTable(CatalogTable.Column column, DescribedTable table) {
    return table
        .column(column.name())
        .map(written -> written.type().text())
        .filter(type -> ColumnType.of(type).kind() == ColumnType.Kind.INTEGER)
        .orElse(column.declaration());
  }

  /** SQLite knows the exact declaration of a column that a view passes on, but no other type. */
  private static String ofView(CatalogTable.Column column, ColumnType inferred) {
    boolean passedOn =
        inferred.kind() != ColumnType.Kind.INTEGER
            && ColumnType.of(column.declaration()).kind() == inferred.kind();
    return passedOn ? column.declaration() : inferred.sql();
  }

  private List<ColumnType> inferredTypes(DescribedTable view) throws SQLException {
    try {
      return new StandardTranslator(catalog)
          .translate(ParsedStatement.of(everythingOf(view), Dialect.SQLITE))
          .resultTypes();
    } catch (StatementException invalidView) {
      return List.of();
    }
  }

  private static String everythingOf(DescribedTable table) {
    return "SELECT * FROM " + Words.name(table.name());
  }

  /** Leaves out the sequences of identity columns, as PostgreSQL does. */
  List<Sequence> sequences() throws SQLException {
    List<Sequence> sequences = new ArrayList<>(catalog.sequences().all());
    columns().stream()
        .filter(column -> column.identity() != null)
        .map(DescribedColumn::sequence)
        .forEach(sequences::remove);
    return sequences;
  }

  List<DescribedConstraint> constraints() throws SQLException {
    if (constraints == null) {
      constraints = readConstraints();
    }
    return constraints;
  }

  private List<DescribedConstraint> readConstraints() throws SQLException {
    List<DescribedConstraint> all = new ArrayList<>();
    tables.values().forEach(table -> all.addAll(table.constraints()));
    for (StoredDefinition index : storedIndexes()) {
      DescribedTable table = tables.get(index.table());
      List<String> columns = catalog.uniqueIndexes(index.table()).get(index.name());
      // ADD UNIQUE creates an index. Unlike that of CREATE INDEX, it has no written text.
      if (table != null
          && columns != null
          && !columns.contains("")
          && model.object(index).writtenText() == null) {
        String name = nameOf(index);
        all.add(
            new DescribedConstraint(table, name, new Constraint.Unique(List.of(), null), columns));
      }
    }
    return all;
  }
}
