package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.runtime.function.ConflictFunction;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * An INSERT whose ON CONFLICT clause may leave a stored row as it is, so that the update hook
 * misses that row. PostgreSQL locks such a row for DO UPDATE, and waits for it for DO NOTHING.
 *
 * @param watchedSql a statement with the same effect that passes each such row to {@link
 *     ConflictFunction}: the table's name, 1 if the row is to be locked or else 0, and its key
 */
record WatchedUpsert(String sql, String watchedSql) {
  /**
   * Returns null if the statement is no such INSERT.
   *
   * @param tables finds a written table by its lower-case name, or returns null
   */
  static WatchedUpsert of(String sql, Function<String, Table> tables) {
    StatementShape shape = StatementShape.of(sql);
    if (!shape.word(shape.verb()).equals("INSERT")
        || !(SqlParser.tryParse(sql) instanceof StatementTree.Insert insert)) {
      return null;
    }
    Table table = tables.apply(SqlNames.lower(insert.target().table()));
    if (table == null || !table.canBeSelected()) {
      return null;
    }
    String alias = Objects.requireNonNullElse(insert.target().alias(), insert.target().table());
    List<String> key =
        Arrays.stream(table.uniqueKeys.getFirst())
            .mapToObj(axis -> Table.quoted(table.nameOf(table.axes.get(axis).column())))
            .toList();
    String call =
        key.stream()
            .map(column -> Table.quoted(alias) + "." + column)
            .collect(Collectors.joining(", "));
    StringBuilder watched = new StringBuilder(sql);
    for (StatementTree.Upsert upsert : insert.upserts().reversed()) {
      if (upsert.where() != null) {
        Span where = upsert.where().span();
        watched.insert(where.end(), ')');
        watched.insert(where.start(), " " + report(table, 1, call) + " OR (");
      } else if (upsert.assignments().isEmpty() && !showsItsConflict(insert, table)) {
        SqlToken nothing = shape.tokens().get(upsert.span().endToken(shape.tokens()) - 1);
        watched.replace(
            nothing.start(),
            nothing.end(),
            "UPDATE SET %1$s = %1$s WHERE %2$s".formatted(key.getFirst(), report(table, 0, call)));
      }
    }
    return watched.length() == sql.length() ? null : new WatchedUpsert(sql, watched.toString());
  }

  private static String report(Table table, int locks, String key) {
    return "%s(%s, %d, %s)".formatted(ConflictFunction.NAME, Words.string(table.name), locks, key);
  }

  /** Whether the count tells that the only row was skipped, and the parameters tell its keys. */
  private static boolean showsItsConflict(StatementTree.Insert insert, Table table) {
    return table.computedKeys.isEmpty()
        && insert.rows() != null
        && insert.rows().selects().size() == 1
        && insert.rows().selects().getFirst().isValues();
  }
}
