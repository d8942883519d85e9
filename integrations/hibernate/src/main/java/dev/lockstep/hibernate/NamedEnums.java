package dev.lockstep.hibernate;

import java.util.Arrays;
import java.util.stream.Collectors;
import org.hibernate.HibernateException;
import org.hibernate.boot.model.TypeContributions;
import org.hibernate.dialect.Dialect;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.descriptor.sql.internal.NamedNativeEnumDdlTypeImpl;

/** Maps {@code @JdbcTypeCode(NAMED_ENUM)} to enum types, as Hibernate does for PostgreSQL. */
final class NamedEnums {
  private NamedEnums() {}

  static void contribute(TypeContributions contributions, Dialect dialect) {
    contributions.contributeJdbcType(jdbcType());
    contributions
        .getTypeConfiguration()
        .getDdlTypeRegistry()
        .addDescriptor(new NamedNativeEnumDdlTypeImpl(dialect));
  }

  static String definition(String name, String[] labels) {
    return Arrays.stream(labels)
        .map(label -> "'" + label.replace("'", "''") + "'")
        .collect(Collectors.joining(",", "create type " + name + " as enum (", ")"));
  }

  private static JdbcType jdbcType() {
    String name =
        GeneratorsOfHibernate7.ARE_THERE
            ? "org.hibernate.dialect.type.PostgreSQLEnumJdbcType"
            : "org.hibernate.dialect.PostgreSQLEnumJdbcType";
    try {
      return Class.forName(name).asSubclass(JdbcType.class).getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new HibernateException("This version of Hibernate is not supported", e);
    }
  }
}
