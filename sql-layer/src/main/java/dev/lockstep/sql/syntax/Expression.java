package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.AggregateNames;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.function.Predicate;

/**
 * A node of an expression's tree.
 *
 * @param name depends on the {@link Form}
 * @param qualifier the table of a column, or in a dump the schema of a function; otherwise null
 * @param operands in the order of the text
 * @param clauses the expressions in ORDER BY, FILTER and OVER of a call
 * @param query the query of a subquery; otherwise null
 * @param detail what only this form has; null for most forms
 */
public record Expression(
    Form form,
    Span span,
    String name,
    String qualifier,
    List<Expression> operands,
    List<Expression> clauses,
    QueryTree query,
    Detail detail) {

  /**
   * The kinds of expression. The kind determines what the expression's {@code name} holds. Keywords
   * are stored there in upper case, and function names in lower case.
   */
  public enum Form {
    NULL,
    /** A numeric literal. The node's name is the number as written, including any minus sign. */
    NUMBER,
    /** A string literal. The node's name is the string without quotes. */
    STRING,
    BLOB,
    /** A bind parameter. The node's name is the parameter's 1-based number. */
    PARAMETER,
    /** CURRENT_DATE, CURRENT_TIME or CURRENT_TIMESTAMP. */
    NOW,
    /**
     * A reference to a column or alias. As in SQLite, TRUE and FALSE are also parsed as such
     * references.
     */
    COLUMN,
    /** {@code *} or {@code table.*} in a list of results. */
    STAR,
    /** Parentheses around one expression. */
    GROUP,
    /**
     * A wrapper that marks its single operand as being used as a boolean, such as {@code x} in
     * {@code WHERE x} or {@code x AND y}.
     */
    CONDITION,
    /** Parentheses around several expressions. */
    ROW,
    COLLATE,
    /** A unary plus or minus, as in {@code -x}. */
    SIGN,
    /** An arithmetic operator: {@code + - * / %}. */
    ARITHMETIC,
    /** A bitwise operator: {@code & | << >> ~}. */
    BITWISE,
    CONCATENATION,
    /** A JSON extraction operator: {@code ->} or {@code ->>}. */
    JSON_PATH,
    /**
     * A comparison of the first operand with the other operands, such as {@code =}, IS, BETWEEN or
     * IN.
     */
    COMPARISON,
    /**
     * A LIKE or ILIKE test, possibly with NOT. The operands are the tested string, the pattern and
     * the optional ESCAPE character.
     */
    LIKE,
    /** A boolean operator: AND, OR, NOT, GLOB, MATCH, REGEXP, ISNULL, NOTNULL or NOT NULL. */
    PREDICATE,
    /**
     * {@code CASE WHEN …}. The operands are the WHEN and THEN pairs, followed by the optional ELSE.
     */
    SEARCHED_CASE,
    /**
     * {@code CASE x WHEN …}. The operands are {@code x}, followed by the same operands as in a
     * {@link #SEARCHED_CASE}.
     */
    SIMPLE_CASE,
    /** A cast. The node's name is the target type as written. */
    CAST,
    CALL,
    /**
     * A window definition, whose operands are the PARTITION BY and ORDER BY keys. If the frame has
     * an offset, the node's name is the frame type, such as RANGE.
     */
    WINDOW,
    /** One key of an ORDER BY clause or index, with its {@link Detail.Order}. */
    SORT_KEY,
    SUBQUERY,
    EXISTS,

    // Only the extended dialect has the following forms.

    /** {@code x::type}. The node's name is the type as written. */
    POSTFIX_CAST,
    /** One of PostgreSQL's binary operators that SQLite lacks, such as {@code ~} or {@code ~~}. */
    OPERATOR,
    /** {@code ARRAY[a, b]}, or {@code ARRAY(query)}. */
    ARRAY,
    /** {@code array[index]}, or a slice, whose name shows its bounds: "i:j", "i:", ":j" or ":". */
    SUBSCRIPT,
    /** A string after a type, as in {@code DATE '2026-01-31'}. The node's name is the type. */
    TYPED_LITERAL,
    /** {@code INTERVAL x DAY}. The node's name is what follows the operand, and may be empty. */
    INTERVAL,
    /**
     * ALL, ANY or SOME on the right of a comparison. The operands are a subquery or a list. Without
     * a name, the list in {@code CASE x WHEN 1, 2}.
     */
    QUANTIFIED,
    /** {@code NEXT VALUE FOR name}. The node's qualifier is the sequence's schema. */
    NEXT_VALUE,
    /** ROLLUP, CUBE or GROUPING SETS. */
    GROUPING,
    /** A word in place of a value: DEFAULT, or a unit such as the YEAR in EXTRACT. */
    KEYWORD
  }

  static Expression of(Form form, Span span, String name, List<Expression> operands) {
    return new Expression(form, span, name, null, operands, List.of(), null, null);
  }

  public static Expression ofName(Form form, Span span, String qualifier, String name) {
    return new Expression(form, span, name, qualifier, List.of(), List.of(), null, null);
  }

  static Expression ofQuery(Form form, Span span, QueryTree query) {
    return new Expression(form, span, "", null, List.of(), List.of(), query, null);
  }

  Expression with(Detail newDetail) {
    return new Expression(form, span, name, qualifier, operands, clauses, query, newDetail);
  }

  /** Returns this node as one of another form or name that means the same. */
  public Expression as(Form other, String otherName) {
    return new Expression(other, span, otherName, qualifier, operands, clauses, query, detail);
  }

  /** Whether this is a word without quotes and without a table. */
  public boolean isWord(String word) {
    return detail instanceof Detail.Column column
        && column.quote().isEmpty()
        && qualifier == null
        && SqlNames.same(name, word);
  }

  public Expression operand(int index) {
    return operands.get(index);
  }

  /** Returns this expression without enclosing parentheses: {@code a} for {@code ((a))}. */
  public Expression ungrouped() {
    return form == Form.GROUP || form == Form.CONDITION ? operand(0).ungrouped() : this;
  }

  /**
   * Returns this expression without enclosing parentheses and COLLATE clauses: {@code a} for {@code
   * (a COLLATE NOCASE)}.
   */
  public Expression bare() {
    return form == Form.GROUP || form == Form.COLLATE ? operand(0).bare() : this;
  }

  public boolean isCallOf(String function) {
    return form == Form.CALL && name.equals(function);
  }

  /** Whether the standard mode reads this as {@code x = ANY (array)}, not as a test of a list. */
  public boolean testsArray() {
    if (operands.size() != 2
        || operand(1).form != Form.QUANTIFIED
        || operand(1).operands.size() != 1) {
      return false;
    }
    Expression member = operand(1).operand(0).ungrouped();
    return switch (member.form) {
      case SUBQUERY, NUMBER, NULL, BLOB, TYPED_LITERAL -> false;
      case STRING -> member.name.strip().startsWith("{");
      default -> !member.isWord("TRUE") && !member.isWord("FALSE");
    };
  }

  /** Whether this calls an aggregate function, with or without OVER. */
  public boolean isAggregateCall() {
    boolean isScalar = (isCallOf("min") || isCallOf("max")) && operands.size() > 1;
    return form == Form.CALL && !isScalar && AggregateNames.contains(name);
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
