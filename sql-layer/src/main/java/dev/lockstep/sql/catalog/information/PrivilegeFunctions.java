package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Defines {@code has_table_privilege([user,] table, privileges)} and {@code has_schema_privilege}
 * by the system tables.
 */
final class PrivilegeFunctions {
  /** The columns have names that cannot hide those in the arguments. */
  private static final String USERS =
      "(SELECT name AS lockstep_name, superuser AS lockstep_super, roles AS lockstep_roles"
          + " FROM lockstep.users)";

  private static final String GRANTS =
      "(SELECT grantee AS lockstep_name, object AS lockstep_object, privileges AS lockstep_rights"
          + " FROM lockstep.grants)";

  /**
   * Takes the users, the grants, a user, a table's name in the grants, and a test of the rights.
   */
  private static final String IS_HELD =
      """
      EXISTS (WITH RECURSIVE lockstep_holder (lockstep_role) AS (SELECT 'public' UNION SELECT %3$s \
      UNION SELECT lockstep_r.lockstep_name FROM lockstep_holder, %1$s AS lockstep_u, %1$s AS lockstep_r \
      WHERE lockstep_u.lockstep_name = lockstep_role AND instr(', ' || lockstep_u.lockstep_roles || ', ', \
      ', ' || lockstep_r.lockstep_name || ', ') > 0) \
      SELECT 1 FROM lockstep_holder WHERE lockstep_role IN (SELECT lockstep_name FROM %1$s AS lockstep_u \
      WHERE lockstep_super) OR lockstep_role IN (SELECT lockstep_name FROM %2$s AS lockstep_g \
      WHERE instr(lockstep_rights, 'CREATE') > 0 OR (lockstep_object IN (%4$s) AND (%5$s))))\
      """;

  private PrivilegeFunctions() {}

  static String ofTable(CatalogCall call) throws StatementException, SQLException {
    int count = call.arguments().size();
    Map<Oid, String> own = new LinkedHashMap<>();
    Map<Oid, String> all = new LinkedHashMap<>();
    for (DescribedTable table : call.schema().tables()) {
      String key = SqlNames.lower(table.name());
      own.put(table.oid(), QualifiedName.inGrants(key));
      all.put(table.oid(), PrivilegeViews.allTablesAround(key));
    }
    String table = call.text(count - 1, own);
    return definition(
        call,
        table,
        call.failure(SqlState.UNDEFINED_TABLE, "no such table or view"),
        IS_HELD.formatted(
            USERS, GRANTS, user(call), table + ", " + call.text(count - 1, all), test(call)));
  }

  /** Takes SQL that is NULL if the object does not exist, the error for that, and the answer. */
  private static String definition(
      CatalogCall call, String object, String ifMissing, String isHeld) {
    int count = call.arguments().size();
    String isUnknown =
        "%s NOT IN (SELECT lockstep_name FROM %s AS lockstep_u UNION SELECT 'public')"
            .formatted(user(call), USERS);
    // A session without a local user is that of an administrator, or of an open database.
    String ifUnknown =
        count == 2 ? "TRUE" : call.failure(SqlState.UNDEFINED_OBJECT, "no such user");
    return ("CAST(CASE WHEN %s IS NULL OR ?%s IS NULL THEN NULL WHEN %s IS NULL THEN %s"
            + " WHEN %s THEN %s ELSE %s END AS BOOLEAN)")
        .formatted(user(call), count - 1, object, ifMissing, isUnknown, ifUnknown, isHeld);
  }

  /** Every user has USAGE, and CREATE holds for all schemas. */
  static String ofSchema(CatalogCall call) throws StatementException, SQLException {
    List<String> privileges = privileges(call, "USAGE|CREATE");
    Map<Oid, String> names = new LinkedHashMap<>();
    call.schema().naming().namespaces().forEach(each -> names.put(each, Naming.nameOf(each)));
    int argument = call.arguments().size() - 1;
    String schema =
        "coalesce(%s, %s)"
            .formatted(
                Lookup.of(names.values(), name -> name, name -> name)
                    .sql("CAST(?" + argument + " AS TEXT)"),
                call.text(argument, names));
    return definition(
        call,
        schema,
        call.failure(SqlState.INVALID_SCHEMA_NAME, "no such schema"),
        privileges.contains("USAGE")
            ? "TRUE"
            : IS_HELD.formatted(USERS, GRANTS, user(call), "NULL", "FALSE"));
  }

  private static String user(CatalogCall call) {
    return call.arguments().size() == 2 ? "CAST(current_user AS TEXT)" : "CAST(?1 AS TEXT)";
  }

  /** Any of the listed privileges suffices. Those that no grant can give need CREATE. */
  private static String test(CatalogCall call) throws StatementException {
    StringJoiner tests = new StringJoiner(" OR ").add("FALSE");
    for (String privilege :
        privileges(call, "SELECT|INSERT|UPDATE|DELETE|TRUNCATE|REFERENCES|TRIGGER")) {
      if (privilege.matches("SELECT|INSERT|UPDATE|DELETE")) {
        tests.add("instr(lockstep_rights, '" + privilege + "') > 0");
      }
    }
    return tests.toString();
  }

  /**
   * Returns the privileges of the last argument in upper case, given a pattern of the valid ones.
   */
  private static List<String> privileges(CatalogCall call, String valid) throws StatementException {
    if (!(call.arguments().get(call.arguments().size() - 1).literal() instanceof String list)) {
      throw Refusal.unsupported(call.node().name() + "() needs its privileges as a literal");
    }
    List<String> privileges = new ArrayList<>();
    for (String written : list.split(",", -1)) {
      String privilege = SqlNames.upper(written.strip());
      if (!privilege.matches("(" + valid + ")( WITH GRANT OPTION)?")) {
        throw Refusal.of(SqlState.INVALID_PARAMETER_VALUE, "unrecognized privilege: " + written);
      }
      privileges.add(privilege);
    }
    return privileges;
  }
}
