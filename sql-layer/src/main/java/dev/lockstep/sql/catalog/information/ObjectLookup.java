package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A cast such as {@code 't'::regclass}, or a call such as {@code to_regclass('t')}. Both find an
 * object's OID by its name. If there is no such object, the cast fails and the call gives NULL.
 *
 * @param type regclass, regtype, regnamespace or regprocedure
 */
record ObjectLookup(Expression node, String type) {
  private static final Set<String> TYPES =
      Set.of("regclass", "regtype", "regnamespace", "regprocedure");

  /** Returns null for any other expression. */
  static ObjectLookup of(Expression node) {
    String type = "";
    if (node.form() == Form.CAST || node.form() == Form.POSTFIX_CAST) {
      type = SqlNames.lower(node.name());
    } else if (node.form() == Form.CALL && node.name().startsWith("to_")) {
      type = node.name().substring("to_".length());
    }
    return TYPES.contains(type) && node.operands().size() == 1
        ? new ObjectLookup(node, type)
        : null;
  }

  /** Whether the type is one that only an OID of the catalog can be cast to. */
  boolean needsOid() {
    return type.equals("regprocedure");
  }

  /** Returns the SQL that gives the name of the object whose OID is {@code ?1}. */
  String nameOfOid(DescribedSchema schema) throws SQLException {
    String name =
        needsOid()
            ? "coalesce(" + CatalogFunctions.ofRoutine(schema, RoutineViews::signature) + ", ?1)"
            : "?1";
    return "CASE WHEN ?1 = '%s' THEN '-' ELSE %s END".formatted(Oids.NONE, name);
  }

  /** Returns the SQL that gives the OID, given that of the name. */
  String sql(String name, DescribedSchema schema) throws StatementException, SQLException {
    Map<String, String> oids = oidsByName(schema);
    boolean mustExist = node.form() != Form.CALL;
    if (node.operand(0).form() == Form.STRING) {
      String written = node.operand(0).name();
      String oid = oids.get(key(written));
      if (oid == null && mustExist) {
        throw Refusal.of(missingState(), "there is no " + type + " " + written).at(node.span());
      }
      return "CAST(" + (oid == null ? "NULL" : Words.string(oid)) + " AS TEXT)";
    }
    oids.put("", null);
    String names =
        new View<>(List.copyOf(oids.keySet()))
            .text("lockstep_name", key -> key)
            .text("lockstep_oid", oids::get)
            .subquery(column -> true, View.CATALOG);
    String failure =
        new InvalidValueException(missingState().code(), "there is no such " + type).encoded();
    return ("(SELECT CASE WHEN count(*) > 0 THEN max(lockstep_oid) ELSE CAST(%s AS TEXT) END FROM"
            + " %s WHERE lockstep_name = lower(replace(coalesce(CAST(%s AS TEXT), ''), '\"', '')))")
        .formatted(
            mustExist ? "lockstep_error(" + Words.string(failure) + ")" : "NULL", names, name);
  }

  private Map<String, String> oidsByName(DescribedSchema schema)
      throws StatementException, SQLException {
    Map<String, String> oids = new TreeMap<>(Map.of(Oids.NONE, "-"));
    switch (type) {
      case "regclass" -> {
        for (String view : CatalogViews.names()) {
          oids.putAll(Map.of(view, view, CatalogViews.NAME + "." + view, view));
        }
        ClassViews.relations(schema).forEach(each -> put(oids, each.name(), each.oid()));
      }
      case "regtype" -> {
        oids.putAll(Map.of("int", "integer", "decimal", "numeric"));
        for (TypeViews.Type each : TypeViews.scalars(schema)) {
          String oid = each.oid();
          put(oids, each.name(), oid);
          put(oids, oid, oid);
          put(oids, oid + "[]", oid + "[]");
        }
      }
      default -> CatalogViews.schemas(schema).forEach(name -> oids.put(name, name));
    }
    String prefix = View.SCHEMA + ".";
    for (String name : List.copyOf(oids.keySet())) {
      if (name.startsWith(prefix)) {
        oids.put(
            key(schema.catalog().schemaName()) + "." + name.substring(prefix.length()),
            oids.get(name));
      }
    }
    return oids;
  }

  private static void put(Map<String, String> oids, String name, String oid) {
    oids.put(key(name), oid);
    oids.put(View.SCHEMA + "." + key(name), oid);
  }

  /** As everywhere in Lockstep, names are found regardless of their case. */
  private static String key(String name) {
    return SqlNames.lower(name.replace("\"", ""));
  }

  private SqlState missingState() {
    return switch (type) {
      case "regclass" -> SqlState.UNDEFINED_TABLE;
      case "regtype" -> SqlState.UNDEFINED_OBJECT;
      default -> SqlState.INVALID_SCHEMA_NAME;
    };
  }
}
