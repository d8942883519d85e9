package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.UserTypes;
import dev.lockstep.sql.runtime.value.EnumType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The views about types. */
final class TypeViews {
  /**
   * A row of {@code pg_type}.
   *
   * @param kind PostgreSQL's letter, like the category
   * @param element the OID of an array's elements
   */
  record Type(
      String oid, String name, String schema, String kind, String category, String element) {
    static Type builtIn(DescribedType type) {
      return new Type(
          type.oid(), type.internalName(), CatalogViews.NAME, "b", type.category(), Oids.NONE);
    }

    static Type ofUser(String name, String kind, String category) {
      return new Type(Sequence.spelled(name), name, View.SCHEMA, kind, category, Oids.NONE);
    }

    /** Returns the size of a value in PostgreSQL, or -1 if the size varies. */
    int bytes() {
      if (!schema.equals(CatalogViews.NAME)) {
        return kind.equals("e") ? 4 : -1;
      }
      return switch (name) {
        case "bool" -> 1;
        case "int2" -> 2;
        case "int4", "float4", "date" -> 4;
        case "macaddr" -> 6;
        case "int8", "float8", "time", "timestamp", "timestamptz" -> 8;
        case "interval", "uuid" -> 16;
        default -> -1;
      };
    }

    Type array() {
      return new Type(oid + "[]", "_" + name, schema, "b", "A", oid);
    }
  }

  private record Label(EnumType type, String text) {}

  private TypeViews() {}

  /** Returns the built-in types by their internal names, and then those of the user. */
  static List<Type> scalars(DescribedSchema schema) {
    List<Type> all = new ArrayList<>();
    DescribedType.BUILT_IN.forEach(name -> all.add(Type.builtIn(DescribedType.of(name))));
    UserTypes types = schema.catalog().types();
    types.enums().forEach(type -> all.add(Type.ofUser(type.name(), "e", "E")));
    types
        .domains()
        .forEach(type -> all.add(Type.ofUser(type.name(), "d", baseOf(type).category())));
    schema.tables().forEach(table -> all.add(Type.ofUser(table.name(), "c", "C")));
    return all;
  }

  private static DescribedType baseOf(Domain domain) {
    return DescribedType.of(domain.baseType());
  }

  static View<?> types(DescribedSchema schema) throws SQLException {
    Map<String, Type> all = new LinkedHashMap<>();
    scalars(schema).forEach(type -> all.putIfAbsent(type.oid(), type));
    scalars(schema).forEach(type -> all.putIfAbsent(type.array().oid(), type.array()));
    // A column may have a rarer type. Without a row for it, a join would lose the column.
    schema.columns().forEach(each -> all.putIfAbsent(each.type().oid(), Type.builtIn(each.type())));
    Function<Type, Optional<Domain>> domain =
        type ->
            Optional.ofNullable(
                type.kind().equals("d") ? schema.catalog().types().domain(type.name()) : null);
    return new View<>(List.copyOf(all.values()))
        .oid("oid", Type::oid)
        .text("typname", Type::name)
        .oid("typnamespace", Type::schema)
        .number(
            "typlen",
            type -> domain.apply(type).map(each -> Type.builtIn(baseOf(each))).orElse(type).bytes())
        .text("typtype", Type::kind)
        .text("typcategory", Type::category)
        .oid("typrelid", type -> type.kind().equals("c") ? type.oid() : Oids.NONE)
        .oid("typelem", Type::element)
        .oid(
            "typarray",
            type -> all.containsKey(type.array().oid()) ? type.array().oid() : Oids.NONE)
        .bool("typnotnull", type -> domain.apply(type).map(Domain::notNull).orElse(false))
        .oid(
            "typbasetype",
            type -> domain.apply(type).map(each -> baseOf(each).oid()).orElse(Oids.NONE))
        .number(
            "typtypmod", type -> domain.apply(type).map(each -> baseOf(each).modifier()).orElse(-1))
        .text("typdefault", type -> domain.apply(type).map(Domain::defaultValue).orElse(null));
  }

  static View<?> labels(DescribedSchema schema) {
    return new View<>(
            schema.catalog().types().enums().stream()
                .flatMap(type -> type.labels().stream().map(text -> new Label(type, text)))
                .toList())
        .oid("enumtypid", label -> Sequence.spelled(label.type().name()))
        .number("enumsortorder", label -> label.type().labels().indexOf(label.text()) + 1)
        .text("enumlabel", Label::text);
  }

  static View<?> domains(DescribedSchema schema) {
    return new View<>(schema.catalog().types().domains())
        .name("domain", Domain::name)
        .text("data_type", domain -> baseOf(domain).name())
        .number("character_maximum_length", domain -> baseOf(domain).length())
        .number("numeric_precision", domain -> baseOf(domain).precision())
        .number("numeric_scale", domain -> baseOf(domain).scale())
        .number("datetime_precision", domain -> baseOf(domain).secondDigits())
        .text("domain_default", Domain::defaultValue)
        .text("udt_schema", domain -> baseOf(domain).schema())
        .text("udt_name", domain -> baseOf(domain).internalName());
  }
}
