package dev.lockstep.sql.syntax;

import java.util.List;
import java.util.function.Predicate;

/**
 * A node of an expression's tree.
 *
 * @param name depends on the {@link Form}
 * @param qualifier the table of a column; otherwise null
 * @param operands in the order of the text
 * @param clauses the expressions in ORDER BY, FILTER and OVER of a call
 * @param query the query of a subquery; otherwise null
 */
public record Expression(
    Form form,
    Span span,
    String name,
    String qualifier,
    List<Expression> operands,
    List<Expression> clauses,
    QueryTree query) {

  /** The syntactic forms. Keywords in names are in upper case, functions in lower case. */
  public enum Form {
    NULL,
    /** The name is the number as written, with its minus sign. */
    NUMBER,
    /** The name is the text without quotes. */
    STRING,
    BLOB,
    /** The name is the parameter's number, from 1. */
    PARAMETER,
    /** CURRENT_DATE, CURRENT_TIME or CURRENT_TIMESTAMP. */
    NOW,
    /** A column or an alias. TRUE and FALSE are names too, as in SQLite. */
    COLUMN,
    /** {@code *} or {@code table.*} in a list of results. */
    STAR,
    /** Parentheses around one expression. */
    GROUP,
    /** Parentheses around several expressions. */
    ROW,
    COLLATE,
    /** A prefix {@code +} or {@code -}. */
    SIGN,
    /** {@code + - * / %}. */
    ARITHMETIC,
    /** {@code & | << >> ~}. */
    BITWISE,
    CONCATENATION,
    /** {@code ->} and {@code ->>}. */
    JSON_PATH,
    /** Compares the first operand with the others: {@code = < IS BETWEEN IN} and their kin. */
    COMPARISON,
    /** LIKE or NOT LIKE, with text, pattern and perhaps an escape character. */
    LIKE,
    /** AND, OR, NOT, tests for NULL, GLOB, MATCH and REGEXP. */
    PREDICATE,
    /** Pairs of WHEN and THEN, then ELSE if there is one. */
    SEARCHED_CASE,
    /** The value to compare, then the operands of a {@link #SEARCHED_CASE}. */
    SIMPLE_CASE,
    /** The name is the type as written. */
    CAST,
    CALL,
    /** A window's definition. The name is RANGE if the last operand is measured by an offset. */
    WINDOW,
    SUBQUERY,
    EXISTS
  }

  static Expression of(Form form, Span span, String name, List<Expression> operands) {
    return new Expression(form, span, name, null, operands, List.of(), null);
  }

  static Expression ofName(Form form, Span span, String qualifier, String name) {
    return new Expression(form, span, name, qualifier, List.of(), List.of(), null);
  }

  static Expression ofQuery(Form form, Span span, QueryTree query) {
    return new Expression(form, span, "", null, List.of(), List.of(), query);
  }

  public Expression operand(int index) {
    return operands.get(index);
  }

  /** The expression inside any parentheses. */
  public Expression ungrouped() {
    return form == Form.GROUP ? operand(0).ungrouped() : this;
  }

  public boolean isCallOf(String function) {
    return form == Form.CALL && name.equals(function);
  }

  /** Whether this node or one below it passes a test. Does not look into subqueries. */
  public boolean contains(Predicate<Expression> test) {
    for (List<Expression> children : List.of(operands, clauses)) {
      for (Expression child : children) {
        if (child.contains(test)) {
          return true;
        }
      }
    }
    return test.test(this);
  }
}
