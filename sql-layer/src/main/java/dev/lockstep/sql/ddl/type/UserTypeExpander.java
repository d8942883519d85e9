package dev.lockstep.sql.ddl.type;

import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.UserTypes;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.value.EnumType;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Replaces casts to domains with their base types and checks, and the functions on enums with
 * constants.
 */
public final class UserTypeExpander extends TreeWalker<StatementException> {
  private static final Set<String> ENUM_FUNCTIONS = Set.of("enum_range", "enum_first", "enum_last");

  private final StatementTree tree;
  private final UserTypes types;
  private final EditedText text;

  private UserTypeExpander(ParsedStatement statement, UserTypes types) {
    this.tree = statement.tree();
    this.types = types;
    this.text = new EditedText(statement.sql());
  }

  public static String expand(ParsedStatement statement, UserTypes types)
      throws StatementException {
    if (types.isEmpty()) {
      return statement.sql();
    }
    UserTypeExpander expander = new UserTypeExpander(statement, types);
    expander.statement(statement.tree());
    return expander.text.current();
  }

  @Override
  protected void select(QueryTree.Select select) throws StatementException {
    super.select(select);
    for (QueryTree.Output output : select.outputs()) {
      String label = text.original(output.span());
      String sql = text.current(output.span());
      if (!select.isValues() && output.alias() == null && !sql.equals(label)) {
        text.replace(output.span(), sql + " AS " + SqlNames.quoted(label));
      }
    }
  }

  @Override
  public void expression(Expression node) throws StatementException {
    super.expression(node);
    Domain domain = isCast(node) ? types.domainNamedBy(node.name()) : null;
    if (domain != null) {
      text.replace(node.span(), cast(node.operand(0), domain));
    } else if (node.form() == Form.CALL && ENUM_FUNCTIONS.contains(node.name())) {
      text.replace(node.span(), enumFunction(node));
    }
  }

  private static boolean isCast(Expression node) {
    return node.form() == Form.CAST || node.form() == Form.POSTFIX_CAST;
  }

  private String cast(Expression operand, Domain domain) {
    String value = "CAST(" + text.current(operand.span()) + " AS " + domain.baseType() + ")";
    // Repeating nested casts would make the text grow exponentially.
    boolean isRepeatable =
        text.current(operand.span()).equals(text.original(operand.span()))
            && !operand.contains(
                part ->
                    part.form() == Form.PARAMETER || part.query() != null || part.isVolatileCall());
    return isRepeatable
        ? checked(value, domain)
        : "(SELECT %s FROM (SELECT %s AS lockstep_value))"
            .formatted(checked("lockstep_value", domain), value);
  }

  private static String checked(String value, Domain domain) {
    return "(CASE WHEN " + domain.condition(value) + " THEN " + value + " END)";
  }

  private String enumFunction(Expression call) throws StatementException {
    Expression argument = call.operands().size() == 1 ? call.operand(0).ungrouped() : call;
    Words name = Words.of(isCast(argument) ? argument.name() : "");
    EnumType type = name.size() == 1 ? types.enumType(name.unquoted(0)) : null;
    if (type == null || tree instanceof Definition) {
      throw Refusal.unsupported(
              "%1$s() is supported only as %1$s(NULL::type), and not in definitions"
                  .formatted(call.name()))
          .at(call.span());
    }
    List<String> labels = type.labels();
    if (call.isCallOf("enum_range")) {
      return "CAST(ARRAY[%s] AS %s[])"
          .formatted(
              labels.stream().map(Words::string).collect(Collectors.joining(", ")),
              argument.name());
    } else if (labels.isEmpty()) {
      throw Refusal.of(
          SqlState.NOT_IN_PREREQUISITE_STATE, "enum " + type.name() + " contains no values");
    }
    return "CAST("
        + Words.string(labels.get(call.isCallOf("enum_first") ? 0 : labels.size() - 1))
        + " AS "
        + argument.name()
        + ")";
  }
}
