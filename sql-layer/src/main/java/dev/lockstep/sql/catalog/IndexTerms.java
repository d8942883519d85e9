package dev.lockstep.sql.catalog;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.IndexKey;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The keys of an index, and the condition of a partial one, in SQLite's dialect. */
public final class IndexTerms {
  private final String sql;
  private final IndexKey key;

  private IndexTerms(String sql, IndexKey key) {
    this.sql = sql;
    this.key = key;
  }

  /** Returns null if an index cannot have these terms. */
  public static @Nullable IndexTerms of(List<String> keys, @Nullable String condition) {
    String where = condition == null ? "" : " WHERE " + condition;
    return ofUnique("CREATE UNIQUE INDEX i ON t (" + String.join(", ", keys) + ")" + where);
  }

  public static List<IndexTerms> ofUniqueIndexes(Catalog catalog, String table)
      throws SQLException {
    return catalog.indexesAndTriggers(table).stream()
        .filter(object -> object.type().equals("INDEX"))
        .flatMap(index -> Stream.ofNullable(ofUnique(index.sql())))
        .toList();
  }

  private static @Nullable IndexTerms ofUnique(String sql) {
    try {
      return ParsedStatement.of(sql, Dialect.SQLITE).tree() instanceof Definition.CreateIndex index
              && index.unique()
          ? new IndexTerms(sql, index.key())
          : null;
    } catch (StatementException e) {
      return null;
    }
  }

  /** Returns the SQL of the keys, followed by that of the condition. */
  public List<String> texts() {
    return key.expressions().stream().map(term -> term.span().in(sql)).toList();
  }

  /**
   * Whether the terms of ON CONFLICT mean this index. Their keys may have any order.
   *
   * @param isIgnored tells which casts do not count
   */
  public boolean isFoundBy(IndexTerms target, Predicate<Expression> isIgnored) {
    return keys(isIgnored).equals(target.keys(isIgnored))
        && (key.where() == null
            || (target.key.where() != null
                && shape(key.where(), isIgnored).equals(shape(target.key.where(), isIgnored))));
  }

  private List<String> keys(Predicate<Expression> isIgnored) {
    return key.sortKeys().stream().map(each -> shape(each.operand(0), isIgnored)).sorted().toList();
  }

  /** Returns a text that is the same for all spellings of an expression. */
  private static String shape(Expression node, Predicate<Expression> isIgnored) {
    if (node.form() == Form.GROUP || (node.form() == Form.CAST && isIgnored.test(node))) {
      return shape(node.operand(0), isIgnored);
    }
    return node.form()
        + Words.string(node.form() == Form.STRING ? node.name() : SqlNames.lower(node.name()))
        + (node.form() == Form.COLUMN ? "" : node.detail())
        + Stream.concat(node.operands().stream(), node.clauses().stream())
            .map(part -> shape(part, isIgnored))
            .toList();
  }
}
