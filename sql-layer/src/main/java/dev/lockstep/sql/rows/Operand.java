package dev.lockstep.sql.rows;

import dev.lockstep.sql.SqlNames;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A parameter, a literal, the next number of a sequence, or a column of another row.
 *
 * @param parameter its number from 0; -1 for a literal
 * @param literal a Long or String; null for NULL
 * @param token its place in the text
 * @param sequence whose number it is, in lower case; else null
 * @param column in lower case; else null
 */
record Operand(int parameter, Object literal, int token, String sequence, String column) {
  private static final int CHARACTERS_MAX = 100;

  private static final Pattern NUMBER =
      Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)(e[+-]?\\d++)?");
  private static final Pattern INTEGER = Pattern.compile("([+-]?)0*(\\d{1,19})");

  /** Of a column that is left out and has no default. */
  static final Operand NULL = new Operand(-1, null, -1);

  Operand(int parameter, Object literal, int token) {
    this(parameter, literal, token, null, null);
  }

  /** Null for no sequence. */
  static Operand nextOf(String sequence) {
    return sequence == null ? null : new Operand(-1, null, -1, sequence, null);
  }

  static Operand ofColumn(String column) {
    return new Operand(-1, null, -1, null, column);
  }

  boolean isColumn() {
    return column != null;
  }

  boolean isNumbered() {
    return sequence != null;
  }

  boolean isNull() {
    return parameter < 0 && literal == null && sequence == null && column == null;
  }

  /** Of a parameter or literal. */
  Object given(Object[] parameters) {
    return parameter < 0 ? literal : parameters[parameter];
  }

  /**
   * What stands for a value in a claim, the same for all that some affinity or collation makes
   * equal: 1, 1.0 and '1'; 'a' and 'A '. A false match only makes somebody wait.
   */
  static Object alike(Object value) {
    if (value instanceof Double real) {
      return ofReal(real);
    }
    if (value instanceof byte[] blob) {
      return Arrays.hashCode(blob);
    }
    return value instanceof String text ? ofText(SqlNames.lower(text.trim())) : value;
  }

  private static Object ofReal(double real) {
    return Math.abs(real) <= Long.MAX_VALUE ? (Object) Math.round(real) : (Object) real;
  }

  private static Object ofText(String text) {
    if (!NUMBER.matcher(text).matches()) {
      return text.length() > CHARACTERS_MAX ? (Object) text.hashCode() : text;
    }
    Matcher integer = INTEGER.matcher(text);
    BigInteger exact =
        integer.matches() ? new BigInteger(integer.group(1) + integer.group(2)) : null;
    return exact != null && exact.bitLength() < Long.SIZE
        ? (Object) exact.longValue()
        : ofReal(Double.parseDouble(text));
  }
}
