package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.Words;

/**
 * Respells types such as {@code TIMESTAMP(3) WITH TIME ZONE}, because SQLite allows no words after
 * a precision. A new timestamp column in the standard mode becomes {@code TIMESTAMPTZ(3)}. Any
 * other such type loses its precision.
 */
final class ZonedTypes extends TreeWalker<RuntimeException> {
  private final EditedText edited;
  private final SourceText text;
  private final boolean standard;
  private boolean keepsPrecision;

  private ZonedTypes(SourceText text, boolean standard) {
    this.text = text;
    this.edited = new EditedText(text.sql());
    this.standard = standard;
    this.keepsPrecision = standard;
  }

  /** Returns CREATE TABLE or ALTER TABLE with its types in SQLite's dialect. */
  static String translate(SourceText text, StatementTree tree, boolean standard) {
    ZonedTypes types = new ZonedTypes(text, standard);
    types.statement(tree);
    return types.edited.current();
  }

  @Override
  protected void alteration(Alteration action) {
    keepsPrecision &= action instanceof Alteration.AddColumn;
    if (action instanceof Alteration.SetType set) {
      respell(set.type().span(), false);
    }
    super.alteration(action);
  }

  @Override
  protected void column(Definition.Column column) {
    respell(column.type().span(), keepsPrecision);
    super.column(column);
  }

  @Override
  public void expression(Expression node) {
    if (standard) {
      // The binder reads the types of casts.
      return;
    }
    super.expression(node);
    if (node.form() == Form.CAST || node.form() == Form.POSTFIX_CAST) {
      Span last = text.lastToken(node.span());
      int end = (node.form() == Form.CAST ? text.tokenBefore(last) : last).end();
      respell(new Span(end - node.name().length(), end), false);
    }
  }

  private void respell(Span span, boolean withPrecision) {
    // The tree keeps a type as text, since SQLite accepts any words.
    Words type = Words.of(text.of(span));
    if (!type.isSymbol(3, ')') || !type.are(type.size() - 1, "ZONE")) {
      return;
    }
    if (withPrecision && type.are(0, "TIMESTAMP") && !type.are(5, "LOCAL")) {
      String name = type.are(4, "WITH") ? "TIMESTAMPTZ" : "TIMESTAMP";
      edited.replace(span, type.replaceEach(i -> i == 0 ? name : i > 3 ? "" : null));
    } else {
      edited.replace(text.token(span, 1).through(text.token(span, 3)), "");
    }
  }
}
