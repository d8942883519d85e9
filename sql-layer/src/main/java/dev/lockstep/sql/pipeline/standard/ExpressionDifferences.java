package dev.lockstep.sql.pipeline.standard;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundNodes;
import dev.lockstep.sql.bind.tree.BoundStatement;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.LocalTimeLiterals;
import dev.lockstep.sql.type.SqlType;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognises the expressions whose value can differ from PostgreSQL's, and words the warnings. */
final class ExpressionDifferences {
  private static final Set<String> OF_DECIMALS =
      Set.of("exp", "ln", "log", "log10", "sqrt", "power", "pow", "^");
  private static final Set<String> SPREADS =
      Set.of("variance", "var_pop", "var_samp", "stddev", "stddev_pop", "stddev_samp");
  private static final Pattern ZONE_ABBREVIATION = Pattern.compile("(?i)TZ(?![HM])");
  private static final Pattern SQLITE_PATH = Pattern.compile("\\$($|[.\\[])");

  private final BoundStatement statement;

  /** Null until a rule needs a type, which few statements make it do. */
  private @Nullable BoundNodes nodes;

  ExpressionDifferences(BoundStatement statement) {
    this.statement = statement;
  }

  /** Returns the warning for a node, without regard to the nodes below it, or null. */
  @Nullable String warningFor(Expression node) {
    if (statement instanceof BoundStatement.View && hasLocalLiteralAsInstant(node)) {
      return LocalTimeLiterals.WARNING;
    }
    return switch (node.form()) {
      case COLUMN -> ofColumn(node);
      case CALL -> ofCall(node);
      case JSON_PATH ->
          node.operand(1).form() == Form.STRING
                  && SQLITE_PATH.matcher(node.operand(1).name()).lookingAt()
              ? "a key that begins with $ is read as SQLite's path; for a key, write doc[key]"
              : null;
      case ARITHMETIC ->
          node.operands().stream().anyMatch(operand -> operand.form() == Form.JSON_PATH)
              ? "-> and ->> bind more tightly than %s, unlike in PostgreSQL; write parentheses"
                  .formatted(node.name())
              : null;
      default -> null;
    };
  }

  /** Whether a node computes in floating point where PostgreSQL computes with decimals. */
  boolean losesDigits(Expression node) {
    if (node.form() != Form.CALL && node.form() != Form.OPERATOR) {
      return false;
    }
    boolean takesIntegers =
        SPREADS.contains(node.name()) || (node.isCallOf("log") && node.operands().size() == 2);
    return (takesIntegers || OF_DECIMALS.contains(node.name()))
        && node.operands().stream().noneMatch(each -> typeOf(each).is(SqlType.Kind.REAL))
        && node.operands().stream()
            .map(this::typeOf)
            .anyMatch(type -> type.is(SqlType.Kind.DECIMAL) || (takesIntegers && type.isInteger()));
  }

  /** Whether a node is a name that means the alias of a result, and no column of a table. */
  boolean isAliasOfResult(Expression name) {
    Reference reference = referenceOf(name);
    return reference != null && reference.source().alias() == null;
  }

  boolean isArrayOfIntervals(Expression node) {
    return node.form() == Form.ARRAY
        && node.operands().stream().anyMatch(element -> typeOf(element).isInterval());
  }

  private @Nullable String ofColumn(Expression node) {
    return (node.isWord("user") || node.isWord("current_user")) && referenceOf(node) != null
        ? "%1$s means a column here, but the session's user in PostgreSQL; write \"%1$s\" or"
                .formatted(node.name())
            + " session_user"
        : null;
  }

  private @Nullable String ofCall(Expression call) {
    String name = call.name();
    if (name.equals("json") || name.equals("json_object") || name.equals("json_each")) {
      return ofSqlitesFunction(name);
    } else if (name.equals("to_char") && call.operands().size() == 2) {
      Expression template = call.operand(1);
      return template.form() == Form.STRING
              && ZONE_ABBREVIATION.matcher(template.name()).find()
              && typeOf(call.operand(0)).hasZone()
          ? "outside UTC, TZ gives an offset such as +01, and no abbreviation such as CET"
          : null;
    }
    return null;
  }

  static String ofSqlitesFunction(String name) {
    String counterpart =
        switch (name) {
          case "json_each" -> "jsonb_each";
          case "json_object" -> "jsonb_build_object";
          default -> "::json";
        };
    return "%s() is SQLite's function, whose result differs from PostgreSQL's; use %s"
        .formatted(name, counterpart);
  }

  private boolean hasLocalLiteralAsInstant(Expression node) {
    if (node.operands().stream().noneMatch(LocalTimeLiterals::isOne)) {
      return false;
    }
    return switch (node.form()) {
      case CAST, POSTFIX_CAST, TYPED_LITERAL -> typeOf(node).hasZone();
      default ->
          node.operands().stream()
              .anyMatch(each -> each.form() != Form.STRING && typeOf(each).hasZone());
    };
  }

  private @Nullable Reference referenceOf(Expression node) {
    Bound bound = bound(node);
    return bound != null && bound.meaning() instanceof Reference reference ? reference : null;
  }

  private SqlType typeOf(Expression node) {
    Bound bound = bound(node);
    return bound == null ? SqlType.DYNAMIC : bound.type();
  }

  private @Nullable Bound bound(Expression node) {
    if (nodes == null) {
      nodes = new BoundNodes(statement);
    }
    return nodes.of(node);
  }
}
