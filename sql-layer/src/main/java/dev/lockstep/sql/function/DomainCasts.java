package dev.lockstep.sql.function;

import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.Site;
import java.util.List;
import java.util.Objects;

/** Defines a cast to a domain as a cast to its base type, followed by its checks. */
public final class DomainCasts {
  static final List<Overload> ALL =
      List.of(
          Overload.of("CAST", ParameterType.ANY)
              // A stored definition that has a user's name in a cast is older than that type.
              .when(call -> !call.site().isStored() && isCastToDomain(call.syntax(), call.site()))
              .definedBy(DomainCasts::definition));

  private DomainCasts() {}

  public static boolean isCastToDomain(Expression node, Site site) {
    try {
      return (node.form() == Form.CAST || node.form() == Form.POSTFIX_CAST)
          && site.catalog().types().domainNamedBy(node.name()) != null;
    } catch (StatementException reportedByTheDefinition) {
      return true;
    }
  }

  private static String definition(Application call) throws StatementException {
    Domain domain =
        Objects.requireNonNull(call.site().catalog().types().domainNamedBy(call.syntax().name()));
    String value = "CAST(?1 AS " + domain.baseType() + ")";
    // Repeating nested casts would make the SQL grow exponentially.
    boolean isRepeatable =
        !call.operand(0)
            .written()
            .contains(
                part ->
                    part.form() == Form.PARAMETER
                        || part.form() == Form.NEXT_VALUE
                        || part.query() != null
                        || FunctionTable.isVolatileCall(part)
                        || isCastToDomain(part, call.site()));
    return isRepeatable
        ? checked(value, domain)
        : "(SELECT %s FROM (SELECT %s AS lockstep_value))"
            .formatted(checked("lockstep_value", domain), value);
  }

  private static String checked(String value, Domain domain) throws StatementException {
    return "(CASE WHEN " + domain.condition(value) + " THEN " + value + " END)";
  }
}
