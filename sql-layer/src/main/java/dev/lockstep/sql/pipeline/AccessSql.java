package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.runtime.access.AccessRow;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.syntax.text.Words;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the SQL that changes the {@link AccessTable}. */
final class AccessSql {

  /** The rights that each grantee of a statement gets or loses in one row. Its key is in SQL. */
  record Share(String kind, String object, int rights) {

    static Share of(String kind, String object, int rights) {
      return new Share(Words.string(kind), Words.string(object), rights);
    }

    static Share on(String id, int rights) {
      return of(AccessRow.ON_OBJECT, id, rights);
    }

    private String values() {
      return "(%s, %s, %s)".formatted(kind, object, rights);
    }
  }

  /** With this row, a statement that concerns no object still checks its grantees. */
  private static final Share NOTHING = Share.of(AccessRow.ON_ALL, "", 0);

  private AccessSql() {}

  static String change(boolean grants, List<String> grantees, List<Share> shares) {
    String values =
        (shares.isEmpty() ? List.of(NOTHING) : shares)
            .stream().map(Share::values).distinct().collect(Collectors.joining(", "));
    return grants ? grant(grantees, values) : revoke(grantees, values);
  }

  private static String grant(List<String> grantees, String shares) {
    String roles =
        grantees.stream()
            .map(name -> name.equals(AccessTable.EVERYBODY) ? Words.string(name) : existing(name))
            .collect(Collectors.joining("), (", "(", ")"));
    return AccessTable.INSERT_INTO
        + "(grantee, kind, object, rights) SELECT * FROM (VALUES %s), (VALUES %s) WHERE TRUE"
            .formatted(roles, shares)
        + " ON CONFLICT DO UPDATE SET rights = rights | excluded.rights";
  }

  private static String revoke(List<String> grantees, String shares) {
    return AccessTable.UPDATE
        + " SET rights = rights & ~column3 FROM (VALUES %s)".formatted(shares)
        + " WHERE kind = column1 AND object = column2 AND grantee IN (%s)"
            .formatted(literals(grantees));
  }

  /**
   * Returns a subquery that selects a role's name. For an unknown role it yields NULL, which makes
   * the enclosing statement violate a NOT NULL constraint.
   */
  static String existing(String name) {
    return "(SELECT grantee FROM %s WHERE kind = '%s' AND grantee = %s)"
        .formatted(AccessTable.TABLE, AccessRow.USER, Words.string(name));
  }

  /** Matches the default privileges for what some roles create. */
  static String isForCreators(List<String> roles) {
    return "(kind GLOB '%s*%2$s*' AND substr(kind, instr(kind, '%2$s') + %3$s) IN (%4$s))"
        .formatted(
            AccessRow.DEFAULTS, AccessRow.FOR_ROLE, AccessRow.FOR_ROLE.length(), literals(roles));
  }

  static String literals(Collection<String> names) {
    return names.stream().map(Words::string).collect(Collectors.joining(", "));
  }

  static String summary(boolean grants, String what, List<String> grantees) {
    return (grants ? "GRANT %s TO %s" : "REVOKE %s FROM %s")
        .formatted(what, String.join(", ", grantees));
  }
}
