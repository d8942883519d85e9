package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.information.TypeList.Type;
import dev.lockstep.sql.runtime.value.EnumType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The views about types. */
final class TypeViews {
  private record Label(Oid type, int position, String text) {}

  private TypeViews() {}

  static View<?> types(DescribedSchema schema) throws SQLException {
    TypeList types = schema.types();
    Function<Type, Optional<Domain>> domain =
        type ->
            Optional.ofNullable(
                type.kind().equals("d") ? schema.catalog().types().domain(type.name()) : null);
    return new View<>(types.all())
        .about(AclObjects::of)
        .oid("oid", Type::oid)
        .text("typname", Type::localName)
        .oid("typnamespace", Type::namespace)
        .number("typlen", Type::bytes)
        .text("typtype", Type::kind)
        .text("typcategory", Type::category)
        .oid("typrelid", type -> type.kind().equals("c") ? schema.oidOf(type.name()) : Oid.NONE)
        .oid("typelem", type -> type.element() == null ? Oid.NONE : type.element().oid())
        .oid("typarray", Type::arrayOid)
        .bool("typnotnull", type -> domain.apply(type).map(Domain::notNull).orElse(false))
        .oid(
            "typbasetype",
            type -> domain.apply(type).map(each -> types.baseOf(each).oid()).orElse(Oid.NONE))
        .number(
            "typtypmod", type -> domain.apply(type).map(each -> baseOf(each).modifier()).orElse(-1))
        .sql("typdefault", type -> domain.apply(type).map(Domain::defaultValue).orElse(null))
        .owner("typowner", schema)
        .bool("typbyval", type -> List.of(1, 2, 4, 8).contains(type.bytes()))
        .bool("typispreferred", TypeViews::isPreferred)
        .always(true, "typisdefined")
        .always(",", "typdelim")
        .text("typinput", type -> conversion(type, "in"))
        .text("typoutput", type -> conversion(type, "out"))
        .always(OidForms.NO_NAME, "typreceive", "typsend", "typmodin", "typmodout", "typanalyze")
        .text("typalign", TypeViews::alignment)
        .text("typstorage", TypeViews::storage)
        .number("typndims", type -> type.kind().equals("d") && type.category().equals("A") ? 1 : 0)
        .oid("typcollation", CollationViews::of)
        .nulls("TEXT[]", "typacl");
  }

  private static boolean isPreferred(Type type) {
    BuiltInType builtIn = BuiltInType.named(type.localName());
    return type.isBuiltIn() && builtIn != null && builtIn.isPreferred();
  }

  /**
   * Lockstep has no such functions, but tools tell the kinds of type by PostgreSQL's names. Unless
   * it finds {@code float8out}, DBeaver takes the type for an integer, and saves 0.5 as 0.
   */
  private static String conversion(Type type, String direction) {
    if (type.element() != null) {
      return "array_" + direction;
    }
    return switch (type.kind()) {
      case "e" -> "enum_" + direction;
      case "c" -> "record_" + direction;
      case "r" -> "range_" + direction;
      case "d" -> "domain_" + direction;
      default -> {
        boolean isOld =
            List.of("B", "N", "S").contains(type.category()) || type.name().equals("bytea");
        yield type.localName() + (isOld && !type.name().equals("numeric") ? "" : "_") + direction;
      }
    };
  }

  private static String alignment(Type type) {
    return switch (type.bytes()) {
      case Byte.BYTES -> "c";
      case Short.BYTES -> "s";
      case Long.BYTES -> "d";
      default -> "i";
    };
  }

  /** Returns PostgreSQL's letter for a value of fixed size, or for one that may be long. */
  static String storage(Type type) {
    return type.bytes() < 0 ? "x" : "p";
  }

  static View<?> labels(DescribedSchema schema) {
    List<Label> all = new ArrayList<>();
    for (EnumType type : schema.catalog().types().enums()) {
      Oid oid = schema.types().ofUser(type.name()).oid();
      for (int i = 0; i < type.labels().size(); i++) {
        all.add(new Label(oid, i + 1, type.labels().get(i)));
      }
    }
    return new View<>(all)
        .oid("enumtypid", Label::type)
        .number("enumsortorder", Label::position)
        .text("enumlabel", Label::text)
        .oid(
            "oid",
            each -> each.type().part(Oid.POSITIONS + each.position(), "." + each.position()));
  }

  private static DescribedType baseOf(Domain domain) {
    return DescribedType.baseOf(domain);
  }

  static View<?> domains(DescribedSchema schema) {
    Function<Domain, String> base = domain -> schema.types().udtName(baseOf(domain));
    return new View<>(schema.catalog().types().domains())
        .name("domain", Domain::name)
        .text("data_type", domain -> baseOf(domain).name())
        .number("character_maximum_length", domain -> baseOf(domain).length())
        .number("numeric_precision", domain -> baseOf(domain).precision())
        .number("numeric_scale", domain -> baseOf(domain).scale())
        .number("datetime_precision", domain -> baseOf(domain).secondDigits())
        .sql("domain_default", Domain::defaultValue)
        .schemaOf("udt_schema", base)
        .localName("udt_name", base);
  }
}
