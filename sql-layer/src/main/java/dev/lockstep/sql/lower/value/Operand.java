package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.Typed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A lowered expression: SQLite's SQL for a value of a type.
 *
 * @param node null if the value is not written in the statement, as for the columns of {@code *}
 * @param calculation the arithmetic that produced the value, which an enclosing operator can extend
 *     without intermediate rounding
 * @param column {@code table.column} if the expression is a column
 * @param constant for a cast of a literal or parameter, the SQL of the converted value alone
 * @param otherForms further SQL for the same value, which some enclosing operators prefer
 * @param wide for a decimal that may be long, the SQL of its {@code WideDecimal}. The usual SQL
 *     gives a number, and so fails for a long value, or rounds a quotient
 */
public record Operand(
    @Nullable Bound node,
    String sql,
    SqlType type,
    @Nullable Calculation calculation,
    @Nullable String column,
    @Nullable String constant,
    @Nullable OtherForms otherForms,
    @Nullable String wide)
    implements Typed {
  /** Bounds the SQL that may be written twice, or nested expressions would grow exponentially. */
  public static final int REPEATED_CHARACTERS_MAX = 1000;

  /** Each family of operators that has other forms declares a record for them. */
  public interface OtherForms {}

  public Operand(@Nullable Bound node, String sql, SqlType type) {
    this(node, sql, type, null, null, null, null, null);
  }

  /** Returns a value that is compared as a column is. */
  public static Operand ofColumn(
      @Nullable Bound node, String sql, SqlType type, @Nullable String label) {
    return new Operand(node, sql, type, null, label, null, null, null);
  }

  public static Operand of(String sql, SqlType type) {
    return new Operand(null, sql, type);
  }

  /** Returns a column that the statement does not name, as with {@code SELECT *}. */
  public static Operand of(String sql, Relation.Column column) {
    return ofColumn(null, sql, column.type(), column.label());
  }

  /** Returns the node of a value that is written in the statement. */
  public Bound bound() {
    return Objects.requireNonNull(node);
  }

  /** Returns the same value as another node, such as the parentheses around this one. */
  public Operand at(@Nullable Bound other, String text) {
    return new Operand(other, text, type, calculation, column, constant, otherForms, wide);
  }

  /** Returns another value in the place of this one. */
  public Operand with(String text, SqlType other) {
    return new Operand(node, text, other);
  }

  public Operand with(Calculation origin) {
    return new Operand(node, sql, type, origin, column, constant, otherForms, wide);
  }

  public Operand with(OtherForms forms) {
    return new Operand(node, sql, type, calculation, column, constant, forms, wide);
  }

  public Operand withConstant(@Nullable String text) {
    return new Operand(node, sql, type, calculation, column, text, otherForms, wide);
  }

  public Operand withType(SqlType other) {
    return new Operand(node, sql, other, calculation, column, constant, otherForms, wide);
  }

  Operand withWide(@Nullable String text) {
    return new Operand(node, sql, type, calculation, column, constant, otherForms, text);
  }

  /** Whether this is a decimal that may have more digits than SQLite's numbers. */
  public boolean isLong() {
    return wide != null;
  }

  /** Returns the value with SQL that loses no digits, for a place that takes long decimals. */
  public Operand exact() {
    return wide == null ? this : at(node, wide);
  }

  /** Like {@link #with(String, SqlType)}, inside a {@link TypeMarker}. */
  public Operand marked(String text, SqlType other) {
    return with(TypeMarker.around(text, other), other);
  }

  public Operand marked() {
    return marked(sql, type);
  }

  @Override
  public boolean is(Form form) {
    return node != null && node.is(form);
  }

  @Override
  public @Nullable Object literal() {
    return node == null ? null : node.literal();
  }

  @Override
  public boolean isTextCast() {
    return otherForms instanceof TextCasts.Uncast;
  }

  @Override
  public boolean isArrayOfParameters() {
    return node != null && node.isArrayOfParameters();
  }

  /**
   * Whether this is decimal arithmetic with a division, which the usual SQL rounds to 15 digits.
   */
  public boolean isQuotient() {
    return calculation != null
        && type.scale() < 0
        && !is(Kind.REAL)
        && calculation.formula().contains("/");
  }

  /** Returns a quotient without its rounding to 15 digits, whose errors would add up. */
  public Operand withAllDigits() {
    return calculation != null && isQuotient() && !isLong()
        ? with(calculation.unrounded("digits"), type)
        : exact();
  }

  /**
   * Whether the SQL may be written twice: it is short, and has no parameter, subquery or volatile
   * function.
   */
  public boolean isRepeatable() {
    return sql.length() <= REPEATED_CHARACTERS_MAX && (node == null || isRepeatable(node));
  }

  /** Whether it matters how often the SQL is evaluated. */
  public boolean isVolatile() {
    List<Bound> parts = new ArrayList<>();
    if (node != null) {
      node.forEach(parts::add);
    }
    return parts.stream().anyMatch(part -> part.meaning().isVolatile());
  }

  public static boolean isRepeatable(Bound node) {
    return !node.contains(
        part -> part.form() == Form.PARAMETER || part.isSubquery() || part.meaning().isVolatile());
  }

  /** Refuses idioms such as {@code random() % 10}, which expect SQLite's random integer. */
  public void refuseRandomAsInteger() throws StatementException {
    if (node != null && node.ungrouped().isCallOf("random")) {
      throw Refusal.unsupported(
          "random() is between 0 and 1 in the standard mode; for an integer below n, write"
              + " floor(random() * n)");
    }
  }
}
