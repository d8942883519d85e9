package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * An inverted index, read from its written text. {@code USING gin (name gin_trgm_ops)} is written
 * as {@code (lockstep_gin('gin gin_trgm_ops', name)) WHERE 0 = 1}, so that all stages of a
 * definition take it for an ordinary index.
 *
 * @param condition that of a partial index, in parentheses; otherwise null
 */
public record GinDefinition(String method, List<Key> keys, String condition) {
  /** The function around each key. Its first argument has the method and the operator class. */
  public static final String KEY = "lockstep_gin";

  private static final String NO_ROWS = "0 = 1";

  /**
   * A key as PostgreSQL takes it.
   *
   * @param column null for an expression
   * @param operatorClass empty for the default
   */
  public record Key(String sql, String column, String operatorClass) {}

  /** Returns what follows the table in the written text, for an index among these words. */
  public static String written(Hint.SearchIndex index, Words words) {
    StringJoiner keys = new StringJoiner(", ", "(", ") WHERE " + NO_ROWS);
    for (Hint.SearchKey key : index.keys()) {
      Words.Range range = words.range(key.span());
      int end = endOfValue(range, words);
      int name = words.afterName(end) - 1;
      boolean hasClass = name >= end && name < range.end();
      String description = index.method() + (hasClass ? " " + words.unquoted(name) : "");
      keys.add(
          "%s(%s, %s)"
              .formatted(
                  KEY, Words.string(SqlNames.lower(description)), words.text(range.begin(), end)));
    }
    return keys + (index.where() == null ? "" : " AND (" + index.where().in(words.sql()) + ")");
  }

  /** A value is a column, a call, or an expression in parentheses. A collation may follow it. */
  private static int endOfValue(Words.Range key, Words words) {
    int end = words.afterName(key.begin());
    end = words.isSymbol(end, '(') ? words.close(end) + 1 : end;
    return Math.min(words.are(end, "COLLATE") ? words.afterName(end + 1) : end, key.end());
  }

  /** Returns null for any other definition, or for none. */
  public static GinDefinition of(ParsedStatement written) {
    if (!isEmpty(written)) {
      return null;
    }
    IndexKey index = ((Definition.CreateIndex) written.tree()).key();
    List<Key> keys = new ArrayList<>();
    String method = null;
    for (Expression sortKey : index.sortKeys()) {
      Expression call = sortKey.operand(0);
      if (!call.isCallOf(KEY) || call.operands().size() != 2) {
        return null;
      }
      String[] description = call.operand(0).name().split(" ", 2);
      Expression value = call.operand(1);
      method = description[0];
      keys.add(
          new Key(
              value.span().in(written.sql()),
              value.form() == Form.COLUMN ? value.name() : null,
              description.length > 1 ? description[1] : ""));
    }
    Expression where = index.where().ungrouped();
    return new GinDefinition(
        method,
        keys,
        where.form() == Form.PREDICATE
            ? "(" + where.operand(1).ungrouped().span().in(written.sql()) + ")"
            : null);
  }

  /** Whether the definition is that of an index to which SQLite adds no row. */
  public static boolean isEmpty(ParsedStatement definition) {
    if (definition == null
        || !(definition.tree() instanceof Definition.CreateIndex index)
        || index.key().where() == null) {
      return false;
    }
    Expression where = index.key().where().ungrouped();
    boolean isPartial = where.form() == Form.PREDICATE && where.name().equals("AND");
    return (isPartial ? where.operand(0) : where).span().in(definition.sql()).equals(NO_ROWS);
  }

  /** Returns what follows the table in PostgreSQL's CREATE INDEX. */
  public String clauses() {
    StringJoiner list = new StringJoiner(", ", "USING " + method + " (", ")");
    keys.forEach(key -> list.add((key.sql() + " " + key.operatorClass()).strip()));
    return list + (condition == null ? "" : " WHERE " + condition);
  }
}
