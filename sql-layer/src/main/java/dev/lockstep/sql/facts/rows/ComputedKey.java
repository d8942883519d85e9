package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The key of a unique index with expressions or a WHERE clause, such as {@code lower(mail)}. The
 * ranges of a table cannot describe such a key. So the index counts as a table of its own, whose
 * rows are the keys.
 */
final class ComputedKey {
  final Table index;

  /** The bit set of the table's columns that the key depends on. */
  final long columns;

  /** Selects the key of the row with a given rowid, if the index has that row. */
  final String query;

  /**
   * Describes an index of a table whose rowid has a name.
   *
   * @param definition the index's CREATE statement
   * @param collations the collation of each part of the key
   * @param predicate the WHERE clause, or null
   */
  ComputedKey(
      Table table,
      String name,
      String definition,
      List<String> collations,
      long columns,
      String predicate) {
    this.columns = columns;
    index = new Table(name);
    index.columns.addAll(partsOf(definition));
    for (int part = 0; part < collations.size(); part++) {
      index.axes.add(new Table.Axis(part, collations.get(part)));
    }
    index.uniqueKeys.add(IntStream.range(0, collations.size()).toArray());
    query =
        "SELECT %s FROM main.%s WHERE %s = ? AND (%s)"
            .formatted(
                String.join(", ", index.columns),
                Table.quoted(table.name),
                Table.quoted(table.rowidName),
                predicate == null ? "1" : predicate);
  }

  /** Returns the expressions in the first parentheses of a CREATE INDEX, without their order. */
  private static List<String> partsOf(String definition) {
    List<SqlToken> tokens =
        SqlTokens.of(definition).stream()
            .dropWhile(token -> !token.isSymbol(definition, '('))
            .toList();
    List<String> parts = new ArrayList<>();
    int first = 1;
    for (int i = 1, depth = 1; depth > 0; i++) {
      SqlToken token = tokens.get(i);
      depth += token.isSymbol(definition, '(') ? 1 : token.isSymbol(definition, ')') ? -1 : 0;
      if (depth == 0 || (depth == 1 && token.isSymbol(definition, ','))) {
        SqlToken last = tokens.get(i - 1);
        boolean isOrder =
            i - 1 > first && (last.isWord(definition, "ASC") || last.isWord(definition, "DESC"));
        int end = (isOrder ? tokens.get(i - 2) : last).end();
        parts.add(definition.substring(tokens.get(first).start(), end));
        first = i + 1;
      }
    }
    return parts;
  }

  boolean dependsOn(long changedColumns) {
    return (columns & changedColumns) != 0;
  }
}
