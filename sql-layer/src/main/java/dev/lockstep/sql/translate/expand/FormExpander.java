package dev.lockstep.sql.translate.expand;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Replaces one of PostgreSQL's forms with simpler SQL of the standard mode. Walks one statement.
 */
abstract class FormExpander extends TreeWalker<StatementException> {
  /** Bounds nested replacements, each of which copies or repeats the text of those inside it. */
  private static final int COPIED_CHARS_MAX = 16 << 20;

  final ParsedStatement statement;
  final EditedText text;
  private long copiedChars;

  FormExpander(ParsedStatement statement) {
    this.statement = statement;
    this.text = new EditedText(statement.sql());
  }

  /** Returns the new text, which may repeat and reorder parameters. */
  String expand() throws StatementException, SQLException {
    statement(statement.tree());
    return text.current();
  }

  final String sql(Expression node) {
    return text.current(node.span());
  }

  final void replace(Span span, String sql) throws StatementException {
    copiedChars += sql.length();
    if (copiedChars > COPIED_CHARS_MAX) {
      throw Refusal.tooDeep();
    }
    text.replace(span, sql);
  }

  final void append(Span span, String sql) throws StatementException {
    replace(span, text.current(span) + sql);
  }

  /** Labels the edited results that have no alias: a call with its function, others as written. */
  final void keepLabels(List<Output> outputs) throws StatementException {
    for (Output output : outputs) {
      Expression value = output.expression();
      if (copiedChars > 0
          && output.alias() == null
          && !sql(value).equals(text.original(value.span()))) {
        switch (value.form()) {
          case STAR, COLUMN -> {}
          case CALL -> append(value.span(), " AS " + SqlNames.quoted(value.name()));
          case ARRAY -> append(value.span(), " AS \"array\"");
          default -> append(value.span(), " AS " + SqlNames.quoted(text.original(value.span())));
        }
      }
    }
  }

  /** Returns the name that qualifies the columns of a source, or null if it has none. */
  static String nameOf(Join join) {
    return join.alias() == null && join.source() instanceof QueryTree.Named named
        ? named.name()
        : join.alias();
  }

  /** Returns the alias or column that names a result, or null. */
  static String labelOf(Output output) {
    Expression value = output.expression();
    return output.alias() == null && value.form() == Form.COLUMN ? value.name() : output.alias();
  }

  static String names(List<String> names) {
    return names.stream().map(Words::name).collect(Collectors.joining(", "));
  }
}
