package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParameterSpelling;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.Objects;

/** The text of a statement while barriers are put into it. Inner parts must be edited first. */
final class Edits {
  private final EditedText text;
  private final SourceText original;
  private final ParameterSpelling spelling;
  private boolean hasBarrier;

  /** Numbers the parameters, so that conditions can be moved and copied. */
  Edits(ParsedStatement statement) {
    this.text = new EditedText(statement.sql());
    this.original = new SourceText(statement.sql());
    this.spelling = new ParameterSpelling(statement);
    new TreeWalker<RuntimeException>() {
      @Override
      public void expression(Expression node) {
        if (node.form() == Form.PARAMETER) {
          text.replace(node.span(), "?" + node.name());
        }
        super.expression(node);
      }
    }.statement(statement.tree());
  }

  SourceText original() {
    return original;
  }

  String current(Span span) {
    return text.current(span);
  }

  void replace(Span span, String sql) {
    text.replace(span, sql);
    hasBarrier = true;
  }

  /** SQLite labels a result without an alias with its text. */
  void keepLabel(Output output) {
    String label = original.of(output.span());
    String edited = current(output.span());
    if (output.alias() == null && !edited.equals(label)) {
      text.replace(output.span(), edited + " AS " + SqlNames.quoted(label));
    }
  }

  /** Returns the original text unless it has got a barrier. */
  String result() {
    if (!hasBarrier) {
      return original.sql();
    }
    String numbered = text.current();
    return Objects.requireNonNullElse(spelling.restore(numbered), numbered);
  }
}
