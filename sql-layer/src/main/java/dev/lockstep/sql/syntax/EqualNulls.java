package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.Clause.Flag;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;

/**
 * NULLS NOT DISTINCT, which SQLite lacks. A stored key or index has a comment after its first
 * parenthesis instead, and a companion index enforces it. The companion has a {@link #term} for
 * each of the key's, which is never NULL.
 */
public final class EqualNulls {
  public static final String CLAUSE = "NULLS NOT DISTINCT";

  /** Stands for NULL in a companion. It is a random blob, so no value equals it by chance. */
  public static final String STAND_IN = "x'9c41e7d25b8f4a06b3d1f0682ae57c94'";

  private static final String MARKED = "(/*format 6: " + CLAUSE + "*/ ";
  private static final String TERM_START = "ifnull(";
  private static final String TERM_END = ", " + STAND_IN + ")";

  private EqualNulls() {}

  /** Whether a key or an index has the clause, in the written or the stored form. */
  public static boolean isIn(String sql) {
    if (sql.contains(MARKED)) {
      return true;
    }
    Words words = Words.of(SqlNames.lower(sql).contains("nulls") ? sql : "");
    return words.contains(new Words.Range(0, words.size()), "NULLS", "NOT", "DISTINCT");
  }

  /** Returns the clause with a blank before it if a key or an index has it, and else nothing. */
  public static String clauseOf(String sql) {
    return isIn(sql) ? " " + CLAUSE : "";
  }

  /** Returns SQL with the comment after its first parenthesis. */
  public static String marked(String sql) {
    int open = sql.indexOf('(');
    return sql.substring(0, open) + MARKED + sql.substring(open + 1);
  }

  /** Returns the companion's term for a value, which may compare by a collation of SQLite. */
  public static String term(String value, String collation) {
    return TERM_START + value + TERM_END + (collation == null ? "" : " COLLATE " + collation);
  }

  /** Returns the value in a {@link #term}, or null for any other SQL. */
  public static String valueIn(String term) {
    int end = term.lastIndexOf(TERM_END);
    return term.startsWith(TERM_START) && end > 0 ? term.substring(TERM_START.length(), end) : null;
  }

  /** Returns a definition in which the first such clause has its stored form, if it has one. */
  public static String withOneStored(SourceText text, StatementTree tree) {
    EditedText edited = new EditedText(text.sql());
    if (tree instanceof Definition.CreateIndex index
        && index.clauses().contains(Flag.NULLS_NOT_DISTINCT)) {
      List<Expression> keys = index.key().sortKeys();
      remove(text.lastToken(keys.get(keys.size() - 1).span()), text, edited);
      if (index.unique()) {
        edited.replace(text.tokenBefore(keys.get(0).span()), MARKED);
      }
    } else if (tree instanceof Definition.CreateTable table) {
      storeOne(table.constraints(), text, edited);
    } else if (tree instanceof Definition.AlterTable alter
        && alter.actions().get(0) instanceof Alteration.AddConstraint add) {
      storeOne(List.of(add.constraint()), text, edited);
    }
    return edited.current();
  }

  private static boolean storeOne(List<Constraint> all, SourceText text, EditedText edited) {
    for (Constraint constraint : all) {
      if (has(constraint) && constraint.rule() instanceof Constraint.Unique key) {
        remove(text.token(constraint.span(), constraint.name() == null ? 0 : 2), text, edited);
        edited.replace(text.tokenBefore(key.sortKeys().get(0).span()), MARKED);
        return true;
      }
    }
    return false;
  }

  /**
   * Returns a definition in which the first such key of a column is a key of its table. Only that
   * has a parenthesis for the comment.
   */
  public static String withOneMoved(String sql, StatementTree tree) {
    if (!(tree instanceof Definition.CreateTable table) || !isIn(sql)) {
      return sql;
    }
    SourceText text = new SourceText(sql);
    EditedText edited = new EditedText(sql);
    for (Definition.Column column : table.columns()) {
      for (Constraint key : column.constraints()) {
        if (has(key) && !SqlNames.same("DEFERRABLE", text.of(text.tokenAfter(key.span())))) {
          Span last =
              table.constraints().isEmpty()
                  ? table.columns().get(table.columns().size() - 1).span()
                  : table.constraints().get(table.constraints().size() - 1).span();
          Span close = text.tokenAfter(last);
          String name = text.of(text.firstToken(column.span()));
          edited.replace(close, ", %s (%s)%s".formatted(text.of(key.span()), name, text.of(close)));
          edited.replace(text.withLeadingSpace(key.span()), "");
          return edited.current();
        }
      }
    }
    return sql;
  }

  private static boolean has(Constraint constraint) {
    return constraint.rule() instanceof Constraint.Unique
        && constraint.clauses().contains(Flag.NULLS_NOT_DISTINCT);
  }

  /** Removes the first clause after a token. */
  private static void remove(Span after, SourceText text, EditedText edited) {
    Span first = text.tokenAfter(after);
    while (!SqlNames.same("NULLS", text.of(first))
        || !SqlNames.same("NOT", text.of(text.tokenAfter(first)))) {
      first = text.tokenAfter(first);
    }
    Span last = text.tokenAfter(text.tokenAfter(first));
    edited.replace(text.withLeadingSpace(first.through(last)), "");
  }
}
