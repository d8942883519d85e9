package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.Typed;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies PostgreSQL's rules for trailing spaces when a {@code CHAR(n)} value is compared or
 * combined with another string. Lockstep stores CHAR values without trailing spaces, except that a
 * blank {@code CHAR(1)} is stored as one space.
 */
public final class Padding {
  private Padding() {}

  /**
   * Rewrites a {@code CHAR(1)} operand so that a single space becomes the empty string. Returns
   * other operands unchanged, because longer CHAR values are already stored without trailing
   * spaces.
   */
  public static Operand withoutPadding(Operand operand) {
    return isSingleChar(operand) ? trimmed(operand) : operand;
  }

  /**
   * Rewrites the operands of a string comparison to treat trailing spaces as PostgreSQL does. When
   * a CHAR is compared with a VARCHAR, the VARCHAR's trailing spaces are ignored. When it is
   * compared with a TEXT, the TEXT's trailing spaces are significant. The caller must convert
   * literals and parameters itself.
   */
  public static List<Operand> forComparison(List<Operand> operands) {
    List<Operand> typed =
        operands.stream().filter(operand -> !operand.adapts() && !operand.is(Kind.NULL)).toList();
    if (typed.stream().noneMatch(Padding::isChar)
        || typed.stream().allMatch(Padding::isSingleChar)
        || !typed.stream().allMatch(operand -> operand.type().isUntyped())) {
      return operands;
    }
    return operands.stream()
        .map(operand ->
            operand.type().countsAsVarchar() && !operand.adapts()
                ? trimmed(operand)
                : withoutPadding(operand))
        .toList();
  }

  /**
   * Refuses a USING or NATURAL join on two columns that treat trailing spaces differently, such as
   * a CHAR and a VARCHAR. Their comparison would have to be rewritten, but such a join has no ON
   * expression to rewrite.
   */
  public static void checkJoinColumns(Operand left, Operand right) throws StatementException {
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

  /** Trims the texts among the alternatives of a choice as their common type requires. */
  static List<Operand> forChoice(List<Operand> alternatives) {
    Typed first = CommonTypes.firstText(alternatives);
    if (first == null || CommonTypes.areSingleChars(alternatives)) {
      return alternatives;
    }
    List<Operand> converted = new ArrayList<>();
    for (Operand value : alternatives) {
      if (value.is(Kind.NULL) || (value.literal() instanceof String text && !text.endsWith(" "))) {
        converted.add(value);
      } else {
        converted.add(
            first.type().isFixedLength() && !isChar(value)
                ? trimmed(value)
                : withoutPadding(value));
      }
    }
    return converted;
  }

  /** Restores the trailing spaces of a {@code CHAR(n)}. Returns other operands unchanged. */
  public static Operand withPadding(Operand operand) throws StatementException {
    if (!isChar(operand) || isSingleChar(operand)) {
      return operand;
    }
    int length = operand.type().size();
    if (length == SqlType.ANY_CHAR.size()) {
      throw Refusal.unsupported(
          "the trailing blanks of a mix of CHAR and other texts are unknown; cast it to TEXT or"
              + " CHAR(n)");
    }
    String sql =
        "substr((%1$s) || printf('%%%2$ss', ''), 1, %2$s)".formatted(operand.sql(), length);
    return withCollationOf(operand, operand.marked(sql, SqlType.TEXT));
  }

  /**
   * Pads the tested value of a LIKE, and trims the pattern. A pattern such as 'ab%' cannot match
   * padding, so the value then stays unchanged and its index remains usable.
   */
  public static List<Operand> forLike(List<Operand> operands) throws StatementException {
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
  public static ColumnType resultType(SqlType type) {
    return type.isFixedLength() && type.size() == SqlType.ANY_CHAR.size()
        ? ColumnType.TEXT
        : type.toColumnType();
  }

  private static Operand trimmed(Operand operand) {
    return withCollationOf(
        operand, operand.marked("rtrim(" + operand.sql() + ")", SqlType.ANY_CHAR));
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
}
