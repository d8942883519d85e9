package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.catalog.UserTypes;
import dev.lockstep.sql.runtime.stored.NameNumbers;
import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.runtime.value.TypeRegistry;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The types of a database, as {@code pg_type} has them. */
final class TypeList {
  /**
   * A row of {@code pg_type}.
   *
   * @param name the stored name of a user's type, or else the internal name
   * @param kind PostgreSQL's letter, like the category
   * @param bytes the size of a value in PostgreSQL, or -1 if that varies
   * @param element null unless this is an array
   */
  record Type(
      Oid oid,
      long arrayNumber,
      String name,
      Oid namespace,
      String kind,
      String category,
      int bytes,
      Type element) {
    static Type of(BuiltInType type) {
      return new Type(
          new Oid(type.oid(), type.sqlName()),
          type.arrayOid(),
          type.name(),
          Naming.PG_CATALOG,
          type.kind(),
          type.category(),
          type.bytes(),
          null);
    }

    String localName() {
      return (element == null ? "" : "_") + QualifiedName.localPart(name);
    }

    Oid arrayOid() {
      return arrayNumber == 0 ? Oid.NONE : new Oid(arrayNumber, oid.name() + "[]");
    }

    Type array() {
      return new Type(arrayOid(), 0, name, namespace, "b", "A", -1, this);
    }

    Stream<Type> withArray() {
      return arrayNumber == 0 ? Stream.of(this) : Stream.of(this, array());
    }

    boolean isBuiltIn() {
      return namespace.equals(Naming.PG_CATALOG);
    }
  }

  private static final int ENUM_BYTES = 4;

  private final DescribedSchema schema;
  private final Map<String, Type> ofUser = new TreeMap<>(SqlNames.ORDER);
  private final List<Type> enumsAndDomains = new ArrayList<>();

  TypeList(DescribedSchema schema) {
    this.schema = schema;
    Map<String, Long> numbers = new TreeMap<>(SqlNames.ORDER);
    for (SchemaObject type : schema.model().objects(Kind.TYPE)) {
      numbers.put(type.name(), (long) type.oid());
    }
    UserTypes types = schema.catalog().types();
    types.enums().forEach(type -> add(numbers.get(type.name()), type.name(), "e", "E", ENUM_BYTES));
    for (Domain domain : types.domains()) {
      Type base = baseOf(domain);
      add(numbers.get(domain.name()), domain.name(), "d", base.category(), base.bytes());
    }
  }

  private void add(long number, String name, String kind, String category, int bytes) {
    Naming naming = schema.naming();
    Type type =
        new Type(
            naming.oid(Space.TYPE, number, name),
            number + Oid.ARRAY_TYPE,
            name,
            naming.namespaceOf(name),
            kind,
            category,
            bytes,
            null);
    ofUser.put(name, type);
    enumsAndDomains.add(type);
  }

  /** Returns an enum or a domain. */
  Type ofUser(String name) {
    return ofUser.get(name);
  }

  Type baseOf(Domain domain) {
    return of(DescribedType.baseOf(domain));
  }

  Type rowOf(DescribedTable table) {
    return new Type(
        table.oid().part(Oid.ROW_TYPE, ""),
        table.oid().number() + Oid.ARRAY_TYPE,
        table.name(),
        schema.naming().namespaceOf(table.name()),
        "c",
        "C",
        -1,
        null);
  }

  /** Returns a column's domain, or else its type. */
  Type of(DescribedColumn column) {
    return column.domain() == null ? of(column.type()) : ofUser(column.domain());
  }

  Type of(DescribedType type) {
    if (type.isArray()) {
      return of(type.element()).array();
    }
    String name = type.internalName();
    BuiltInType builtIn = type.builtIn();
    if (builtIn != null) {
      return Type.of(builtIn);
    } else if (ofUser.containsKey(name)) {
      return ofUser.get(name);
    }
    DescribedTable table = schema.table(name);
    return table == null ? unknown(name) : rowOf(table);
  }

  /** Returns a type's name with its schema, as a stored name, for {@code udt_name}. */
  String udtName(DescribedType described) {
    Type type = of(described);
    String owner =
        described.element().builtIn() == null
            ? QualifiedName.ofStored(type.name()).schema()
            : CatalogViews.NAME;
    return new QualifiedName(owner, type.localName()).stored();
  }

  /** Describes a type of an extension, or a name that a column may have without any check. */
  private static Type unknown(String name) {
    long number = NameNumbers.TYPE.of(name);
    TypeDefinition defined = TypeRegistry.named(name);
    String category = defined == null ? "U" : String.valueOf(defined.category());
    return new Type(
        new Oid(number, name), number + 1, name, Naming.PG_CATALOG, "b", category, -1, null);
  }

  /** Returns the built-in types, then those of the user, and then all their arrays. */
  List<Type> all() throws SQLException {
    List<Type> scalars = new ArrayList<>(BuiltInType.LISTED.stream().map(Type::of).toList());
    scalars.addAll(enumsAndDomains);
    schema.tables().forEach(table -> scalars.add(rowOf(table)));
    // Without a row for a rarer type, a join would lose what is declared with it.
    List<Type> used = new ArrayList<>(schema.routines().types());
    schema.columns().forEach(column -> used.add(of(column.type())));
    schema.catalog().types().domains().forEach(domain -> used.add(baseOf(domain)));
    used.forEach(type -> scalars.add(type.element() == null ? type : type.element()));
    Map<Long, Type> all = new LinkedHashMap<>();
    scalars.forEach(type -> all.putIfAbsent(type.oid().number(), type));
    scalars.stream()
        .flatMap(Type::withArray)
        .forEach(type -> all.putIfAbsent(type.oid().number(), type));
    return List.copyOf(all.values());
  }

  List<Oid> oids() throws SQLException {
    return all().stream().map(Type::oid).toList();
  }
}
