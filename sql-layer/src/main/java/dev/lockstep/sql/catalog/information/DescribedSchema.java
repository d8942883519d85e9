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
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Describes the user's objects for one statement. Its lists have only the wanted tables. */
final class DescribedSchema {
  private final Schema model;
  private final Catalog catalog;
  private final Predicate<String> wanted;

  /** The tables that have been described, which include the parents of wanted ones. */
  private final Map<String, DescribedTable> described = new TreeMap<>(SqlNames.ORDER);

  private final Map<String, List<DescribedConstraint>> constraintsByTable =
      new TreeMap<>(SqlNames.ORDER);

  /** Null until a view needs them. */
  private List<DescribedTable> tables;

  private List<DescribedColumn> columns;
  private List<DescribedConstraint> constraints;

  /** Takes a test of the names of tables and views. */
  DescribedSchema(Catalog catalog, Predicate<String> wanted) throws SQLException {
    this.catalog = catalog;
    this.model = catalog.schema();
    this.wanted = wanted;
  }

  /** Returns a description of no objects, from which the views' columns can be learned. */
  DescribedSchema empty() throws SQLException {
    return new DescribedSchema(
        new Catalog(catalog.connection(), catalog.dialect(), () -> Schema.EMPTY), wanted);
  }

  boolean wants(String table) {
    return wanted.test(table);
  }

  /** Returns {@code public}, and its second name if it has one. */
  Stream<String> names() {
    return Stream.of(View.SCHEMA, catalog.schemaName()).distinct();
  }

  Catalog catalog() {
    return catalog;
  }

  /** Returns the indexes of a table that belong to none of its keys. */
  List<SchemaObject> indexesOf(DescribedTable table) throws SQLException {
    return catalog.indexesOf(table.name());
  }

  /** Returns an index's name as PostgreSQL has it: in lower case, unless it is quoted. */
  static String nameOf(StoredDefinition index) {
    boolean quoted = index.sql().contains(SqlNames.quoted(index.name()));
    return GeneratedNames.clipped(quoted ? index.name() : SqlNames.lower(index.name()));
  }

  List<DescribedTable> tables() {
    if (tables == null) {
      tables =
          model.objects(Kind.TABLE, Kind.VIRTUAL_TABLE, Kind.VIEW).stream()
              .map(SchemaObject::name)
              .filter(wanted)
              .sorted(SqlNames.ORDER)
              .map(this::table)
              .filter(Objects::nonNull)
              .toList();
    }
    return tables;
  }

  List<DescribedTable> views() {
    return tables().stream().filter(DescribedTable::isView).toList();
  }

  /** Returns a table or view, even if it is not wanted; or null. */
  DescribedTable table(String name) {
    SchemaObject object = model.relation(name);
    boolean isOfTheUser =
        object != null
            && List.of(Kind.TABLE, Kind.VIRTUAL_TABLE, Kind.VIEW).contains(object.kind())
            && !model.isTemporary(object);
    return isOfTheUser ? described.computeIfAbsent(name, key -> new DescribedTable(object)) : null;
  }

  List<DescribedColumn> columns() throws SQLException {
    if (columns == null) {
      columns = readColumns();
    }
    return columns;
  }

  private List<DescribedColumn> readColumns() throws SQLException {
    List<DescribedColumn> all = new ArrayList<>();
    for (DescribedTable table : tables()) {
      // A view has no columns while one of its tables is missing.
      if (table.isOrdinary() || catalog.compiles(everythingOf(table))) {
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
        Sequence owned =
            table.mayOwnSequences() ? model.sequences().ownedBy(table.name(), column.name()) : null;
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
      List<DescribedConstraint> all = new ArrayList<>();
      for (DescribedTable table : tables()) {
        all.addAll(readConstraints(table));
      }
      for (DescribedConstraint each : all) {
        DescribedTable parent =
            each.foreignKey() == null ? null : table(each.foreignKey().parent().name());
        if (parent != null) {
          readConstraints(parent);
        }
      }
      constraints = all;
    }
    return constraints;
  }

  /** Returns the constraints of a table to which one of the {@link #constraints} refers. */
  List<DescribedConstraint> constraintsOfParent(String table) {
    return constraintsByTable.getOrDefault(table, List.of());
  }

  private List<DescribedConstraint> readConstraints(DescribedTable table) throws SQLException {
    if (!constraintsByTable.containsKey(table.name())) {
      List<DescribedConstraint> own = new ArrayList<>(table.constraints());
      Map<String, List<String>> unique = catalog.uniqueIndexes(table.name());
      for (SchemaObject index : indexesOf(table)) {
        List<String> columns = unique.get(index.name());
        // ADD UNIQUE creates an index. Unlike that of CREATE INDEX, it has no written text.
        if (columns != null && !columns.contains("") && index.writtenText() == null) {
          Constraint.Rule rule = new Constraint.Unique(List.of(), null);
          own.add(new DescribedConstraint(table, nameOf(index.stored()), rule, columns));
        }
      }
      constraintsByTable.put(table.name(), own);
    }
    return constraintsByTable.get(table.name());
  }
}
