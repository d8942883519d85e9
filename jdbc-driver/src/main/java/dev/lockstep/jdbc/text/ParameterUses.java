package dev.lockstep.jdbc.text;

import dev.lockstep.jdbc.metadata.DriverSqlToken;
import dev.lockstep.jdbc.metadata.TableName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Scans a statement's SQL to find how it uses each parameter. Recognizes arithmetic, and the
 * comparisons {@code a > ?}, {@code ? < t.a}, {@code a BETWEEN ? AND ?}, {@code a IN (?, ?)} and
 * {@code (a, b) > (?, ?)}. Numbered and named parameters are not supported.
 */
public final class ParameterUses {
  private final List<DriverSqlToken> tokens;

  /** All identifiers in the statement, case-folded by {@link SqlText#folded}. */
  private final Set<String> names = new HashSet<>();

  /** For each parameter, the column that it is compared with, or null. */
  private final List<String> columns = new ArrayList<>();

  /** The one-based indexes of the parameters that are operands of arithmetic. */
  private final BitSet arithmeticOperands = new BitSet();

  /** While reading: the last token that is neither a parameter nor a comma, or -1. */
  private int beforeList = -1;

  /** While reading: the number of commas since {@link #beforeList}. */
  private int placeInList;

  private ParameterUses(List<DriverSqlToken> tokens) {
    this.tokens = tokens;
  }

  public static ParameterUses of(String sql) {
    ParameterUses uses = new ParameterUses(DriverSqlToken.of(sql));
    uses.read();
    return uses;
  }

  /** Returns whether the parameter at a one-based index is compared with this column. */
  public boolean isCompared(int parameter, String table, String column) {
    return parameter <= columns.size()
        && SqlText.folded(column).equals(columns.get(parameter - 1))
        && names.contains(SqlText.folded(TableName.ofStored(table).name()));
  }

  /** Returns whether the parameter at a one-based index is an operand of {@code + - * / %}. */
  public boolean isArithmeticOperand(int parameter) {
    return arithmeticOperands.get(parameter);
  }

  /**
   * Returns whether the statement may write a parameter to a table, that is, contains INSERT,
   * UPDATE or REPLACE.
   */
  public boolean mayStore() {
    return names.contains("insert") || names.contains("update") || names.contains("replace");
  }

  private void read() {
    int depth = 0;
    int assignments = -1;
    boolean numbered = false;
    for (int i = 0; i < tokens.size(); i++) {
      DriverSqlToken token = tokens.get(i);
      depth += token.is("(") ? 1 : token.is(")") ? -1 : 0;
      if (token.is("SET")) {
        assignments = depth;
      } else if (assignments == depth
          && (token.is("WHERE") || token.is("FROM") || token.is("RETURNING"))) {
        assignments = -1;
      }
      if (token.isName()) {
        names.add(SqlText.folded(token.text()));
      }
      if (token.is("?")) {
        columns.add(assignments == depth ? null : column(i));
        arithmeticOperands.set(columns.size(), isBoundByArithmetic(i));
      } else if (token.is(",")) {
        placeInList++;
      } else {
        beforeList = i;
        placeInList = 0;
      }
      numbered |= isNumberedOrNamed(i);
    }
    if (numbered) {
      columns.clear();
      arithmeticOperands.clear();
    }
  }

  private boolean isNumberedOrNamed(int i) {
    DriverSqlToken token = tokens.get(i);
    boolean mark = token.is("?") || token.is(":") || token.is("@");
    boolean joined = mark && i + 1 < tokens.size() && tokens.get(i + 1).start() == token.end();
    return token.keyword().startsWith("$")
        || joined && tokens.get(i + 1).kind() != DriverSqlToken.Kind.SYMBOL;
  }

  /** Whether a token is next to an arithmetic operator, and to none of higher precedence. */
  private boolean isBoundByArithmetic(int index) {
    boolean tighterBefore =
        is(index - 1, "|") || (is(index - 1, ">") && (isArrow(index - 2) || isArrow(index - 3)));
    boolean tighterAfter = is(index + 1, "|") || isArrow(index + 1) || is(index + 1, "COLLATE");
    return (isArithmetic(index - 1) || isArithmetic(index + 1)) && !tighterBefore && !tighterAfter;
  }

  private boolean isArithmetic(int index) {
    return is(index, "+") || is(index, "-") || is(index, "*") || is(index, "/") || is(index, "%");
  }

  /** Whether the JSON operator {@code ->} or {@code ->>} begins at this token. */
  private boolean isArrow(int index) {
    return is(index, "-") && is(index + 1, ">");
  }

  private String column(int parameter) {
    int before = beforeOperator(parameter - 1);
    if (before < parameter - 1) {
      return nameAt(before);
    }
    if (is(parameter - 1, "BETWEEN")) {
      return nameAt(beforeNot(parameter - 2));
    }
    if (is(parameter - 1, "AND") && is(parameter - 2, "?") && is(parameter - 3, "BETWEEN")) {
      return nameAt(beforeNot(parameter - 4));
    }
    int after = parameter + 1;
    while (isOperator(after)) {
      after++;
    }
    return after > parameter + 1 ? nameFrom(after) : listed();
  }

  /**
   * Returns the name of the column that the current parameter of a parenthesized list is compared
   * with, as in {@code a IN (?, ?)} or {@code (a, b) > (?, ?)}. Returns null if there is no such
   * column.
   */
  private String listed() {
    int open = beforeList;
    int place = placeInList;
    if (!is(open, "(")) {
      return null;
    }
    if (is(open - 1, "IN")) {
      return nameAt(beforeNot(open - 2));
    }
    int close = beforeOperator(open - 1);
    if (close == open - 1 || !is(close, ")")) {
      return null;
    }
    int start = close;
    while (start >= 0 && !is(start, "(")) {
      start--;
    }
    for (int i = start + 1; i < close; i++) {
      if (place == 0 && (is(i + 1, ",") || is(i + 1, ")"))) {
        return nameAt(i);
      }
      place -= is(i, ",") ? 1 : 0;
    }
    return null;
  }

  private boolean is(int index, String wordOrSymbol) {
    return index >= 0 && index < tokens.size() && tokens.get(index).is(wordOrSymbol);
  }

  private boolean isOperator(int index) {
    return is(index, "=") || is(index, "<") || is(index, ">") || is(index, "!") || is(index, "IS");
  }

  /**
   * Returns the index of the token before the comparison operator that ends at {@code end}. Returns
   * {@code end} if no operator ends there.
   */
  private int beforeOperator(int end) {
    int index = is(end, "NOT") && is(end - 1, "IS") ? end - 1 : end;
    while (isOperator(index)) {
      index--;
    }
    return index;
  }

  private int beforeNot(int index) {
    return is(index, "NOT") ? index - 1 : index;
  }

  private String nameAt(int index) {
    return index >= 0 && tokens.get(index).isName()
        ? SqlText.folded(tokens.get(index).text())
        : null;
  }

  /**
   * Returns the column name that begins at token {@code start}, without its qualifier: {@code a}
   * for {@code t.a}. Returns null if the tokens are not a column reference.
   */
  private String nameFrom(int start) {
    int index = start;
    while (is(index + 1, ".")) {
      index += 2;
    }
    return index < tokens.size() && !is(index + 1, "(") ? nameAt(index) : null;
  }
}
