package dev.lockstep.sql.runtime.feed;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The definition of a change feed, which records the row changes of a set of tables. A feed is
 * stored in the schema as a view of an internal table, and the view's SQL embeds the CREATE FEED
 * statement as a string literal. The definition is therefore replicated, copied and rolled back
 * like any other schema object, and changing it invalidates all schema caches.
 *
 * @param tables the names of the covered tables, which need not exist; empty for all tables
 * @param excluded the tables that a feed of all tables leaves out
 * @param retention how long changes are kept, in whole hours
 */
public record Feed(String name, List<String> tables, List<String> excluded, Duration retention) {

  static final String STORAGE_PREFIX = InternalTables.FEED_PREFIX;

  public Feed {
    tables = List.copyOf(tables);
    excluded = List.copyOf(excluded);
  }

  /** Returns the lower-case name of the internal table that holds a feed's changes. */
  public static String storageOf(String feed) {
    return STORAGE_PREFIX + SqlNames.lower(feed);
  }

  /** Whether the table with this lower-case name holds the changes of a feed. */
  public static boolean isStorage(String table) {
    return table.startsWith(STORAGE_PREFIX);
  }

  /**
   * Returns whether a CREATE VIEW statement represents a feed, that is, refers to a feed's internal
   * table. Views created by users cannot refer to such tables.
   */
  public static boolean isView(String sql) {
    if (!sql.contains(STORAGE_PREFIX)) {
      return false;
    }
    return SqlTokens.of(sql).stream().anyMatch(token -> isStorage(token.unquoted(sql)));
  }

  public String storage() {
    return storageOf(name);
  }

  public boolean coversAllTables() {
    return tables.isEmpty();
  }

  /**
   * Returns whether this feed records the changes of the named table. Assumes that the name is not
   * that of a virtual or internal table.
   */
  public boolean covers(String table) {
    return coversAllTables()
        ? isInItsSchema(table) && !table.contains(SqlNames.SCRATCH) && !lists(excluded, table)
        : lists(tables, table);
  }

  /** A feed of all tables must not show those of another schema to its readers. */
  private boolean isInItsSchema(String table) {
    return SqlNames.same(
        QualifiedName.ofStored(name).schema(), QualifiedName.ofStored(table).schema());
  }

  private static boolean lists(List<String> names, String table) {
    return names.stream().anyMatch(each -> SqlNames.same(each, table));
  }

  /** Returns the CREATE FEED statement. */
  public String definition() {
    long hours = retention.toHours();
    return "CREATE FEED "
        + SqlNames.quoted(name)
        + " ON "
        + (coversAllTables() ? "ALL TABLES" : quoted(tables))
        + (excluded.isEmpty() ? "" : " EXCEPT " + quoted(excluded))
        + " KEEP "
        + (hours % 24 == 0 ? hours / 24 + " DAYS" : hours + " HOURS");
  }

  private static String quoted(List<String> names) {
    return names.stream().map(SqlNames::quoted).collect(Collectors.joining(", "));
  }

  String createView() {
    return "CREATE VIEW %s AS SELECT * FROM %s WHERE %s IS NOT NULL"
        .formatted(SqlNames.quoted(name), SqlNames.quoted(storage()), Words.string(definition()));
  }

  /**
   * Parses a feed's definition from the CREATE VIEW statement that {@link #createView} generated.
   */
  static Feed ofView(String sql) {
    StatementShape view = StatementShape.of(sql);
    String definition = view.text(view.tokens().size() - 4);
    try {
      return FeedStatement.parse(definition).createdFeed();
    } catch (StatementException e) {
      throw new IllegalStateException("the definition of a feed is damaged: " + sql, e);
    }
  }
}
