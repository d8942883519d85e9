package dev.lockstep.sql.type.function;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.Site;
import java.util.List;
import java.util.Objects;

/** Defines a cast to a domain as a cast to its base type, followed by its checks. */
public final class DomainCasts {
  /**
   * In a definition, stands for any column of the present row, or NULL if there is no row. SQLite
   * evaluates a subquery that names no such column only once. It is also the alias of that column,
   * by which a stored view still shows that the value is not used.
   */
  public static final String ANY_COLUMN = "lockstep_any_column";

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
            .contains(part ->
                part.form() == Form.PARAMETER
                    || part.form() == Form.NEXT_VALUE
                    || part.query() != null
                    || FunctionTable.isVolatileCall(part)
                    || isCastToDomain(part, call.site()));
    Bound operand = call.operand(0);
    if (isRepeatable || operand.contains(DomainCasts::dependsOnItsQuery)) {
      return checked(value, domain);
    }
    boolean needsRow = call.facts(0).isVolatile() && !namesColumn(operand);
    return "(SELECT %s FROM (SELECT %s AS lockstep_value%s))"
        .formatted(
            checked("lockstep_value", domain),
            value,
            needsRow ? ", " + ANY_COLUMN + " AS " + ANY_COLUMN : "");
  }

  /** Whether a call such as {@code count(*)} would see other rows inside a subquery. */
  private static boolean dependsOnItsQuery(Bound part) {
    return part.form() == Form.WINDOW || (part.isAggregate() && !namesColumn(part));
  }

  private static boolean namesColumn(Bound value) {
    return value.contains(part -> part.meaning() instanceof Reference);
  }

  private static String checked(String value, Domain domain) throws StatementException {
    return "(CASE WHEN "
        + domain.condition(value)
        + " THEN "
        + value
        + " END"
        + domain.collateClause()
        + ")";
  }
}
