package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.Exclusions;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.pipeline.inference.StatementTypes;
import dev.lockstep.sql.pipeline.standard.StandardTranslator;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ExclusionIndex;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.TypeNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Describes the user's objects for one statement. Its lists have only the wanted tables. */
final class DescribedSchema {
  private final Schema model;
  private final Catalog catalog;
  private final Naming naming;
  private final TableFilter wanted;

  /** The tables that have been described, which include the parents of wanted ones. */
  private final Map<String, DescribedTable> described = new TreeMap<>(SqlNames.ORDER);

  private final Map<String, List<DescribedConstraint>> constraintsByTable =
      new TreeMap<>(SqlNames.ORDER);

  /** Null until a view needs them. */
  private List<DescribedTable> tables;

  private List<DescribedColumn> columns;
  private List<DescribedConstraint> constraints;

  private TypeList types;
  private DescribedRoutines routines;

  DescribedSchema(Catalog catalog, TableFilter wanted) throws SQLException {
    this.catalog = catalog;
    this.model = catalog.schema();
    this.naming = new Naming(catalog);
    this.wanted = wanted;
  }

  /** Returns a description of no objects, from which the views' columns can be learned. */
  DescribedSchema empty() throws SQLException {
    return new DescribedSchema(
        new Catalog(catalog.connection(), catalog.options(), () -> Schema.EMPTY), wanted);
  }

  /** Returns a description of fewer tables. */
  DescribedSchema limitedTo(TableFilter filter) throws SQLException {
    return filter.equals(TableFilter.ALL) ? this : new DescribedSchema(catalog, filter);
  }

  /** Whether the log's format has owners. Until then, the built-in one owns everything. */
  boolean hasOwners() {
    return catalog.options().hasOwners();
  }

  /** Whether the user's rights depend on the object. Otherwise no query needs to read them. */
  boolean isForLimitedUser() {
    return catalog.options().isLimited();
  }

  boolean wants(String table) {
    return wanted.acceptsName(table);
  }

  String databaseName() throws SQLException {
    return catalog.databaseName().orElse("main");
  }

  Schema model() {
    return model;
  }

  Naming naming() {
    return naming;
  }

  TypeList types() {
    if (types == null) {
      types = new TypeList(this);
    }
    return types;
  }

  DescribedRoutines routines() throws SQLException {
    if (routines == null) {
      routines = new DescribedRoutines(this);
    }
    return routines;
  }

  Oid oidOf(Sequence sequence) {
    long number =
        sequence.isCounter()
            ? model.relation(sequence.table()).oid() + Oid.COUNTER
            : model.relation(sequence.name()).oid();
    return naming.oid(Space.RELATION, number, SqlNames.lower(sequence.name()));
  }

  /** Returns the OID of a table or view, or {@link Oid#NONE}. */
  Oid oidOf(String table) {
    DescribedTable found = table(table);
    return found == null ? Oid.NONE : found.oid();
  }

  Catalog catalog() {
    return catalog;
  }

  /** Returns the indexes of a table that belong to none of its keys, without their companions. */
  List<SchemaObject> indexesOf(DescribedTable table) throws SQLException {
    return catalog.indexesOf(table.name()).stream()
        .filter(index -> index.kind() != SchemaObject.Kind.COMPANION_INDEX)
        .toList();
  }

  /** Returns an index's name as PostgreSQL has it: in lower case, unless it is quoted. */
  static String nameOf(StoredDefinition index) {
    boolean quoted = index.sql().contains(SqlNames.quoted(index.name()));
    String name = QualifiedName.localPart(index.name());
    return GeneratedNames.clipped(quoted ? name : SqlNames.lower(name));
  }

  List<DescribedTable> tables() {
    if (tables == null) {
      tables =
          model.objects(Kind.TABLE, Kind.VIRTUAL_TABLE, Kind.VIEW).stream()
              .filter(wanted::accepts)
              .map(SchemaObject::name)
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

  /** Returns the views, including the materialized ones. */
  List<DescribedTable> withQueries() {
    return tables().stream().filter(table -> table.isView() || table.isMaterialized()).toList();
  }

  /** Returns a table or view, even if it is not wanted; or null. */
  DescribedTable table(String name) {
    SchemaObject object = model.relation(name);
    boolean isOfTheUser =
        object != null
            && List.of(Kind.TABLE, Kind.VIRTUAL_TABLE, Kind.VIEW).contains(object.kind())
            && !model.isTemporary(object);
    return isOfTheUser
        ? described.computeIfAbsent(
            name, key -> new DescribedTable(object, model.materializedView(name), naming))
        : null;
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

  List<DescribedColumn> columnsOf(DescribedTable table) throws SQLException {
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

  /**
   * The stored form declares every rowid INTEGER, even that of a BIGSERIAL. In an array, it tells
   * neither REAL from DOUBLE PRECISION, nor TEXT from VARCHAR.
   */
  private String ofTable(CatalogTable.Column column, DescribedTable table) {
    String written = table.column(column.name()).map(each -> each.type().text()).orElse(null);
    if (written == null) {
      return column.declaration();
    } else if (ColumnType.of(written).kind() == ColumnType.Kind.INTEGER) {
      return written;
    } else if (ColumnType.of(column.declaration()).custom() instanceof ArrayType array
        && List.of(ColumnType.REAL, ColumnType.TEXT).contains(array.element())) {
      DescribedType element =
          DescribedType.ofWritten(TypeNames.withBrackets(written, catalog)).element();
      if (List.of("float8", "varchar").contains(element.internalName())) {
        return element.internalName() + "[]";
      }
    }
    return column.declaration();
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
      var query =
          new StandardTranslator(catalog)
              .translate(ParsedStatement.of(everythingOf(view), Dialect.SQLITE));
      return withDeclaredKeys(query.resultTypes(), query.description());
    } catch (StatementException invalidView) {
      return List.of();
    }
  }

  /**
   * Gives integers the size that a query's result reports. To the binder, every serial key is a
   * bigint.
   */
  private List<ColumnType> withDeclaredKeys(List<ColumnType> bound, StatementTypes described) {
    if (described.columns().size() != bound.size()) {
      return bound;
    }
    List<ColumnType> types = new ArrayList<>();
    for (ColumnType type : bound) {
      ColumnType shown = ColumnType.of(described.columns().get(types.size()).type().declaration());
      boolean areIntegers = type.kind() == ColumnType.Kind.INTEGER && shown.kind() == type.kind();
      types.add(areIntegers ? shown : type);
    }
    return types;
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
        ExclusionIndex exclusion = Exclusions.written(index);
        if (exclusion != null) {
          own.add(
              new DescribedConstraint(
                  table,
                  nameOf(index.stored()),
                  null,
                  List.of(),
                  index.oid() + Oid.CONSTRAINT,
                  index.oid(),
                  exclusion));
        }
        List<String> columns = unique.get(index.name());
        // ADD UNIQUE creates an index. Unlike that of CREATE INDEX, it has no written text.
        if (columns != null && !columns.contains("") && index.writtenText() == null) {
          Constraint.Rule rule = new Constraint.Unique(List.of(), null);
          own.add(
              new DescribedConstraint(
                  table,
                  nameOf(index.stored()),
                  rule,
                  columns,
                  index.oid() + Oid.CONSTRAINT,
                  index.oid(),
                  index.stored().sql()));
        }
      }
      constraintsByTable.put(table.name(), own);
    }
    return constraintsByTable.get(table.name());
  }
}
