package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.lower.OperandType.Trait;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.ArrayList;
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
    if (isChar(first) && values.stream().allMatch(value -> hasLength(value, 1))) {
      return first.type();
    }
    for (Operand value : values) {
      if (value.literal() instanceof String text && !text.endsWith(" ")) {
        continue;
      }
      Operand converted = isChar(first) && !isChar(value) ? trimmed(value) : withoutPadding(value);
      if (value.node() == null && !converted.sql().equals(value.sql())) {
        throw TypeErrors.mismatch(
            value, "an alternative to a text of another type; name the column");
      }
      context.put(converted);
    }
    if (isChar(first)) {
      return values.stream().allMatch(value -> hasLength(value, first.type().size()))
          ? first.type().with(Trait.IGNORES_CASE, common.ignoresCase())
          : ANY_CHAR.with(Trait.IGNORES_CASE, common.ignoresCase());
    }
    if (common.is(Kind.ANY)
        && first.is(Kind.TEXT)
        && !isVarchar(first)
        && values.stream().allMatch(value -> value.is(Kind.TEXT) || value.adapts())) {
      return OperandType.TEXT;
    }
    return common.with(Trait.VARYING, common.is(Kind.TEXT) && isVarchar(first));
  }

  /** Restores the trailing spaces of a {@code CHAR(n)}. Returns other operands unchanged. */
  static Operand withPadding(Operand operand) throws StatementException {
    if (!isChar(operand) || isSingleChar(operand)) {
      return operand;
    }
    int length = operand.type().size();
    if (length == ANY_CHAR.size()) {
      throw Refusal.unsupported(
          "the trailing blanks of a mix of CHAR and other texts are unknown; cast it to TEXT or"
              + " CHAR(n)");
    }
    String sql =
        "substr((%1$s) || printf('%%%2$ss', ''), 1, %2$s)".formatted(operand.sql(), length);
    return withCollationOf(operand, operand.marked(sql, OperandType.TEXT));
  }

  /**
   * Pads the tested value of a LIKE, and trims the pattern. A pattern such as 'ab%' cannot match
   * padding, so the value then stays unchanged and its index remains usable.
   */
  static List<Operand> forLike(List<Operand> operands) throws StatementException {
    List<Operand> converted = new ArrayList<>(operands);
    boolean ignoresPadding =
        operands.size() == 2
            && operands.get(1).literal() instanceof String pattern
            && pattern.matches("[^_ \\\\]*%");
    if (!ignoresPadding) {
      converted.set(0, withPadding(operands.get(0)));
    }
    converted.set(1, withoutPadding(operands.get(1)));
    return converted;
  }

  /** Returns the type of a result column. A CHAR of unknown length is a TEXT, and is not padded. */
  static ColumnType resultType(OperandType type) {
    return type.isFixedLength() && type.size() == ANY_CHAR.size()
        ? ColumnType.TEXT
        : type.toColumnType();
  }

  private static Operand trimmed(Operand operand) {
    return withCollationOf(operand, operand.marked("rtrim(" + operand.sql() + ")", ANY_CHAR));
  }

  private static Operand withCollationOf(Operand operand, Operand result) {
    return operand.type().ignoresCase()
        ? result.with(
            "(" + result.sql() + " COLLATE NOCASE)", result.type().withCollation("NOCASE"))
        : result;
  }

  private static boolean isChar(Operand operand) {
    return operand.type().isFixedLength();
  }

  private static boolean isSingleChar(Operand operand) {
    return isChar(operand) && operand.type().size() == 1;
  }

  private static boolean hasLength(Operand operand, int length) {
    return (isChar(operand) && operand.type().size() == length)
        || (operand.literal() instanceof String text
            && text.codePointCount(0, text.length()) == length);
  }

  /**
   * Returns whether the operand is treated as a VARCHAR. That includes an operand of unknown type,
   * because in PostgreSQL a string parameter has the type VARCHAR.
   */
  private static boolean isVarchar(Operand operand) {
    return operand.type().isVarying() || operand.is(Kind.ANY);
  }
}
