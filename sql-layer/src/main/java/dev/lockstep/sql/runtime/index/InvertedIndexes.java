package dev.lockstep.sql.runtime.index;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.inverted.InvertedIndex;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Keeps the postings and the triggers of all inverted indexes in line with their declarations. The
 * invariant: if a table of postings exists, it has all terms of all rows. It may have further ones.
 *
 * <p>All state is in the database and its TEMP schema, and rolls back with the transaction.
 * Confined to the writer's thread.
 */
public final class InvertedIndexes {
  private final SqliteWriter writer;
  private final Queries queries;

  public InvertedIndexes(SqliteWriter writer) {
    this.writer = writer;
    this.queries = new Queries(writer.connection());
  }

  /** Returns the declared indexes whose table has a rowid, ordered by name. */
  public List<InvertedIndex> declared() throws SQLException {
    List<InvertedIndex> indexes = new ArrayList<>();
    for (String sql :
        texts(
            "SELECT sql FROM main.sqlite_schema WHERE type = 'index' AND instr(sql, ?) ORDER BY"
                + " name",
            InvertedIndex.MARK)) {
      InvertedIndex index = InvertedIndex.of(sql);
      if (index != null && hasRowid(index.table())) {
        indexes.add(index);
      }
    }
    return indexes;
  }

  private boolean hasRowid(String table) throws SQLException {
    return columnsOf(table).stream().noneMatch(column -> SqlNames.same(column, "_rowid_"))
        && texts("SELECT 1 FROM temp.pragma_table_list(?) WHERE wr", table).isEmpty();
  }

  /** Installs the triggers on a newly opened connection. */
  public void install() throws SQLException {
    Set<String> stored = storedPostings();
    if (!stored.isEmpty()) {
      renewTriggers(declared().stream().filter(each -> stored.contains(each.postings())).toList());
    }
  }

  /**
   * Call before a definition. Returns the indexes whose entries stay right, although the definition
   * may give their table or columns other names.
   */
  public List<InvertedIndex> beforeDefinition(String sql) throws SQLException {
    Words words = Words.of(sql);
    int action = words.afterName(2);
    return words.are(0, "ALTER", "TABLE") && words.are(action, "RENAME") ? declared() : List.of();
  }

  /**
   * Call after a definition, with the result of {@link #beforeDefinition}.
   *
   * @return whether this has changed the schema
   */
  public boolean afterDefinition(String sql, List<InvertedIndex> renamed) throws SQLException {
    boolean hasChanged = reconcile(renamed);
    Words words = Words.of(sql);
    if (words.are(0, "REINDEX")) {
      String name = words.unquoted(words.size() - 1);
      for (InvertedIndex index : declared()) {
        if (words.size() == 1
            || SqlNames.same(name, index.name())
            || SqlNames.same(name, index.table())) {
          new Postings(writer, index.postings()).fill(index);
        }
      }
    }
    return hasChanged;
  }

  /** Builds the postings that are missing, and drops those that no index declares. */
  public void reconcile() throws SQLException {
    reconcile(List.of());
  }

  private boolean reconcile(List<InvertedIndex> renamed) throws SQLException {
    List<InvertedIndex> indexes = declared();
    Set<String> surplus = storedPostings();
    if (indexes.isEmpty() && surplus.isEmpty()) {
      return false;
    }
    indexes.forEach(index -> surplus.remove(index.postings()));
    boolean hasChanged = renewTriggers(indexes) || !surplus.isEmpty();
    for (InvertedIndex index : indexes) {
      Postings postings = new Postings(writer, index.postings());
      if (!postings.exists()) {
        hasChanged = true;
        InvertedIndex former =
            renamed.stream()
                .filter(each -> each.name().equals(index.name()))
                .findAny()
                .orElse(null);
        if (former != null && surplus.remove(former.postings())) {
          new Postings(writer, former.postings()).renameTo(index.postings());
        } else {
          postings.create();
          postings.fill(index);
        }
      }
    }
    for (String table : surplus) {
      new Postings(writer, table).drop();
    }
    return hasChanged;
  }

  /** Fills all postings anew, because VACUUM may have given rows other rowids. Commits. */
  public void afterVacuum() throws SQLException {
    for (InvertedIndex index : declared()) {
      Postings postings = new Postings(writer, index.postings());
      if (postings.exists()) {
        writer.control("BEGIN IMMEDIATE");
        try {
          postings.fill(index);
          writer.control("COMMIT");
        } catch (SQLException | RuntimeException | Error failure) {
          rollBackAfter(failure);
          throw failure;
        }
      }
    }
  }

  private void rollBackAfter(Throwable failure) {
    try {
      writer.control("ROLLBACK");
    } catch (SQLException alreadyRolledBack) {
      failure.addSuppressed(alreadyRolledBack);
    }
  }

  /** Returns whether any trigger was dropped or created. */
  private boolean renewTriggers(List<InvertedIndex> indexes) throws SQLException {
    Map<String, String> missing = new TreeMap<>();
    for (InvertedIndex index : indexes) {
      missing.putAll(
          new PostingTriggers(index, columnsOf(index.table()), !hasBeforeUpdate(index.table()))
              .definitions());
    }
    List<String> changes = new ArrayList<>();
    for (String[] trigger :
        queries.rows(
            "SELECT name, sql FROM temp.sqlite_schema WHERE name GLOB ? ORDER BY name",
            PostingTriggers.PREFIX + "*")) {
      String wanted = missing.get(trigger[0]);
      if (wanted != null && trigger[1].endsWith(wanted)) {
        missing.remove(trigger[0]);
      } else {
        changes.add("DROP TRIGGER temp." + trigger[0]);
      }
    }
    missing.forEach((name, rest) -> changes.add("CREATE TEMP TRIGGER " + name + " " + rest));
    for (String change : changes) {
      writer.expectDefinition();
      queries.execute(change);
    }
    return !changes.isEmpty();
  }

  /** Whether the table has a trigger that runs before an UPDATE, and may write. */
  private boolean hasBeforeUpdate(String table) throws SQLException {
    for (String sql :
        texts(
            "SELECT sql FROM main.sqlite_schema WHERE type = 'trigger'"
                + " AND tbl_name = ? COLLATE NOCASE",
            table)) {
      Words words = Words.of(sql);
      int event = words.afterName(2) + (words.are(words.afterName(2), "BEFORE") ? 1 : 0);
      if (!words.isOneOf(event, "AFTER", "INSERT", "DELETE")
          && IntStream.range(event + 1, words.size())
              .anyMatch(i -> words.isOneOf(i, "INSERT", "REPLACE", "UPDATE", "DELETE"))) {
        return true;
      }
    }
    return false;
  }

  private Set<String> storedPostings() throws SQLException {
    return new TreeSet<>(
        texts(
            "SELECT name FROM main.sqlite_schema WHERE name GLOB ?",
            InternalTables.POSTINGS_PREFIX + "*"));
  }

  private List<String> columnsOf(String table) throws SQLException {
    return texts("SELECT name FROM temp.pragma_table_xinfo(?, 'main') ORDER BY cid", table);
  }

  private List<String> texts(String query, String parameter) throws SQLException {
    return queries.rows(query, parameter).stream().map(row -> row[0]).toList();
  }
}
