package dev.lockstep.sql.rewrite;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.rewrite.OperandType.Kind;
import dev.lockstep.sql.rewrite.OperandType.Trait;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.List;

/**
 * Applies PostgreSQL's rules for trailing blanks where a {@code CHAR(n)} meets another text. A CHAR
 * is stored without trailing blanks, except that a blank {@code CHAR(1)} is one space.
 */
final class PaddingRules {
  /** A CHAR whose length is not known. The size is PostgreSQL's limit. */
  private static final OperandType ANY_CHAR = OperandType.fixedLength(10_485_760);

  private PaddingRules() {}

  /** Turns a blank {@code CHAR(1)} into the empty text, and leaves other operands unchanged. */
  static Operand withoutPadding(Operand operand) {
    return isSingleChar(operand) ? trimmed(operand) : operand;
  }

  /**
   * Prepares the operands of a comparison. Beside a CHAR, the trailing blanks of a VARCHAR do not
   * count, but those of a TEXT do. Literals and parameters are left for the caller to convert.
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

  /** Refuses a USING or NATURAL join whose comparison would have to be rewritten. */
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
   * Converts textual alternatives, such as the arguments of {@code coalesce}, to the type of the
   * first that is not a literal. Updates the SQL and returns that type.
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

  /** An unknown type counts as VARCHAR, which is the type of a bound string in PostgreSQL. */
  private static boolean isVarchar(Operand operand) {
    return operand.type().isVarying() || operand.is(Kind.ANY);
  }
}
