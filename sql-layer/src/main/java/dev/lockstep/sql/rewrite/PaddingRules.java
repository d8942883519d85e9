package dev.lockstep.sql.rewrite;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.rewrite.OperandType.Kind;
import dev.lockstep.sql.rewrite.OperandType.Trait;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.List;

/**
 * Applies PostgreSQL's rules for trailing spaces when a {@code CHAR(n)} value is compared or
 * combined with another string. Lockstep stores CHAR values without trailing spaces, except that a
 * blank {@code CHAR(1)} is stored as one space.
 */
final class PaddingRules {
  /**
   * The type used for a {@code CHAR(n)} value when n is unknown. It has the greatest length that
   * PostgreSQL allows.
   */
  private static final OperandType ANY_CHAR = OperandType.fixedLength(10_485_760);

  private PaddingRules() {}

  /**
   * Rewrites a {@code CHAR(1)} operand so that a single space becomes the empty string. Returns
   * other operands unchanged, because longer CHAR values are already stored without trailing
   * spaces.
   */
  static Operand withoutPadding(Operand operand) {
    return isSingleChar(operand) ? trimmed(operand) : operand;
  }

  /**
   * Rewrites the operands of a string comparison to treat trailing spaces as PostgreSQL does. When
   * a CHAR is compared with a VARCHAR, the VARCHAR's trailing spaces are ignored. When it is
   * compared with a TEXT, the TEXT's trailing spaces are significant. The caller must convert
   * literals and parameters itself.
   */
  static List<Operand> forComparison(List<Operand> operands) {
    List<Operand> typed =
        operands.stream().filter(operand -> !operand.adapts() && !operand.is(Kind.NULL)).toList();
    if (typed.stream().noneMatch(PaddingRules::isChar)
        || typed.stream().allMatch(PaddingRules::isSingleChar)
        || !typed.stream().allMatch(operand -> operand.type().isUntyped())) {
      return operands;
    }
    return operands.stream()
        .map(
            operand ->
                isVarchar(operand) && !operand.adapts()
                    ? trimmed(operand)
                    : withoutPadding(operand))
        .toList();
  }

  /**
   * Refuses a USING or NATURAL join on two columns that treat trailing spaces differently, such as
   * a CHAR and a VARCHAR. Their comparison would have to be rewritten, but such a join has no ON
   * expression to rewrite.
   */
  static void checkJoinColumns(Operand left, Operand right) throws StatementException {
    List<Operand> columns = List.of(left, right);
    if (!forComparison(columns).equals(columns)) {
      throw Refusal.of(
          SqlState.DATATYPE_MISMATCH,
          left.column()
              + " and "
              + right.column()
              + " treat trailing blanks differently; join them with ON");
    }
  }

  /**
   * Gives a common string type to the possible results of an expression, such as the arguments of
   * {@code coalesce}. The first result that is not a literal determines the type. Rewrites the SQL
   * to trim trailing spaces where that type requires it, and returns the type.
   *
   * @param common a type that is wide enough for all alternatives
   */
  static OperandType unify(RewriteContext context, List<Operand> alternatives, OperandType common)
      throws StatementException {
    List<Operand> values = alternatives.stream().filter(value -> !value.is(Kind.NULL)).toList();
    Operand first =
        values.stream().filter(value -> !value.is(Form.STRING)).findFirst().orElse(null);
    if (first == null) {
      return common;
    }
    if (isChar(first) && values.stream().allMatch(PaddingRules::fitsSingleChar)) {
      return first.type();
    }
    for (Operand value : values) {
      Operand converted = isChar(first) && !isChar(value) ? trimmed(value) : withoutPadding(value);
      if (value.node() == null && !converted.sql().equals(value.sql())) {
        throw TypeErrors.mismatch(
            value, "an alternative to a text of another type; name the column");
      }
      context.put(converted);
    }
    if (isChar(first)) {
      return common.isFixedLength()
          ? common
          : ANY_CHAR.with(Trait.IGNORES_CASE, common.ignoresCase());
    }
    return common.with(Trait.VARYING, common.is(Kind.TEXT) && isVarchar(first));
  }

  private static Operand trimmed(Operand operand) {
    Operand result = operand.marked("rtrim(" + operand.sql() + ")", ANY_CHAR);
    return operand.type().ignoresCase()
        ? result.with("(" + result.sql() + " COLLATE NOCASE)", ANY_CHAR.withCollation("NOCASE"))
        : result;
  }

  private static boolean isChar(Operand operand) {
    return operand.type().isFixedLength();
  }

  private static boolean isSingleChar(Operand operand) {
    return isChar(operand) && operand.type().size() == 1;
  }

  private static boolean fitsSingleChar(Operand operand) {
    return isSingleChar(operand)
        || (operand.literal() instanceof String text && text.length() == 1);
  }

  /**
   * Returns whether the operand is treated as a VARCHAR. That includes an operand of unknown type,
   * because in PostgreSQL a string parameter has the type VARCHAR.
   */
  private static boolean isVarchar(Operand operand) {
    return operand.type().isVarying() || operand.is(Kind.ANY);
  }
}
