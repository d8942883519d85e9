package dev.lockstep.sql.ddl.type;

import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.UserTypes;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.text.ClientTokens;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;

/**
 * Writes the SQL that enforces a domain. A column of a domain is stored with the base type, and
 * with one type check that names the domain.
 */
public final class DomainSql {
  private static final String FAMILY = "DOMAIN";
  private static final String OPENING = "CHECK (/* lockstep ";

  private DomainSql() {}

  /** Returns the domain that a type as written names, or null. */
  public static Domain named(String type, UserTypes types) throws StatementException {
    Words words = Words.of(type);
    Domain domain = words.size() == 0 ? null : types.domain(words.unquoted(0));
    if (domain != null && (type.endsWith("]") || words.are(1, "ARRAY"))) {
      throw Refusal.unsupported(
          "an array of the domain "
              + domain.name()
              + " is not supported; use an array of its base type");
    }
    return words.size() == 1 ? domain : null;
  }

  /** Whether a constraint is the check of some domain. */
  public static boolean isCheck(String constraint) {
    return constraint.startsWith(OPENING + StoredTypeName.of(FAMILY, ""));
  }

  /** Returns the text with which the checks of a domain begin. */
  public static String opening(Domain domain) {
    return OPENING + StoredTypeName.of(FAMILY, domain.name()) + " */ ";
  }

  /** Returns the type and the constraints that replace a domain's name in a column. */
  static String declaration(Domain domain, Definition.Column column) {
    boolean inherits =
        domain.defaultValue() != null
            && column.constraints().stream()
                .noneMatch(
                    each ->
                        each.rule() instanceof Constraint.Default
                            || each.rule() instanceof Constraint.Generated);
    return domain.baseType()
        + " "
        + opening(domain)
        + condition(domain, SqlNames.quoted(column.name()))
        + ")"
        + (inherits ? " DEFAULT (" + domain.defaultValue() + ")" : "");
  }

  /** Returns a condition that is true if the value fits, and raises an error otherwise. */
  static String condition(Domain domain, String value) {
    StringBuilder branches = new StringBuilder();
    if (domain.notNull()) {
      branches.append(
          failure(
              value + " IS NULL",
              SqlState.NOT_NULL_VIOLATION,
              "domain " + domain.name() + " does not allow null values"));
    }
    domain
        .checks()
        .forEach(
            (name, check) ->
                branches.append(
                    failure(
                        "NOT (" + withValue(check, value) + ")",
                        SqlState.CHECK_VIOLATION,
                        "value for domain "
                            + domain.name()
                            + " violates check constraint "
                            + name)));
    return branches.isEmpty() ? "1 = 1" : "CASE" + branches + " END IS NULL";
  }

  private static String withValue(String check, String value) {
    Words words = new Words(check, ClientTokens.of(check));
    return words.replaceEach(
        i ->
            words.tokens().get(i).isName() && SqlNames.same("value", words.unquoted(i))
                ? value
                : null);
  }

  private static String failure(String condition, SqlState state, String message) {
    return " WHEN "
        + condition
        + " THEN "
        + new InvalidValueException(state.code(), message).raisingSql();
  }
}
