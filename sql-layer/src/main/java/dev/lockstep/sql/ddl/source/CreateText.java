package dev.lockstep.sql.ddl.source;

import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;

/**
 * The CREATE statement of a table, view, trigger or index, cut after the object's name.
 *
 * @param kind the words between CREATE and the name, as SQLite stores them
 * @param name as it is spelled, without a schema; empty for an unnamed index
 * @param gap the whitespace and comments after the name
 */
public record CreateText(Definition.Head head, String kind, String name, String gap, String body) {
  /** Returns null for any other statement, and after a syntax error. */
  public static CreateText of(String sql, Dialect dialect) {
    return of(sql, SqlTexts.tryParse(sql, dialect));
  }

  public static CreateText of(String sql, StatementTree tree) {
    if (tree instanceof Definition.CreateTable table) {
      return cut(sql, table.head(), "TABLE");
    } else if (tree instanceof Definition.CreateTableAs table) {
      return cut(sql, table.head(), "TABLE");
    } else if (tree instanceof Definition.CreateView view) {
      return cut(sql, view.head(), "VIEW");
    } else if (tree instanceof Definition.CreateTrigger trigger) {
      return cut(sql, trigger.head(), "TRIGGER");
    } else if (tree instanceof Definition.CreateIndex index) {
      String kind = index.unique() ? "UNIQUE INDEX" : "INDEX";
      return index.head().name() == null
          ? new CreateText(
              index.head(), kind, "", " ", "ON " + sql.substring(index.table().span().start()))
          : cut(sql, index.head(), kind);
    }
    return null;
  }

  private static CreateText cut(String sql, Definition.Head head, String kind) {
    Words words = Words.of(sql);
    int next = words.range(head.name().span()).end();
    String gap = sql.substring(head.name().span().end(), words.tokens().get(next).start());
    return new CreateText(
        head, kind, words.text(next - 1, next), gap, words.text(next, words.size()));
  }

  /** Returns the first of the statements that creates an object of this kind, or null. */
  public CreateText translationIn(List<AnalyzedStatement> statements) {
    return statements.stream()
        .map(statement -> of(statement.sql(), Dialect.SQLITE))
        .filter(other -> other != null && other.kind.equals(kind))
        .filter(
            other -> name.isEmpty() || SqlNames.same(head.name().name(), other.head.name().name()))
        .findFirst()
        .orElse(null);
  }

  /** Returns the statement as SQLite lists it (sqlite.org/schematab.html). */
  public String sql() {
    return withBody(body);
  }

  public String withBody(String other) {
    return "CREATE " + kind + " " + name + gap + other;
  }

  public String withName(String other) {
    return "CREATE " + kind + " " + Words.name(other) + gap + body;
  }
}
