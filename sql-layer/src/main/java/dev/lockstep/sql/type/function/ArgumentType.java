package dev.lockstep.sql.type.function;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.TypeCast;
import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.runtime.value.TypeRegistry;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineType;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.TypeNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A type as far as it matters for the choice among routines. Lengths and scales do not count, a
 * domain is its base type, and there is one type of texts and one of floating-point numbers.
 */
public record ArgumentType(String name) {
  static final ArgumentType TEXT = new ArgumentType("text");

  /** Types of which each converts implicitly to the later ones. The last is the preferred one. */
  private static final List<List<String>> CATEGORIES =
      Stream.concat(
              Stream.of(
                  List.of("smallint", "integer", "bigint", "numeric", "double precision"),
                  List.of("date", "timestamp", "timestamptz")),
              TypeRegistry.ALL.stream().flatMap(ArgumentType::implicitCasts))
          .toList();

  private static final Set<String> INTEGERS = Set.of("smallint", "integer", "bigint");

  private static Stream<List<String>> implicitCasts(TypeDefinition source) {
    return Stream.concat(Stream.of(ColumnType.TEXT), TypeRegistry.ALL.stream().map(ColumnType::of))
        .filter(target -> TypeCast.exists(ColumnType.of(source), target, TypeCast.Context.IMPLICIT))
        .map(target -> List.of(SqlNames.lower(source.name()), SqlNames.lower(target.name())));
  }

  /** Returns the type of a parameter or result, or DYNAMIC if its values are unchecked. */
  public static SqlType resolve(RoutineType type, Catalog catalog)
      throws StatementException, SQLException {
    return type.kind() == RoutineType.Kind.NAMED ? resolve(type.text(), catalog) : SqlType.DYNAMIC;
  }

  private static SqlType resolve(String written, Catalog catalog)
      throws StatementException, SQLException {
    Domain domain = catalog.types().domainNamedBy(written);
    if (domain != null) {
      return resolve(domain.baseType(), catalog);
    }
    return written.matches("(?i)name|macaddr|xml")
        ? SqlType.TEXT
        : SqlType.of(TypeNames.resolve(written, catalog)).declaredAs(written);
  }

  public static List<ArgumentType> of(List<Routine.Parameter> parameters, Catalog catalog)
      throws StatementException, SQLException {
    List<ArgumentType> types = new ArrayList<>();
    for (Routine.Parameter parameter : parameters) {
      types.add(of(resolve(parameter.type(), catalog)));
    }
    return types;
  }

  static ArgumentType of(SqlType type) {
    if (type.isInterval()) {
      return new ArgumentType("interval");
    } else if (type.has(SqlType.Trait.JSON) || type.has(SqlType.Trait.JSONB)) {
      return new ArgumentType(type.has(SqlType.Trait.JSON) ? "json" : "jsonb");
    } else if (type.custom() instanceof ArrayType array) {
      return new ArgumentType(of(SqlType.of(array.element())).name + "[]");
    }
    return new ArgumentType(
        switch (type.kind()) {
          case INTEGER ->
              type.size() == Short.SIZE
                  ? "smallint"
                  : type.size() == Integer.SIZE ? "integer" : "bigint";
          case DECIMAL -> "numeric";
          case REAL -> "double precision";
          case TIMESTAMP -> type.hasZone() ? "timestamptz" : "timestamp";
          default -> type.has(SqlType.Trait.BLOB) ? "bytea" : type.description();
        });
  }

  /** Whether PostgreSQL converts a value of this type implicitly. */
  boolean widensTo(ArgumentType other) {
    if (isArray() && other.isArray()) {
      return element().widensTo(other.element());
    }
    return equals(other) || category().indexOf(other.name) > category().indexOf(name);
  }

  boolean isInteger() {
    return INTEGERS.contains(name);
  }

  /** Returns the type that PostgreSQL prefers among those that are akin to this one. */
  ArgumentType preferred() {
    return new ArgumentType(category().get(category().size() - 1));
  }

  private List<String> category() {
    return CATEGORIES.stream().filter(each -> each.contains(name)).findAny().orElse(List.of(name));
  }

  private boolean isArray() {
    return name.endsWith("[]");
  }

  private ArgumentType element() {
    return new ArgumentType(name.substring(0, name.length() - "[]".length()));
  }
}
