package dev.lockstep.sql.runtime.index;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.inverted.InvertedIndex;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;

/**
 * A table with the entries of an inverted index: a term, and the rowid of a row that has it. It is
 * WITHOUT ROWID, which hides it from the update hook and from {@code last_insert_rowid()}.
 */
record Postings(SqliteWriter writer, String table) {
  void create() throws SQLException {
    writer.expectDefinition();
    writer.createInternalTable(
        "CREATE TABLE %s (term INTEGER, id INTEGER, PRIMARY KEY (term, id)) WITHOUT ROWID"
            .formatted(table));
  }

  boolean exists() throws SQLException {
    return queries().text("SELECT 1 FROM temp.pragma_table_info(?)", table) != null;
  }

  /** Replaces all entries by those of the present rows. */
  void fill(InvertedIndex index) throws SQLException {
    queries().execute("DELETE FROM " + table);
    add(index, "NOTNULL");
  }

  /**
   * Adds the entries of some rows. Sorting them first touches each page once.
   *
   * @param rowids what follows the rowid in a condition
   */
  void add(InvertedIndex index, String rowids) throws SQLException {
    try {
      queries()
          .execute(
              """
              INSERT OR IGNORE INTO %s SELECT term.value, source.id
              FROM (SELECT _rowid_ AS id, %s AS terms FROM main.%s NOT INDEXED WHERE _rowid_ %s)
                AS source CROSS JOIN temp.json_each(source.terms) AS term ORDER BY 1, 2
              """
                  .formatted(table, index.terms(), SqlNames.quoted(index.table()), rowids));
    } catch (SQLException e) {
      throw writer.causeOf(e);
    }
  }

  void renameTo(String name) throws SQLException {
    BuildTables.rename(writer, table, name);
  }

  void drop() throws SQLException {
    BuildTables.drop(writer, table);
  }

  private Queries queries() {
    return new Queries(writer.connection());
  }
}
