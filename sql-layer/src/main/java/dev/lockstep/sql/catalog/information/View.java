package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.runtime.access.AclObject;
import dev.lockstep.sql.runtime.function.AccessFunctions;
import dev.lockstep.sql.runtime.value.Json;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A view with one row for each of some objects. Its methods add columns, in their order. */
final class View<T> {
  /** What a column's values are, which decides how a client sees them. */
  private enum Kind {
    CONSTANT,
    OID,
    /** Any value stands for the name of the database. */
    DATABASE,
    SCHEMA,
    /** Parts of definitions, which may contain stored names. */
    DEFINITION,
    /** Expressions that the query computes. */
    COMPUTED,
    /** Like {@link #COMPUTED}, with one expression for all rows. */
    DERIVED,
    /** A {@link #DERIVED} access control list. */
    ACL,
    /** Like {@link #DEFINITION}, but NULL unless the current user owns the row's object. */
    PRIVATE
  }

  /**
   * How a statement reads a view.
   *
   * @param names those of all columns in the statement
   * @param hasStar whether it may need other columns too
   * @param listsAll whether it asks for the rows that its user would not see
   */
  record Use(Set<String> names, boolean hasStar, boolean listsAll) {}

  /** A column, with its type in SQL and the value for each row's number. */
  private record Column(String name, String type, Kind kind, IntFunction<?> value) {
    String storedType() {
      return kind == Kind.OID ? "BIGINT" : type;
    }
  }

  /**
   * A join would read the rows of a view again for each row of the other side. So a larger view
   * gets a LIMIT, with which SQLite stores the rows first, and can build an index on them.
   */
  private static final int UNINDEXED_ROWS_MAX = 50;

  /** In the SQL for a view {@link #about} objects, stands for the key of the row's object. */
  static final String OBJECT = "lockstep_object";

  /** In the SQL for a view {@link #withRowFor} the elements of an array, stands for the element. */
  static final String PART = "lockstep_part.value";

  private static final String ROW = "lockstep_row";

  private final List<T> objects;
  private final List<Column> columns = new ArrayList<>();

  /** The rest of the query after FROM, if it finds the rows when it runs; or null. */
  private final String source;

  /** The object of each row, or null. */
  private IntFunction<AclObject> subjects;

  /** Null if everybody sees all rows. */
  private Visibility visibility;

  /** What follows the constant rows in FROM, or nothing. */
  private String parts = "";

  View(List<T> objects) {
    this(objects, null);
  }

  private View(List<T> objects, String source) {
    this.objects = objects;
    this.source = source;
  }

  /** Returns a view whose rows come from SQL. Its computed columns can read them. */
  static View<String> over(String source) {
    return new View<>(List.of(source), source);
  }

  /** Returns a view about things that Lockstep does not have. */
  static View<Object> empty() {
    return new View<>(List.of());
  }

  private View<T> add(String name, String type, Kind kind, Function<T, ?> value) {
    columns.add(new Column(name, type, kind, row -> value.apply(objects.get(row))));
    return this;
  }

  View<T> text(String name, Function<T, String> value) {
    return add(name, "TEXT", Kind.CONSTANT, value);
  }

  /** Adds an object's name without its schema. It takes the stored name. */
  View<T> localName(String name, Function<T, String> stored) {
    return text(name, stored.andThen(each -> each == null ? null : QualifiedName.localPart(each)));
  }

  /** Adds the name of an object's schema. It takes the object's stored name. */
  View<T> schemaOf(String name, Function<T, String> stored) {
    return add(
        name,
        "TEXT",
        Kind.SCHEMA,
        stored.andThen(each -> each == null ? null : QualifiedName.ofStored(each).schema()));
  }

  /** Adds the name of the database, where a value is not null. */
  View<T> database(String name, Function<T, ?> value) {
    return add(name, "TEXT", Kind.DATABASE, value);
  }

  /** Adds the three parts of a stored name, such as table_catalog, table_schema and table_name. */
  View<T> name(String prefix, Function<T, String> stored) {
    return database(prefix + "_catalog", stored)
        .schemaOf(prefix + "_schema", stored)
        .localName(prefix + "_name", stored);
  }

  /** Adds a part of a definition. */
  View<T> sql(String name, Function<T, String> value) {
    return add(name, "TEXT", Kind.DEFINITION, value);
  }

  View<T> oid(String name, Function<T, Oid> value) {
    return add(name, "TEXT", Kind.OID, value);
  }

  View<T> number(String name, Function<T, Integer> value) {
    return add(name, "INTEGER", Kind.CONSTANT, value);
  }

  View<T> array(String name, String elementType, Function<T, List<?>> value) {
    return add(name, elementType + "[]", Kind.CONSTANT, value.andThen(View::arrayText));
  }

  private static String arrayText(List<?> elements) {
    return elements == null
        ? null
        : elements.stream()
            .map(each -> '"' + each.toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"')
            .collect(Collectors.joining(",", "{", "}"));
  }

  /** Adds a value that is not part of the schema, and so is read when the query runs. */
  View<T> computed(String name, String type, Function<T, String> expression) {
    return add(name, type, Kind.COMPUTED, expression);
  }

  /** Adds a value that the query computes in the same way for each row. */
  View<T> derived(String name, String type, String expression) {
    return add(name, type, Kind.DERIVED, object -> expression);
  }

  /** Names the object whose owner and rights count for each row. */
  View<T> about(Function<T, AclObject> subject) {
    subjects = row -> subject.apply(objects.get(row));
    return this;
  }

  /** Like {@link #about}, and hides the rows of other objects from a limited user. */
  View<T> seenBy(Visibility who, Function<T, AclObject> subject) {
    visibility = who;
    return about(subject);
  }

  /** Repeats each row for those elements of a JSON array that meet a condition. */
  View<T> withRowFor(String array, String condition) {
    parts = ", json_each(%s) AS lockstep_part WHERE %s".formatted(array, condition);
    return this;
  }

  /** Adds the OID of the object's owner. */
  View<T> owner(String name, DescribedSchema schema) {
    return schema.hasOwners()
        ? derived(name, "BIGINT", AccessFunctions.OWNER_OID + "(" + OBJECT + ")")
        : always(Oid.OWNER, name);
  }

  View<T> ownerName(String name, DescribedSchema schema) {
    return schema.hasOwners()
        ? derived(name, "TEXT", AccessFunctions.OWNER + "(" + OBJECT + ")")
        : always(Oid.OWNER.name(), name);
  }

  /** Adds the object's access control list. */
  View<T> acl(String name) {
    String list = "CAST(" + AccessFunctions.ACL + "(" + OBJECT + ") AS TEXT)";
    return add(name, "TEXT[]", Kind.ACL, object -> list);
  }

  /** Adds a part of a definition that only the object's owner sees. */
  View<T> privateSql(String name, Function<T, String> value) {
    return add(name, "TEXT", Kind.PRIVATE, value);
  }

  View<T> flag(String name, Predicate<T> value) {
    return text(name, object -> value.test(object) ? "YES" : "NO");
  }

  View<T> bool(String name, Predicate<T> value) {
    return add(name, "BOOLEAN", Kind.CONSTANT, value::test);
  }

  /** Adds columns that are NULL in all rows. */
  View<T> nulls(String type, String... names) {
    Stream.of(names).forEach(name -> add(name, type, Kind.CONSTANT, object -> null));
    return this;
  }

  /** Adds columns that have a Boolean, an Integer, a String or an OID in all rows. */
  View<T> always(Object value, String... names) {
    String type =
        value instanceof Boolean ? "BOOLEAN" : value instanceof Integer ? "INTEGER" : "TEXT";
    Kind kind = value instanceof Oid ? Kind.OID : Kind.CONSTANT;
    Stream.of(names).forEach(name -> add(name, type, kind, object -> value));
    return this;
  }

  /** Adds columns of OIDs that refer to nothing. */
  View<T> noOids(String... names) {
    return always(Oid.NONE, names);
  }

  /** Returns the types of the columns by their names, in their order. */
  Map<String, String> types() {
    Map<String, String> types = new LinkedHashMap<>();
    columns.forEach(column -> types.put(column.name(), column.storedType()));
    return types;
  }

  /** Returns the values of a column of OIDs, or null for any other name. */
  List<Oid> oidsIn(String name) {
    return columns.stream()
        .filter(column -> column.kind() == Kind.OID && SqlNames.same(name, column.name()))
        .map(column -> valuesOf(column).filter(Objects::nonNull).map(Oid.class::cast).toList())
        .findAny()
        .orElse(null);
  }

  private Stream<?> valuesOf(Column column) {
    return IntStream.range(0, objects.size()).mapToObj(column.value());
  }

  /** Appends another view's rows, which everybody sees. They have NULL in the columns it lacks. */
  View<?> followedBy(View<?> other) {
    int own = objects.size();
    View<Integer> both =
        new View<>(IntStream.range(0, own + other.objects.size()).boxed().toList());
    for (Column column : columns) {
      IntFunction<?> further = other.valueOf(column.name());
      both.add(
          column.name(),
          column.type(),
          column.kind(),
          row -> row < own ? column.value().apply(row) : further.apply(row - own));
    }
    both.subjects = row -> row < own ? subjects.apply(row) : AclObjects.BUILT_IN_VIEW;
    both.visibility = visibility;
    return both;
  }

  private IntFunction<?> valueOf(String name) {
    for (Column column : columns) {
      if (column.name().equals(name)) {
        return column.value();
      }
    }
    return row -> null;
  }

  /**
   * Returns the rows with the wanted columns. They travel as one JSON text, which is far cheaper to
   * translate than VALUES. A column with one value stays out of that text.
   */
  String subquery(Use use, DescribedSchema schema) throws SQLException {
    String database = schema.databaseName();
    List<String> outputs = new ArrayList<>();
    List<List<String>> varying = new ArrayList<>();
    // The objects' keys come last, and only if they are needed.
    String object = "json_extract(" + ROW + ".value, '$[#-1]')";
    boolean filters =
        visibility != null && !use.listsAll() && schema.isForLimitedUser() && schema.hasOwners();
    boolean needsObjects = filters || !parts.isEmpty();
    for (Column column :
        columns.stream()
            .filter(each -> use.hasStar() || use.names().contains(each.name()))
            .toList()) {
      List<String> values =
          valuesOf(column)
              .map(value -> value == null ? null : shown(value, column.kind(), schema, database))
              .toList();
      String sql;
      if (values.stream().allMatch(Objects::isNull)) {
        sql = "NULL";
      } else if (column.kind() == Kind.ACL
          && !schema.hasOwners()
          && !use.names().contains(column.name())) {
        // The log does not take the function yet, and a star must stay usable in a write.
        sql = "NULL";
      } else if (column.kind() == Kind.DERIVED || column.kind() == Kind.ACL) {
        sql = values.get(0).replace(OBJECT, object);
        needsObjects = true;
      } else if (column.kind() == Kind.COMPUTED && source != null) {
        sql = values.get(0);
      } else if (column.kind() == Kind.COMPUTED) {
        sql =
            IntStream.range(0, values.size())
                .mapToObj(i -> " WHEN " + i + " THEN " + values.get(i))
                .collect(Collectors.joining("", "CASE " + ROW + ".key", " END"));
      } else if (values.stream().distinct().count() == 1) {
        sql = Words.string(values.get(0));
      } else {
        sql = "json_extract(" + ROW + ".value, '$[" + varying.size() + "]')";
        varying.add(values);
      }
      if (column.kind() == Kind.PRIVATE && filters) {
        sql = "CASE WHEN %s THEN %s END".formatted(Visibility.OWNERS.sql(object), sql);
      }
      outputs.add("CAST(%s AS %s) AS %s".formatted(sql, column.storedType(), column.name()));
    }
    if (needsObjects) {
      varying.add(
          IntStream.range(0, objects.size()).mapToObj(subjects).map(AclObject::key).toList());
    }
    String from =
        source != null
            ? source
            : "json_each(%s) AS %s%s"
                .formatted(Words.string(rows(varying)), ROW, parts.replace(OBJECT, object));
    return "(SELECT %s FROM %s%s%s)"
        .formatted(
            outputs.isEmpty() ? "1" : String.join(", ", outputs),
            from,
            filters ? " WHERE " + visibility.sql(object) : "",
            objects.size() > UNINDEXED_ROWS_MAX ? " LIMIT " + Integer.MAX_VALUE : "");
  }

  private static String shown(Object value, Kind kind, DescribedSchema schema, String database) {
    return switch (kind) {
      case CONSTANT, COMPUTED, DERIVED, ACL -> value.toString();
      case OID -> String.valueOf(((Oid) value).number());
      case DATABASE -> database;
      case SCHEMA -> schema.naming().schema((String) value);
      case DEFINITION, PRIVATE -> schema.naming().inSql((String) value);
    };
  }

  private String rows(List<List<String>> valuesByColumn) {
    StringJoiner rows = new StringJoiner(",", "[", "]");
    for (int i = 0; i < objects.size(); i++) {
      StringJoiner row = new StringJoiner(",", "[", "]");
      for (List<String> values : valuesByColumn) {
        row.add(values.get(i) == null ? "null" : Json.quoted(values.get(i)));
      }
      rows.add(row.toString());
    }
    return rows.toString();
  }
}
