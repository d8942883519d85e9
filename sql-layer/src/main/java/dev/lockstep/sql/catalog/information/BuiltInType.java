package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.runtime.stored.NameNumbers;
import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.runtime.value.TypeRegistry;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What PostgreSQL says about one of its own types.
 *
 * @param name the internal name, such as {@code int4}
 * @param arrayOid 0 if the type has no arrays
 * @param bytes the size of a value, or -1 if that varies
 * @param category the letter in {@code typcategory}
 * @param sqlName the name in {@code format_type}, such as {@code integer}
 */
record BuiltInType(
    String name, long oid, long arrayOid, int bytes, String category, String sqlName) {
  /** The types that Lockstep has. Those with a {@link TypeDefinition} need no line. */
  private static final String SUPPORTED =
      """
      bool 16 1000 1 B boolean
      int2 21 1005 2 N smallint
      int4 23 1007 4 N integer
      int8 20 1016 8 N bigint
      float4 700 1021 4 N real
      float8 701 1022 8 N double precision
      numeric 1700 1231 -1 N
      text 25 1009 -1 S
      varchar 1043 1015 -1 S character varying
      bpchar 1042 1014 -1 S character
      date 1082 1182 4 D
      time 1083 1183 8 D time without time zone
      timestamp 1114 1115 8 D timestamp without time zone
      timestamptz 1184 1185 8 D timestamp with time zone
      uuid 2950 2951 16 U
      macaddr 829 1040 6 U
      xml 142 143 -1 U
      json 114 199 -1 U
      jsonb 3802 3807 -1 U
      bytea 17 1001 -1 U
      interval 1186 1187 16 T
      inet 869 1041 -1 I
      cidr 650 651 -1 I
      int4range 3904 3905 -1 R
      numrange 3906 3907 -1 R
      tsrange 3908 3909 -1 R
      tstzrange 3910 3911 -1 R
      daterange 3912 3913 -1 R
      int8range 3926 3927 -1 R
      record 2249 2287 -1 P
      trigger 2279 0 4 P
      void 2278 0 4 P
      """;

  /** The types that are listed only while a column or a routine is declared with them. */
  private static final String RARE =
      """
      bit 1560 1561 -1 V
      varbit 1562 1563 -1 V bit varying
      box 603 1020 32 G
      circle 718 719 24 G
      line 628 629 24 G
      lseg 601 1018 32 G
      path 602 1019 -1 G
      point 600 1017 16 G
      polygon 604 1027 -1 G
      macaddr8 774 775 8 U
      name 19 1003 64 S
      oid 26 1028 4 N
      regclass 2205 2210 4 N
      timetz 1266 1270 12 D time with time zone
      tsquery 3615 3645 -1 U
      tsvector 3614 3643 -1 U
      """;

  private static final Map<String, BuiltInType> BY_NAME = new LinkedHashMap<>();

  static {
    Stream.of(SUPPORTED.lines(), RARE.lines())
        .flatMap(lines -> lines.map(BuiltInType::parse))
        .forEach(type -> BY_NAME.put(type.name, type));
    defined()
        .forEach(type -> BY_NAME.computeIfAbsent(SqlNames.lower(type.name()), name -> of(type)));
  }

  /** The types that {@code pg_type} always lists. */
  static final List<BuiltInType> LISTED =
      Stream.concat(
              SUPPORTED.lines().map(line -> parse(line).name),
              defined().map(type -> SqlNames.lower(type.name())))
          .distinct()
          .map(BY_NAME::get)
          .toList();

  private static Stream<TypeDefinition> defined() {
    return TypeRegistry.ALL.stream().filter(type -> type.extension() == null);
  }

  private static BuiltInType parse(String line) {
    String[] fields = line.split(" ", 6);
    return new BuiltInType(
        fields[0],
        Long.parseLong(fields[1]),
        Long.parseLong(fields[2]),
        Integer.parseInt(fields[3]),
        fields[4],
        fields[fields.length > 5 ? 5 : 0]);
  }

  private static BuiltInType of(TypeDefinition type) {
    String name = SqlNames.lower(type.name());
    long array = NameNumbers.TYPE.of(name) + 1;
    return new BuiltInType(name, type.oid(), array, -1, String.valueOf(type.category()), name);
  }

  /** Returns the type with an internal name, or null. */
  static BuiltInType named(String name) {
    return BY_NAME.get(name);
  }

  static List<BuiltInType> all() {
    return List.copyOf(BY_NAME.values());
  }

  /** Returns PostgreSQL's letter for the kind of type: pseudo, range or base. */
  String kind() {
    return category.equals("P") ? "p" : category.equals("R") ? "r" : "b";
  }

  /** Whether PostgreSQL prefers this type to the others of its category. */
  boolean isPreferred() {
    return List.of("bool", "text", "oid", "float8", "inet", "timestamptz", "interval", "varbit")
        .contains(name);
  }
}
