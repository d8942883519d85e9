package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.runtime.access.AclObject;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.AccessFunctions;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/**
 * Defines {@code has_table_privilege([role,] table, privileges)} and its like. The translation
 * finds the object, and the {@link AccessFunctions} read the rights when the query runs.
 */
final class PrivilegeFunctions {

  /** The arguments that name a role and the client, for a question about the current user. */
  static final String SELF = "current_user, session_user";

  static final int ON_COLUMNS =
      Privilege.maskOf(Privilege.SELECT, Privilege.INSERT, Privilege.UPDATE, Privilege.REFERENCES);

  private final CatalogCall call;

  /** The number of the argument that names the object. */
  private final int subject;

  /** Takes the number of the arguments after the role. */
  private PrivilegeFunctions(CatalogCall call, int following) {
    this.call = call;
    this.subject = call.arguments().size() - following + 1;
  }

  /** Takes SQL for a role and the client, for an {@link AclObject}'s key, and for a bit set. */
  static String allows(String role, String object, String privileges) {
    return "CAST(CAST(%s(%s, %s, %s) AS INTEGER) AS BOOLEAN)"
        .formatted(AccessFunctions.ALLOWS, role, object, privileges);
  }

  /** Takes SQL for a role and the client, for another role, and for a list such as MEMBER. */
  static String hasRole(String role, String other, String privileges) {
    return "CAST(CAST(%s(%s, %s, %s) AS INTEGER) AS BOOLEAN)"
        .formatted(AccessFunctions.HAS_ROLE, role, other, privileges);
  }

  static String ofRole(CatalogCall call) {
    PrivilegeFunctions asked = new PrivilegeFunctions(call, 2);
    return hasRole(asked.role(), "?" + asked.subject, asked.list());
  }

  static String ofTable(CatalogCall call) throws StatementException, SQLException {
    PrivilegeFunctions asked = new PrivilegeFunctions(call, 2);
    return asked.answer(asked.relation(), Securable.Kind.TABLE.privileges());
  }

  /** Rights on columns do not exist, so those on the table decide. */
  static String ofAnyColumn(CatalogCall call) throws StatementException, SQLException {
    PrivilegeFunctions asked = new PrivilegeFunctions(call, 2);
    return asked.answer(asked.relation(), ON_COLUMNS);
  }

  static String ofColumn(CatalogCall call) throws StatementException, SQLException {
    PrivilegeFunctions asked = new PrivilegeFunctions(call, 3);
    Lookup columns = new Lookup();
    for (DescribedColumn column : call.concerned(asked.subject).columns()) {
      String table = AclObjects.of(column.table()).key();
      columns.add(column.position() + " " + table, table).add(column.name() + " " + table, table);
    }
    String column = "CAST(?" + (asked.subject + 1) + " AS TEXT)";
    String table = asked.relation();
    return asked.answer(
        "coalesce(%s, CASE WHEN NOT %s AND %s IS NOT NULL THEN CAST(%s AS TEXT) END)"
            .formatted(
                columns.sql("(" + column + " || ' ' || " + table + ")"),
                OidForms.isDigits("ltrim(" + column + ", '-')"),
                table,
                call.failure(SqlState.UNDEFINED_COLUMN, "no such column")),
        ON_COLUMNS);
  }

  static String ofSequence(CatalogCall call) throws StatementException, SQLException {
    PrivilegeFunctions asked = new PrivilegeFunctions(call, 2);
    Map<Long, AclObject> sequences = new HashMap<>();
    for (Sequence each : call.schema().catalog().sequences().all()) {
      sequences.put(call.schema().oidOf(each).number(), AclObjects.of(each));
    }
    String number = asked.number(ObjectLookup.Type.REGCLASS);
    return asked.answer(
        "coalesce(%s, CASE WHEN %s IS NOT NULL THEN CAST(%s AS TEXT) END)"
            .formatted(
                keyOf(sequences, number),
                asked.relation(),
                call.failure(SqlState.WRONG_OBJECT_TYPE, "not a sequence")),
        Securable.Kind.SEQUENCE.privileges());
  }

  static String ofFunction(CatalogCall call) throws StatementException, SQLException {
    PrivilegeFunctions asked = new PrivilegeFunctions(call, 2);
    Routines all = call.schema().catalog().routines();
    Map<Long, AclObject> routines = new HashMap<>();
    for (Routine each : all.all()) {
      routines.put(call.schema().routines().oidOf(each).number(), AclObjects.of(each, all));
    }
    return asked.answer(
        keyOf(routines, asked.number(ObjectLookup.Type.REGPROCEDURE)), Privilege.EXECUTE.bit());
  }

  static String ofSchema(CatalogCall call) throws StatementException, SQLException {
    PrivilegeFunctions asked = new PrivilegeFunctions(call, 2);
    Map<Long, AclObject> schemas = new HashMap<>();
    for (Oid each : call.schema().naming().namespaces()) {
      schemas.put(each.number(), AclObjects.ofSchema(each, call.schema()));
    }
    return asked.answer(
        keyOf(schemas, asked.number(ObjectLookup.Type.REGNAMESPACE)),
        Securable.Kind.SCHEMA.privileges());
  }

  static String ofDatabase(CatalogCall call) throws StatementException, SQLException {
    PrivilegeFunctions asked = new PrivilegeFunctions(call, 2);
    return asked.answer(
        DatabaseViews.ifThisOne(call, asked.subject, Words.string(AclObjects.DATABASE.key())),
        Securable.Kind.DATABASE.privileges());
  }

  /** Returns the SQL for the key of the relation that the call names. */
  private String relation() throws StatementException, SQLException {
    Map<Long, AclObject> all = new HashMap<>();
    CatalogViews.oids().forEach(view -> all.put(view.number(), AclObjects.BUILT_IN_VIEW));
    for (ClassViews.Relation each : ClassViews.relations(call.concerned(subject))) {
      all.put(each.oid().number(), each.rights());
    }
    return keyOf(all, number(ObjectLookup.Type.REGCLASS));
  }

  private String number(ObjectLookup.Type type) throws StatementException, SQLException {
    return new ObjectLookup(call.node(), type, false)
        .number("?" + subject, call.arguments().get(subject - 1), call.oids(), call.schema());
  }

  /** As in PostgreSQL, a number that no object has gives NULL. */
  private static String keyOf(Map<Long, AclObject> objects, String number) {
    return Lookup.of(new TreeSet<>(objects.keySet()), oid -> oid, oid -> objects.get(oid).key())
        .sql(number);
  }

  private String answer(String object, int valid) {
    return allows(
        role(), object, "%s(%s, %s)".formatted(AccessFunctions.PRIVILEGES, list(), valid));
  }

  private String role() {
    return subject == 1 ? SELF : "?1, session_user";
  }

  private String list() {
    return "CAST(?" + call.arguments().size() + " AS TEXT)";
  }
}
