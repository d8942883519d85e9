package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.Expression.Form;
import java.util.List;
import java.util.stream.Stream;

/**
 * How tightly operators bind. SQLite's dialect has the levels of its {@code parse.y}. The extended
 * dialect has PostgreSQL's, and SQLite's where PostgreSQL would refuse the expression. For
 * translated statements in SQLite's mode, see {@link Operator#levelIn}.
 */
public final class Precedence {
  static final int OR = 1;
  static final int AND = 2;
  static final int NOT = 3;
  static final int IS = 4;
  static final int EQUALITY = 5;
  static final int ORDER = 6;

  /** BETWEEN, IN and LIKE in the extended dialect. */
  static final int MEMBERSHIP = 7;

  static final int BITS = 8;

  /** The right side of {@code ||} in the extended dialect. It takes in sums, but not {@code ->}. */
  static final int CONCATENATED = 9;

  static final int SUM = 10;
  static final int PRODUCT = 11;
  static final int CONCATENATION = 12;
  static final int COLLATE = 13;
  static final int PREFIX = 14;

  private static final int ABSENT = 0;

  /** A binary operator that is written with symbols, and its level in each dialect. */
  record Operator(String symbol, Form form, int inSqlite, int inExtended) {
    Operator(String symbol, Form form, int level) {
      this(symbol, form, level, level);
    }

    /** Whether the standard mode lets ANY or ALL follow, although this is no comparison. */
    boolean takesArrays() {
      return form == Form.OPERATOR || symbol.equals("<<") || symbol.equals(">>");
    }

    /**
     * In a translated statement of SQLite's mode, {@code ||} binds like {@code *}, and {@code <}
     * like {@code =}.
     */
    int levelIn(Dialect dialect) {
      if (dialect == Dialect.SQLITE
          || dialect == Dialect.UNAMBIGUOUS_SQLITE
          || dialect == Dialect.LOWERED) {
        return inSqlite;
      } else if (dialect != Dialect.EXTENDED_SQLITE) {
        return inExtended;
      }
      return form == Form.CONCATENATION ? PRODUCT : form == Form.COMPARISON ? EQUALITY : inSqlite;
    }
  }

  /** The operators in matching order: {@code <=} must come before its prefix {@code <}. */
  static final List<Operator> OPERATORS =
      List.of(
          new Operator("||", Form.CONCATENATION, CONCATENATION, BITS),
          new Operator("->>", Form.JSON_PATH, CONCATENATION),
          new Operator("->", Form.JSON_PATH, CONCATENATION),
          new Operator("*", Form.ARITHMETIC, PRODUCT),
          new Operator("/", Form.ARITHMETIC, PRODUCT),
          new Operator("%", Form.ARITHMETIC, PRODUCT),
          new Operator("+", Form.ARITHMETIC, SUM),
          new Operator("-", Form.ARITHMETIC, SUM),
          new Operator("&", Form.BITWISE, BITS),
          new Operator("|", Form.BITWISE, BITS),
          new Operator("<<", Form.BITWISE, BITS),
          new Operator(">>", Form.BITWISE, BITS),
          new Operator("<>", Form.COMPARISON, EQUALITY),
          new Operator("!=", Form.COMPARISON, EQUALITY),
          new Operator("==", Form.COMPARISON, EQUALITY),
          new Operator("=", Form.COMPARISON, EQUALITY),
          new Operator("<=", Form.COMPARISON, ORDER),
          new Operator(">=", Form.COMPARISON, ORDER),
          new Operator("<", Form.COMPARISON, ORDER),
          new Operator(">", Form.COMPARISON, ORDER),
          new Operator("!~~*", Form.OPERATOR, ABSENT, BITS),
          new Operator("!~~", Form.OPERATOR, ABSENT, BITS),
          new Operator("~~*", Form.OPERATOR, ABSENT, BITS),
          new Operator("~~", Form.OPERATOR, ABSENT, BITS),
          new Operator("!~*", Form.OPERATOR, ABSENT, BITS),
          new Operator("!~", Form.OPERATOR, ABSENT, BITS),
          new Operator("~*", Form.OPERATOR, ABSENT, BITS),
          new Operator("~", Form.OPERATOR, ABSENT, BITS),
          new Operator("@>", Form.OPERATOR, ABSENT, BITS),
          new Operator("#>>", Form.OPERATOR, ABSENT, BITS),
          new Operator("#>", Form.OPERATOR, ABSENT, BITS));

  /** Adds the operators that only the standard mode has. JDBC doubles their question marks. */
  static final List<Operator> OF_STANDARD_MODE =
      with("^ && &< &> -|- <<= >>= <@ #- @@ @?? @? ??| ??& ?? ?| ?& ? <-> <<% <% %>> %>");

  /** Adds those of them that an import hands on to its target. */
  static final List<Operator> OF_DUMPS = with("&& &< &> -|- <<= >>= <@");

  private Precedence() {}

  private static List<Operator> with(String symbols) {
    Stream<Operator> added =
        Stream.of(symbols.split(" "))
            .map(symbol ->
                new Operator(
                    symbol, Form.OPERATOR, ABSENT, symbol.equals("^") ? CONCATENATION : BITS));
    return Stream.concat(added, OPERATORS.stream()).toList();
  }

  /**
   * Whether SQLite would group an operator and one of its operands otherwise than the tree does.
   */
  public static boolean needsParentheses(Expression operator, int index) {
    Expression operand = operator.operand(index);
    int outer = inSqlite(operator);
    if (outer == ABSENT || inSqlite(operand) == ABSENT || isPrefix(operand)) {
      return false;
    }
    if (index == 0) {
      return inSqlite(operand) < outer;
    }
    boolean isEnclosed =
        operator.name().endsWith("IN") || (index == 1 && operator.name().contains("BETWEEN"));
    return !isEnclosed && inSqlite(operand) <= outer;
  }

  private static boolean isPrefix(Expression node) {
    return node.span().start() < node.operand(0).span().start();
  }

  private static int inSqlite(Expression node) {
    return switch (node.form()) {
      case SIGN -> PREFIX;
      case COLLATE -> COLLATE;
      case BITWISE -> isPrefix(node) ? PREFIX : BITS;
      case CONCATENATION, JSON_PATH, ARITHMETIC, COMPARISON, LIKE, PREDICATE ->
          inSqlite(node.name());
      default -> ABSENT;
    };
  }

  private static int inSqlite(String name) {
    for (Operator operator : OPERATORS) {
      if (operator.symbol().equals(name)) {
        return operator.inSqlite();
      }
    }
    return switch (name) {
      case "OR" -> OR;
      case "AND" -> AND;
      case "NOT" -> NOT;
      default -> EQUALITY;
    };
  }
}
