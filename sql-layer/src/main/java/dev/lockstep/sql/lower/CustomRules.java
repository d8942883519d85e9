package dev.lockstep.sql.lower;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.ddl.type.DeclaredTypes;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import java.sql.SQLException;
import java.util.List;

/** Dispatches the expressions of each {@link CustomType} to its {@link TypeRules}. */
final class CustomRules {
  final ExpressionRewriter expressions;
  final Catalog catalog;
  final JsonRules json;
  private final CitextRules citext;
  private final RewriteContext context;
  private final List<TypeRules> families;

  CustomRules(RewriteContext context, ExpressionRewriter expressions, Catalog catalog) {
    this.context = context;
    this.expressions = expressions;
    this.catalog = catalog;
    this.json = new JsonRules(context, this);
    this.citext = new CitextRules(context, this);
    this.families =
        List.of(
            json,
            new ArrayRules(context, this),
            new EnumRules(context, this),
            new BytesRules(context, this),
            citext);
  }

  TypeRules of(OperandType type) {
    return families.stream().filter(rules -> rules.owns(type.custom())).findFirst().orElseThrow();
  }

  /** Returns the first custom type among the operands, or null. */
  static OperandType typeAmong(List<Operand> operands) {
    for (Operand operand : operands) {
      if (operand.is(Kind.CUSTOM)) {
        return operand.type();
      }
    }
    return null;
  }

  /** Rewrites a node, or returns null if the ordinary rules apply. */
  Operand apply(Expression node, List<Operand> operands, NameScope scope)
      throws StatementException, SQLException {
    if (node.detail() instanceof Detail.Call call
        && call.distinct()
        && operands.size() == 1
        && operands.get(0).is(Kind.CUSTOM)) {
      Operand value = operands.get(0);
      operands =
          List.of(
              node.isCallOf("count")
                  ? EqualityKeys.put(context, value)
                  : context.put(EqualityKeys.guarded(value)));
    } else if (node.isCallOf("nullif") && operands.size() == 2 && needsKeys(operands)) {
      return nullIf(node, operands);
    }
    for (TypeRules rules : families) {
      Operand result = rules.apply(node, operands, scope);
      if (result != null) {
        return result;
      }
    }
    return switch (node.form()) {
      case CAST -> cast(node, operands.get(0));
      case CALL -> converted(node, operands);
      default -> null;
    };
  }

  /** Whether two values may be equal in different spellings. Only letters and digits have them. */
  private static boolean needsKeys(List<Operand> sides) {
    Operand value = sides.get(0);
    Operand other = sides.get(1);
    String sql = other.constant() == null ? other.sql() : other.constant();
    return EqualityKeys.of(value) != null
        && !CitextRules.hasText(sides)
        && !sql.matches(value.type().matches(JsonRules.JSONB) ? "'[^'\\d]*+'" : "'[{}\\[\\]]*+'");
  }

  private Operand nullIf(Expression node, List<Operand> sides) throws StatementException {
    Operand value = sides.get(0);
    if (!value.isRepeatable()) {
      throw Refusal.unsupported(
          "nullif() of this " + value.type().description() + " is not supported; use CASE");
    }
    List<Operand> keys = of(value.type()).compare("=", sides, value.type());
    return context
        .keep(node, value.type())
        .marked(
            "iif((%s) = (%s), NULL, %s)"
                .formatted(keys.get(0).sql(), keys.get(1).sql(), value.sql()),
            value.type());
  }

  private Operand cast(Expression node, Operand operand) throws StatementException, SQLException {
    ColumnType target = DeclaredTypes.resolve(node.name(), catalog);
    // A stored definition that has a user's name in a cast is older than that type.
    if (target.custom() == null || (context.isStored && !StoredTypeName.isStored(node.name()))) {
      return null;
    }
    OperandType type = OperandType.of(target);
    String sql = of(type).convert(operand, target, Use.CAST, null).sql();
    return new Operand(
        node, TypeMarker.around(sql, type), type, null, null, operand.adapts() ? sql : null);
  }

  /** Types a conversion that an earlier rewriting has added. */
  private Operand converted(Expression call, List<Operand> arguments) {
    return call.isCallOf("lockstep_convert")
            && arguments.size() > 1
            && arguments.get(1).literal() instanceof String name
        ? context.keep(call, OperandType.of(ColumnType.of(name)))
        : null;
  }

  /** Converts alternatives, such as the branches of a CASE, to a custom type. */
  OperandType unify(List<Operand> alternatives, OperandType first) throws StatementException {
    OperandType type = of(first).commonType(alternatives, first);
    if (citext.owns(type.custom()) && CitextRules.hasText(alternatives)) {
      citext.asTexts(alternatives).forEach(context::put);
      return OperandType.TEXT;
    }
    for (Operand operand : alternatives) {
      if (!operand.type().matches(type)) {
        Operand converted =
            context.put(of(type).convert(operand, type.toColumnType(), Use.ASSIGN, null));
        if (operand.node() == null && !converted.sql().equals(operand.sql())) {
          throw TypeErrors.mismatch(
              operand, type.description() + " here; name and cast the column");
        }
      }
    }
    return type;
  }

  /** Returns the SQL to sort by in place of a value, or null if the value itself will do. */
  String sortKey(Operand value) throws StatementException {
    return value.is(Kind.CUSTOM) ? of(value.type()).sortKey(value) : null;
  }

  /** Replaces a value of ORDER BY with its sort key, if it needs one. */
  void sortBy(Operand value) throws StatementException {
    String key = sortKey(value);
    if (key != null) {
      context.put(value.with(key, OperandType.ANY));
    }
  }
}
