package dev.lockstep.sql.ddl.type;

import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.text.SqlNames;

/**
 * Writes the SQL that enforces a domain. A column of a domain is stored with the base type, and
 * with one type check that names the domain.
 */
public final class DomainSql {
  private static final String FAMILY = "DOMAIN";
  private static final String OPENING = "CHECK (/* lockstep ";

  private DomainSql() {}

  /** Whether a constraint is the check of some domain. */
  public static boolean isCheck(String constraint) {
    return constraint.startsWith(OPENING + StoredTypeName.of(FAMILY, ""));
  }

  /** Returns the text with which the checks of a domain begin. */
  public static String opening(Domain domain) {
    return OPENING + StoredTypeName.of(FAMILY, domain.name()) + " */ ";
  }

  /** Returns the type and the constraints that replace a domain's name in a column. */
  static String declaration(Domain domain, Definition.Column column) throws StatementException {
    boolean inherits =
        domain.defaultValue() != null
            && column.constraints().stream()
                .noneMatch(each ->
                    each.rule() instanceof Constraint.Default
                        || each.rule() instanceof Constraint.Generated);
    return domain.typeFor(column.constraints())
        + " "
        + opening(domain)
        + domain.condition(SqlNames.quoted(column.name()))
        + ")"
        + (inherits ? " DEFAULT (" + domain.defaultValue() + ")" : "");
  }
}
