package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Lists the {@link TypeDefinition}s. Arrays and enums have none, since users construct them. */
public final class TypeRegistry {
  /** New types go to the end: of an index's types, the first in this list names its companion. */
  public static final List<TypeDefinition> ALL =
      List.of(
          JsonType.JSON,
          JsonType.JSONB,
          BytesType.BYTEA,
          CitextType.CITEXT,
          IntervalType.INTERVAL,
          InetType.INET,
          InetType.CIDR,
          RangeType.INT4RANGE,
          RangeType.INT8RANGE,
          RangeType.NUMRANGE,
          RangeType.DATERANGE,
          RangeType.TSRANGE,
          RangeType.TSTZRANGE);

  /** The types whose indexes have companions. */
  public static final List<TypeDefinition> INDEXED =
      ALL.stream().filter(type -> type.key() != null && type.key().companion() != null).toList();

  private static final Map<String, TypeDefinition> BY_NAME = by(TypeDefinition::name);

  private static final Map<String, TypeDefinition> BY_STORED_IDENTITY =
      by(type -> StoredTypeName.identity(type.storedName()));

  private TypeRegistry() {}

  private static Map<String, TypeDefinition> by(Function<TypeDefinition, String> name) {
    return ALL.stream().collect(Collectors.toUnmodifiableMap(name, type -> type));
  }

  /** Returns the type with a name, in any letter case, or null. */
  public static TypeDefinition named(String name) {
    return BY_NAME.get(SqlNames.upper(name));
  }

  /** Returns the type that has a synonym, such as {@code INTERVAL(6)}, or null. */
  public static TypeDefinition withSynonym(String written) {
    for (TypeDefinition type : ALL) {
      if (type.synonyms() != null && type.synonyms().matcher(written).matches()) {
        return type;
      }
    }
    return null;
  }

  /** Returns the type with a {@link StoredTypeName#identity}, or null. */
  static TypeDefinition stored(String identity) {
    return BY_STORED_IDENTITY.get(identity);
  }
}
