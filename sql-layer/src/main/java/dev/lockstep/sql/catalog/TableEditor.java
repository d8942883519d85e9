package dev.lockstep.sql.catalog;

import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition.Column;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Edits a CREATE TABLE statement. Each method returns the statement with one change, and keeps the
 * rest of the text as it is, including comments. No method checks that the result is valid.
 */
public final class TableEditor {
  /** What encloses the text of COMMENT ON, after a column's name or the table's parenthesis. */
  private static final String COMMENT_OPEN = " /* COMMENT ";

  private static final String COMMENT_CLOSE = " */";

  private final TableModel table;
  private final SourceText text;

  public TableEditor(TableModel table) {
    this.table = table;
    this.text = table.source();
  }

  /** Adds a column after the others. */
  public String withColumn(String definition) {
    return insertAfter(lastColumn(), ", " + definition);
  }

  /** Removes a column, which must not be the only one. */
  public String withoutColumn(String name) throws InvalidStatementException {
    Span column = table.column(name).span();
    Span before = text.tokenBefore(column);
    Span removed =
        before.equals(openingParenthesis())
            ? new Span(column.start(), text.tokenAfter(text.tokenAfter(column)).start())
            : new Span(before.start(), endOfComment(text.sql(), column.end()));
    return text.sql().substring(0, removed.start()) + text.sql().substring(removed.end());
  }

  /** Adds a constraint of the table. */
  public String withConstraint(String constraint) {
    Span last = lastColumn();
    for (Constraint present : table.tree().constraints()) {
      last = present.span().end() > last.end() ? present.span() : last;
    }
    int close = text.tokenAfter(last).start();
    return text.replace(new Span(close, close), ", " + constraint);
  }

  /** Adds a clause such as NOT NULL at the end of a column. */
  public String withClause(String column, String clause) throws InvalidStatementException {
    return insertAfter(table.column(column).span(), " " + clause);
  }

  /** Removes a clause of a column, or a constraint of the table. */
  public String without(Clause clause) {
    Span removed = clause.span();
    for (Clause next : table.clauses()) {
      // The DEFERRABLE of "UNIQUE DEFERRABLE" goes with its key.
      if (next.rule() instanceof Constraint.Deferral
          && next.name() == null
          && next.span().start() == text.tokenAfter(removed).start()) {
        removed = removed.through(next.span());
      }
    }
    Span before = text.tokenBefore(removed);
    boolean isWholeElement = text.of(before).equals(",") && endsElement(removed);
    return text.replace(isWholeElement ? before.through(removed) : removed, "");
  }

  /** Gives constraints a name, or another one. */
  public String withNames(Map<Clause, String> names) {
    EditedText edited = new EditedText(text.sql());
    names.forEach((clause, name) ->
        edited.replace(clause.span(), named(name, text.of(table.ruleSpan(clause)))));
    return edited.current();
  }

  /**
   * Puts {@code CONSTRAINT name} before a rule. A generated name is no keyword, so it needs no
   * quotes.
   */
  public static String named(String name, String rule) {
    boolean isPlain = name.matches("[a-z]\\w*_([pf]?key|check)\\d*");
    return "CONSTRAINT " + (isPlain ? name : SqlNames.quoted(name)) + " " + rule;
  }

  public String withType(String name, String type) throws InvalidStatementException {
    Column column = table.column(name);
    return column.type().text().isEmpty()
        ? insertAfter(text.firstToken(column.span()), " " + type)
        : text.replace(column.type().span(), type);
  }

  /** Removes the column's {@linkplain TableModel#orderOf collation}, as a change of type does. */
  public String withoutOrder(String column) {
    Clause clause = table.orderOf(column);
    return clause == null ? table.sql() : text.replace(text.withLeadingSpace(clause.span()), "");
  }

  /** Replaces everything after a column's name. */
  public String withDefinition(String name, String definition) throws InvalidStatementException {
    Span column = table.column(name).span();
    return text.replace(column, text.of(text.firstToken(column)) + " " + definition);
  }

  /** Sets a column's default, or removes it if the value is null. */
  public String withDefault(String column, String value) throws InvalidStatementException {
    String clause = value == null ? "" : " DEFAULT " + value;
    List<Clause> defaults =
        table.clauses(TableModel.Kind.DEFAULT).stream()
            .filter(each -> each.covers(column))
            .toList();
    if (defaults.isEmpty()) {
      return insertAfter(table.column(column).span(), clause);
    }
    // SQLite accepts several defaults, and uses the last. Going backwards keeps the spans valid.
    String changed = text.sql();
    for (int i = defaults.size() - 1; i >= 0; i--) {
      Span old = text.withLeadingSpace(table.ruleSpan(defaults.get(i)));
      changed =
          new SourceText(changed)
              .replace(new Span(endOfComment(changed, old.start()), old.end()), clause);
      clause = "";
    }
    return changed;
  }

  /**
   * Stores the text of COMMENT ON.
   *
   * @param column null for the table itself
   * @param comment null to remove the comment
   */
  public String withComment(String column, String comment) throws InvalidStatementException {
    Span anchor =
        column == null ? openingParenthesis() : text.firstToken(table.column(column).span());
    String rest = text.sql().substring(endOfComment(text.sql(), anchor.end()));
    if (comment != null) {
      return text.through(anchor)
          + COMMENT_OPEN
          + comment.replace("*/", "* /")
          + COMMENT_CLOSE
          + rest;
    }
    // The comment may have been all that separated the column's name from its type.
    boolean needsGap =
        column != null && !Character.isWhitespace(rest.charAt(0)) && !endsElement(anchor);
    return text.through(anchor) + (needsGap ? " " : "") + rest;
  }

  /** Renames the table, also where its name qualifies a column, but not in foreign keys. */
  public String renamed(String newName) {
    EditedText edited = new EditedText(text.sql());
    new TreeWalker<RuntimeException>() {
      @Override
      public void expression(Expression node) {
        if (node.form() == Form.COLUMN && SqlNames.same(table.name(), node.qualifier())) {
          Span column = text.lastToken(node.span());
          Span qualifier = text.token(column, -2);
          edited.replace(
              node.span(),
              text.of(new Span(node.span().start(), qualifier.start()))
                  + Words.name(newName)
                  + text.of(new Span(qualifier.end(), column.end())));
        }
        super.expression(node);
      }
    }.statement(table.tree());
    Span body = new Span(openingParenthesis().start(), text.sql().length());
    return "CREATE TABLE " + Words.name(newName) + " " + edited.current(body);
  }

  private Span openingParenthesis() {
    return text.tokenAfter(table.tree().head().name().span());
  }

  private Span lastColumn() {
    return table.columns().get(table.columns().size() - 1).span();
  }

  private boolean endsElement(Span span) {
    return Set.of(",", ")").contains(text.of(text.tokenAfter(span)));
  }

  /** Inserts a text after a span, and after the column's comment if that follows. */
  private String insertAfter(Span span, String addition) {
    int at = endOfComment(text.sql(), span.end());
    return text.replace(new Span(at, at), addition);
  }

  /** Returns the offset after the comment at {@code begin}, or {@code begin} if there is none. */
  public static int endOfComment(String definition, int begin) {
    return definition.startsWith(COMMENT_OPEN, begin)
        ? definition.indexOf("*/", begin) + "*/".length()
        : begin;
  }
}
