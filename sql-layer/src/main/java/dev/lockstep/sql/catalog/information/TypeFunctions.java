package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.type.SqlType;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The catalog's functions of a type's OID, {@code ?1}, and its modifier, {@code ?2}. */
final class TypeFunctions {
  /** A modifier holds 4 more than a length. That of a decimal has two numbers of 16 bits. */
  private static final String LENGTH = "CASE WHEN ?2 >= 0 THEN ?2 - 4 END";

  private static final String PRECISION = "CASE WHEN ?2 >= 0 THEN (?2 - 4) / 65536 END";
  private static final String SCALE = "CASE WHEN ?2 >= 0 THEN (?2 - 4) % 65536 END";
  private static final String SECOND_DIGITS = "coalesce(nullif(?2, -1), 6)";

  /** The spellings with a modifier. Letters stand for a length, precision, scale and digits. */
  private static final Map<String, String> MODIFIED =
      Map.of(
          "varchar", "character varying(L)",
          "bpchar", "character(L)",
          "numeric", "numeric(P,S)",
          "time", "time(D) without time zone",
          "timestamp", "timestamp(D) without time zone",
          "timestamptz", "timestamp(D) with time zone");

  private TypeFunctions() {}

  static String format(CatalogCall call) throws StatementException, SQLException {
    Collection<Oid> types =
        call.subjects() == null ? call.schema().types().oids() : call.subjects();
    String number = call.number(1, types);
    Lookup patterns = new Lookup();
    for (BuiltInType type : BuiltInType.all()) {
      String pattern = MODIFIED.get(type.name());
      if (pattern != null) {
        patterns.add(type.oid(), pattern).add(type.arrayOid(), pattern + "[]");
      }
    }
    String modified = patterns.sql(number);
    for (List<String> each :
        List.of(
            List.of("L", LENGTH),
            List.of("P", PRECISION),
            List.of("S", SCALE),
            List.of("D", "?2"))) {
      modified =
          "replace(%s, '%s', CAST(%s AS TEXT))".formatted(modified, each.get(0), each.get(1));
    }
    Lookup names = new Lookup().add(0, OidForms.NO_NAME);
    types.forEach(type -> names.add(type.number(), type.name()));
    String unknown =
        call.arguments().get(0).is(SqlType.Kind.TEXT)
            ? "CAST(?1 AS TEXT)"
            : "CASE WHEN CAST(?1 AS TEXT) IS NOT NULL THEN '???' END";
    return "coalesce(%s, %s, %s)".formatted(modified, names.sql(number), unknown);
  }

  static String length(CatalogCall call) throws StatementException, SQLException {
    return byType(call, "bpchar", LENGTH, "varchar", LENGTH);
  }

  static String secondDigits(CatalogCall call) throws StatementException, SQLException {
    return byType(
        call,
        "date",
        "0",
        "time",
        SECOND_DIGITS,
        "timestamp",
        SECOND_DIGITS,
        "timestamptz",
        SECOND_DIGITS,
        "interval",
        SECOND_DIGITS);
  }

  static String precision(CatalogCall call) throws StatementException, SQLException {
    return byType(
        call, "int2", "16", "int4", "32", "int8", "64", "float4", "24", "float8", "53", "numeric",
        PRECISION);
  }

  static String scale(CatalogCall call) throws StatementException, SQLException {
    return byType(call, "int2", "0", "int4", "0", "int8", "0", "numeric", SCALE);
  }

  /** Takes pairs of a type's name and the SQL of the result. */
  private static String byType(CatalogCall call, String... results)
      throws StatementException, SQLException {
    List<Oid> types = BuiltInType.all().stream().map(type -> TypeList.Type.of(type).oid()).toList();
    StringBuilder sql = new StringBuilder("CASE " + call.number(1, types));
    for (int i = 0; i < results.length; i += 2) {
      sql.append(" WHEN %s THEN %s".formatted(BuiltInType.named(results[i]).oid(), results[i + 1]));
    }
    return sql + " END";
  }
}
