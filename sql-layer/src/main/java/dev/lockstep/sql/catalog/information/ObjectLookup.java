package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.catalog.information.OidValues.Known;
import dev.lockstep.sql.runtime.compute.RaisedError;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.TypeNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A cast such as {@code 't'::regclass}, or a call such as {@code to_regclass('t')}. Both find an
 * object by a name or a number, and give the name of its {@link Oid}. If no object has a name, the
 * cast fails and the call gives NULL. A cast to {@code oid} gives the number.
 */
record ObjectLookup(Expression node, Type type, boolean isArray) {
  /** The types, with the error for a name that nothing has. */
  enum Type {
    OID(SqlState.INVALID_TEXT_REPRESENTATION),
    REGCLASS(SqlState.UNDEFINED_TABLE),
    REGTYPE(SqlState.UNDEFINED_OBJECT),
    REGNAMESPACE(SqlState.INVALID_SCHEMA_NAME),
    REGROLE(SqlState.UNDEFINED_OBJECT),
    REGPROC(SqlState.UNDEFINED_FUNCTION),
    REGPROCEDURE(SqlState.UNDEFINED_FUNCTION);

    private final SqlState missing;

    Type(SqlState missing) {
      this.missing = missing;
    }

    boolean isOfRoutines() {
      return this == REGPROC || this == REGPROCEDURE;
    }
  }

  /** Returns null for any other expression. */
  static ObjectLookup of(Expression node) {
    String name = "";
    String element = null;
    if (node.form() == Form.CAST || node.form() == Form.POSTFIX_CAST) {
      element = TypeNames.elementOf(node.name());
      name = element == null ? node.name() : element;
    } else if (node.form() == Form.CALL && node.name().startsWith("to_reg")) {
      name = node.name().substring("to_".length());
    }
    for (Type type : Type.values()) {
      if (SqlNames.same(type.name(), name) && node.operands().size() == 1) {
        return element != null && type == Type.REGROLE
            ? null
            : new ObjectLookup(node, type, element != null);
      }
    }
    return null;
  }

  /** Returns the number in a literal, or in the lookup of a relation by a literal; or null. */
  static Long constantRelation(Expression node, DescribedSchema schema) throws SQLException {
    ObjectLookup lookup = of(node);
    if (lookup == null) {
      return node.form() == Form.NUMBER && isDigits(node.name()) ? Long.valueOf(node.name()) : null;
    } else if (lookup.isArray) {
      return null;
    } else if (lookup.type == Type.OID) {
      return constantRelation(node.operand(0), schema);
    }
    Oid found =
        lookup.type == Type.REGCLASS && node.operand(0).form() == Form.STRING
            ? relation(node.operand(0).name(), schema)
            : null;
    return found == null ? null : found.number();
  }

  /** Returns the relation that a text names, or null. */
  static Oid relation(String written, DescribedSchema schema) throws SQLException {
    return find(Type.REGCLASS, written, schema);
  }

  /** Returns the OIDs of all relations, types, schemas and routines. */
  static List<Oid> everything(DescribedSchema schema) throws SQLException {
    List<Oid> all = new ArrayList<>(new ObjectKeys(schema).ofRelations().values());
    all.addAll(schema.types().oids());
    all.addAll(schema.naming().namespaces());
    for (Routine routine : schema.catalog().routines().all()) {
      all.add(schema.routines().oidOf(routine));
    }
    return all;
  }

  private static boolean isDigits(String text) {
    return text.matches("\\d{1,10}");
  }

  /** Returns the definition of this lookup, and tells {@code oids} what its result identifies. */
  String sql(Bound operand, OidValues oids, DescribedSchema schema)
      throws StatementException, SQLException {
    Known known = oids.of(operand);
    if (isArray) {
      return asArray(schema);
    } else if (type == Type.OID) {
      return asOid(operand, known, oids);
    } else if (type == Type.REGROLE) {
      return asRole(operand, known, oids);
    } else if (operand.literal() instanceof String written) {
      return ofLiteral(written, oids, schema);
    }
    boolean isOid = known != null || operand.is(SqlType.Kind.INTEGER);
    if (known != null && known.isComplete() && !known.isAlias() && !type.isOfRoutines()) {
      oids.add(node, known);
      return shown(operand.is(SqlType.Kind.INTEGER) ? OidForms.name("?1", known.oids()) : "?1");
    }
    Map<String, Oid> all = byKey(type, schema);
    Set<Oid> objects = new LinkedHashSet<>(all.values());
    oids.add(node, new Known(objects, true, type.isOfRoutines()));
    if (isOid) {
      String name =
          Lookup.of(objects, Oid::number, Oid::name).sql(oids.numberOf("?1", operand, objects));
      return shown("coalesce(" + name + ", CAST(?1 AS TEXT))");
    }
    return ofText("?1", all);
  }

  /**
   * Returns the SQL for the number of the object that a function's argument identifies. A name that
   * nothing has fails when the call is evaluated.
   */
  String number(String sql, Bound value, OidValues oids, DescribedSchema schema)
      throws StatementException, SQLException {
    if (value.literal() instanceof String written) {
      Oid found = find(type, written, schema);
      return found == null ? failure(sql) : OidForms.constant(found.number());
    } else if (value.is(SqlType.Kind.INTEGER) || oids.of(value) != null) {
      return oids.numberOf(sql, value, List.of());
    }
    Lookup numbers = new Lookup();
    byKey(type, schema).forEach((key, oid) -> numbers.add(key, oid.number()));
    String key = "lower(replace(CAST(" + sql + " AS TEXT), '\"', ''))";
    return "coalesce(%s, CASE WHEN %s THEN CAST(%s AS TEXT) ELSE %s END)"
        .formatted(
            numbers.sql(type.isOfRoutines() ? "replace(" + key + ", ', ', ',')" : key),
            OidForms.isDigits(sql),
            sql,
            failure(sql));
  }

  private static String shown(String name) {
    return "coalesce(nullif(%s, '0'), CASE WHEN CAST(?1 AS TEXT) = '0' THEN '%s' END)"
        .formatted(name.equals("?1") ? "CAST(?1 AS TEXT)" : name, OidForms.NO_NAME);
  }

  private String asArray(DescribedSchema schema) throws SQLException {
    if (type == Type.OID) {
      return "CAST(?1 AS BIGINT[])";
    }
    return ("CASE WHEN CAST(?1 AS TEXT[]) IS NOT NULL THEN ARRAY(SELECT %s FROM unnest(CAST(?1 AS"
            + " TEXT[])) WITH ORDINALITY AS lockstep_oids (lockstep_oid, lockstep_place) ORDER BY"
            + " lockstep_place) END")
        .formatted(ofText("lockstep_oid", byKey(type, schema)));
  }

  private String asOid(Bound operand, Known known, OidValues oids)
      throws StatementException, SQLException {
    if (known == null) {
      return "CAST(?1 AS BIGINT)";
    }
    oids.add(node, known);
    return "CAST(" + oids.numberOf("?1", operand, List.of()) + " AS BIGINT)";
  }

  private String ofLiteral(String written, OidValues oids, DescribedSchema schema)
      throws StatementException, SQLException {
    Oid found = find(type, written, schema);
    if (found == null && node.form() != Form.CALL) {
      throw Refusal.of(type.missing, "there is no " + typeName() + " " + written).at(node.span());
    }
    oids.add(node, new Known(found == null ? Set.of() : Set.of(found), true, type.isOfRoutines()));
    return OidForms.constant(found == null ? null : found.name());
  }

  private static Oid find(Type type, String written, DescribedSchema schema) throws SQLException {
    String key = Naming.key(written);
    if (type == Type.REGCLASS) {
      // A table can be found without describing the others.
      for (SchemaObject table : schema.model().objects(Kind.TABLE, Kind.VIEW)) {
        if (schema.naming().keysOf(Space.RELATION, table.name()).contains(key)
            && schema.table(table.name()) != null) {
          return schema.oidOf(table.name());
        }
      }
    }
    Map<String, Oid> all = byKey(type, schema);
    if (isDigits(written)) {
      long number = Long.parseLong(written);
      return all.values().stream()
          .filter(each -> each.number() == number)
          .findAny()
          .orElse(new Oid(number, number == 0 ? OidForms.NO_NAME : written));
    } else if (type == Type.REGTYPE) {
      return all.getOrDefault(key, all.get(ObjectKeys.typeKey(key)));
    }
    return all.get(type == Type.REGPROCEDURE ? new ObjectKeys(schema).signatureKey(key) : key);
  }

  /** Returns the SQL for a text that is computed. It may hold a number, as a variable's does. */
  private String ofText(String value, Map<String, Oid> all) {
    Lookup names = new Lookup().add(0, OidForms.NO_NAME);
    all.forEach((key, oid) -> names.add(key, oid.name()));
    all.values().forEach(oid -> names.add(oid.number(), oid.name()));
    String found = names.sql("lower(replace(CAST(" + value + " AS TEXT), '\"', ''))");
    if (node.form() == Form.CALL) {
      return found;
    }
    return "coalesce(%s, CASE WHEN %s THEN CAST(%s AS TEXT) ELSE %s END)"
        .formatted(found, OidForms.isDigits(value), value, failure(value));
  }

  /** Whether a role exists is known only when the statement runs. */
  private String asRole(Bound operand, Known known, OidValues oids) {
    String key = "?1";
    if (operand.literal() instanceof String written && !isDigits(written)) {
      String name =
          written.startsWith("\"") ? Words.of(written).unquoted(0) : SqlNames.lower(written);
      oids.add(node, Known.of(List.of(RoleViews.oidOf(name))));
      key = Words.string(name);
    } else if (known != null) {
      oids.add(node, known);
    }
    String found = "quote_ident(" + RoleViews.find(key) + ")";
    return node.form() == Form.CALL ? found : "coalesce(" + found + ", " + failure("?1") + ")";
  }

  /** Returns the SQL that fails unless a value is NULL. */
  private String failure(String value) {
    String error =
        RaisedError.call(
            Words.string(type.missing.code()), Words.string("there is no such " + typeName()));
    return "CASE WHEN CAST(%s AS TEXT) IS NOT NULL THEN CAST(%s AS TEXT) END"
        .formatted(value, error);
  }

  private String typeName() {
    return SqlNames.lower(type.name());
  }

  private static Map<String, Oid> byKey(Type type, DescribedSchema schema) throws SQLException {
    ObjectKeys names = new ObjectKeys(schema);
    return switch (type) {
      case REGCLASS -> names.ofRelations();
      case REGTYPE -> names.ofTypes();
      case REGNAMESPACE -> names.ofSchemas();
      case REGPROC, REGPROCEDURE -> names.ofRoutines(type == Type.REGPROCEDURE);
      case OID, REGROLE -> Map.of();
    };
  }
}
