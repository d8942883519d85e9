package dev.lockstep.sql.lower;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.CustomType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The binder's rules for one family of {@link CustomType}. {@link CustomRules} dispatches to them.
 */
abstract class TypeRules {
  private static final Set<String> ORDERING =
      Set.of("<", "<=", ">", ">=", "BETWEEN", "NOT BETWEEN");

  final RewriteContext context;
  private final CustomRules all;

  TypeRules(RewriteContext context, CustomRules all) {
    this.context = context;
    this.all = all;
  }

  final CastRules casts() {
    return all.expressions.casts;
  }

  final ComparisonRules comparisons() {
    return all.expressions.comparisons;
  }

  final Catalog catalog() {
    return all.catalog;
  }

  abstract boolean owns(CustomType type);

  /** Rewrites any node but a comparison, or returns null to leave the node to other rules. */
  Operand apply(Expression node, List<Operand> operands, NameScope scope)
      throws StatementException, SQLException {
    return null;
  }

  /**
   * Converts an operand of any type to a type of this family.
   *
   * @param column the column's name for messages; may be null
   */
  Operand convert(Operand operand, ColumnType target, Use use, String column)
      throws StatementException {
    OperandType type = OperandType.of(target);
    if (operand.is(Kind.NULL) || operand.type().matches(type)) {
      return use == Use.CAST || operand.constant() == null
          ? operand
          : operand.with(operand.constant(), type);
    } else if (!operand.type().isUntyped()) {
      throw TypeErrors.mismatch(
          operand,
          "a value of "
              + (column == null ? "" : "column " + column + " of ")
              + "type "
              + target.name());
    }
    return operand.with(casts().convert(operand, target, use, column), type);
  }

  /** Returns the type of a choice among alternatives, given the first custom type among them. */
  OperandType commonType(List<Operand> alternatives, OperandType first) throws StatementException {
    return first;
  }

  /** Converts a value of this family to the text that PostgreSQL shows. */
  Operand toText(Operand operand) throws StatementException {
    return operand.with(operand.sql(), OperandType.TEXT);
  }

  /**
   * Begins the cast of a value of this family to a built-in type other than a text. The ordinary
   * rules then convert the result, which may be a text.
   */
  Operand castTo(Operand operand, ColumnType target) throws StatementException {
    throw TypeErrors.mismatch(operand, target.name());
  }

  /** Returns SQL that SQLite sorts in the type's order, or null if the stored values sort so. */
  String sortKey(Operand operand) throws StatementException {
    return null;
  }

  /** Returns the operands of a comparison in the form in which SQLite can compare them. */
  List<Operand> compare(String operator, List<Operand> operands, OperandType type)
      throws StatementException {
    List<Operand> converted = new ArrayList<>();
    for (Operand operand : operands) {
      if (!operand.type().isUntyped() && !owns(operand.type().custom())) {
        throw TypeErrors.noOperator(operands.get(0), operator, operands.get(1));
      }
      Operand value = convert(operand, type.toColumnType(), Use.COMPARE, null);
      String key = isOrdering(operator) && !value.is(Kind.NULL) ? sortKey(value) : null;
      converted.add(key == null ? value : value.with(key, OperandType.ANY));
    }
    return converted;
  }

  static boolean isOrdering(String operator) {
    return ORDERING.contains(operator);
  }
}
