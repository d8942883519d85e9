package dev.lockstep.importer.foreign;

import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.dialect.DumpToken;
import dev.lockstep.importer.dialect.DumpToken.Type;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;

/**
 * An expression of a dump.
 *
 * @param tree null if the text does not parse. Its spans refer to {@code text}
 */
record DumpExpression(String text, Expression tree) {
  /** Bounds the recursion of the translators. SQLite refuses deeper expressions anyway. */
  private static final int DEPTH_MAX = 1_000;

  static DumpExpression of(String text) {
    try {
      Expression tree = new SqlParser(text, Dialect.DUMP).parseExpression();
      return new DumpExpression(text, isDeeper(tree, DEPTH_MAX) ? null : tree);
    } catch (StatementException e) {
      return new DumpExpression(text, null);
    }
  }

  /** Cuts an expression out of a statement. */
  static DumpExpression of(Expression part, String sql) {
    return of(part.span().in(sql));
  }

  static DumpExpression ofColumn(String name) {
    return of(ImportSql.quoted(name));
  }

  private static boolean isDeeper(Expression node, int levels) {
    for (Expression operand : node.operands()) {
      if (levels == 0 || isDeeper(operand, levels - 1)) {
        return true;
      }
    }
    return false;
  }

  /** Returns this check of a domain with a column in place of VALUE. */
  DumpExpression forColumn(String column) {
    if (tree == null) {
      return this;
    }
    EditedText edited = new EditedText(text);
    new TreeWalker<RuntimeException>() {
      @Override
      public void expression(Expression node) {
        super.expression(node);
        if (node.form() == Form.COLUMN && SqlNames.same(node.name(), "VALUE")) {
          edited.replace(node.span(), ImportSql.quoted(column));
        }
      }
    }.expression(tree);
    return of(edited.current());
  }

  /** Returns the literal that this expression is, without its cast; otherwise null. */
  DumpToken literal() {
    if (tree == null) {
      return null;
    }
    boolean isTyped =
        tree.form() == Form.TYPED_LITERAL
            || (tree.form() == Form.POSTFIX_CAST && tree.operand(0).form() != Form.NUMBER);
    Expression value = isTyped ? tree.operand(0) : tree;
    String name = value.name();
    return switch (value.form()) {
      case NULL -> DumpToken.NULL;
      case NUMBER -> new DumpToken(Type.NUMBER, name, false);
      case STRING -> new DumpToken(Type.STRING, name, false);
      case BLOB ->
          new DumpToken(
              name.startsWith("B") ? Type.BITS : Type.BYTES,
              name.substring(2, name.length() - 1),
              false);
      default -> isTruthValue(value) ? new DumpToken(Type.WORD, name, false) : null;
    };
  }

  /** Whether a node is TRUE or FALSE, which the parser reads as columns. */
  static boolean isTruthValue(Expression node) {
    return node.detail() instanceof Detail.Column column
        && column.quote().isEmpty()
        && node.name().matches("(?i)true|false");
  }

  /** Returns a node without the parentheses and casts around it. */
  static Expression uncast(Expression node) {
    return node.form() == Form.GROUP || node.form() == Form.POSTFIX_CAST
        ? uncast(node.operand(0))
        : node;
  }

  /**
   * Returns IN or NOT IN if a comparison stands for it, and otherwise null. PostgreSQL dumps {@code
   * IN (1, 2)} as {@code = ANY (ARRAY[1, 2])}.
   */
  static String membership(Expression node) {
    if (node.form() != Form.COMPARISON || node.operands().size() != 2) {
      return null;
    }
    Expression right = node.operand(1);
    if (right.form() != Form.QUANTIFIED
        || right.operands().size() != 1
        || uncast(right.operand(0)).form() != Form.ARRAY) {
      return null;
    }
    return switch (node.name() + " " + right.name()) {
      case "= ANY" -> "IN";
      case "<> ALL" -> "NOT IN";
      default -> null;
    };
  }

  /** Returns the array's elements in a comparison that has a {@link #membership}. */
  static List<Expression> members(Expression comparison) {
    return uncast(comparison.operand(1).operand(0)).operands();
  }

  @Override
  public String toString() {
    return text;
  }
}
