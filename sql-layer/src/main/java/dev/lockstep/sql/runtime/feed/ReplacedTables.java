package dev.lockstep.sql.runtime.feed;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Recognises the rows that a manual rebuild copies back: a transaction renames or drops a table,
 * creates another one of the same name, and fills it with {@code INSERT … SELECT … FROM}. Each
 * command or transaction has its own instance.
 */
public final class ReplacedTables {
  /** A table, and a position in one of its feeds. */
  private record Place(Feed feed, String table, long position) {}

  /** Where tables have left a feed. A rollback may have undone some of that. */
  private final List<Place> truncations = new ArrayList<>();

  /** The ends of the feeds before the running write, if that write copies rows. */
  private final List<Place> copies = new ArrayList<>();

  void truncated(Feed feed, String table, long position) {
    truncations.add(new Place(feed, table, position));
  }

  public void beforeWrite(Connection connection, String sql) throws SQLException {
    copies.clear();
    String target = truncations.isEmpty() ? null : targetOfCopy(Words.of(sql));
    for (Place truncation : truncations) {
      if (target != null
          && SqlNames.same(truncation.table, target)
          && isReplacedByEmptyTable(connection, truncation)
          && readsOtherTable(connection, Words.of(sql), target)) {
        copies.add(
            new Place(
                truncation.feed,
                target,
                new FeedStorage(connection, truncation.feed).endPosition()));
      }
    }
  }

  public void afterWrite(Connection connection) throws SQLException {
    for (Place copy : copies) {
      new FeedStorage(connection, copy.feed).markCopied(copy.table, copy.position);
    }
  }

  /**
   * Returns the table that an {@code INSERT … SELECT … FROM} fills, or null for other statements.
   */
  private static String targetOfCopy(Words words) {
    String target = null;
    int depth = 0;
    for (int i = 0; i + 1 < words.size(); i++) {
      depth += words.isSymbol(i, '(') ? 1 : words.isSymbol(i, ')') ? -1 : 0;
      if (depth > 0) {
        continue;
      }
      if (words.are(i, "INTO")) {
        target = words.unquoted(words.isSymbol(i + 2, '.') ? i + 3 : i + 1);
      } else if (words.isOneOf(i, "CREATE", "VALUES")) {
        return null;
      } else if (words.are(i, "FROM")) {
        return target;
      }
    }
    return null;
  }

  /** Whether a statement names a stored source. Rows from constants or functions are new. */
  private static boolean readsOtherTable(Connection connection, Words words, String target)
      throws SQLException {
    Set<String> sources = new TreeSet<>(SqlNames.ORDER);
    sources.addAll(
        Feeds.texts(
            connection, "SELECT name FROM main.sqlite_schema WHERE type IN ('table', 'view')"));
    sources.remove(target);
    for (int i = 0; i < words.size(); i++) {
      if (words.isOneOf(i, "FROM", "JOIN")) {
        int name = i + 1;
        while (words.isSymbol(name, '(')) {
          name++;
        }
        name += words.isSymbol(name + 1, '.') ? 2 : 0;
        if (name < words.size() && sources.contains(words.unquoted(name))) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isReplacedByEmptyTable(Connection connection, Place truncation)
      throws SQLException {
    String table = truncation.table;
    return Feeds.find(connection, truncation.feed.name()) != null
        && new FeedStorage(connection, truncation.feed).isTruncation(truncation.position, table)
        && Feeds.ordinaryTables(connection).stream().anyMatch(name -> SqlNames.same(name, table))
        && Feeds.texts(connection, "SELECT 1 FROM main." + SqlNames.quoted(table) + " LIMIT 1")
            .isEmpty();
  }
}
