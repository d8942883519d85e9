package dev.lockstep.sql.runtime.index;

import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.ReplacedFunctions;
import dev.lockstep.sql.runtime.function.StatementContext;
import dev.lockstep.sql.runtime.inverted.InvertedIndex;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.sqlite.SQLiteConnection;

/**
 * What the entries of a new index consist of. SQLite itself tells, from an empty copy of the table.
 *
 * @param definition the index's text as SQLite would store it
 * @param rowid a name by which the table's rowid can be read
 * @param condition the WHERE clause of a partial index, or null
 */
record IndexLayout(
    String name,
    String definition,
    boolean unique,
    String table,
    String tableDefinition,
    String rowid,
    List<Key> keys,
    String condition) {

  /** One column of the index. */
  record Key(String expression, String collation, boolean descending) {}

  /** Returns null unless the index declares an inverted one. */
  InvertedIndex inverted() {
    return InvertedIndex.of(definition);
  }

  /** Returns the layout, or null if the statement is invalid or its table has no usable rowid. */
  static IndexLayout of(String createIndex, Connection database) throws SQLException {
    Words words = Words.of(createIndex);
    int open = firstParenthesis(words);
    String table =
        open < 1
            ? null
            : new Queries(database)
                .text(
                    "SELECT sql FROM main.sqlite_schema WHERE type = 'table' AND rootpage > 0"
                        + " AND name = ? COLLATE NOCASE",
                    words.unquoted(open - 1));
    return table == null ? null : of(createIndex, table);
  }

  /** Returns the layout for a table with the given definition, or null. */
  static IndexLayout of(String createIndex, String table) throws SQLException {
    StatementContext context = new StatementContext();
    context.begin(0, 0, 0);
    try (SQLiteConnection copy = Connections.memory();
        ReplacedFunctions unused =
            ReplacedFunctions.register(copy, context, ReplacedFunctions.Session.OF_THE_CLIENT)) {
      Queries queries = new Queries(copy);
      queries.execute(table);
      queries.execute(createIndex);
      return read(queries, table);
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      return null;
    }
  }

  private static IndexLayout read(Queries copy, String tableDefinition) throws SQLException {
    String[] index =
        copy.rows("SELECT name, tbl_name, sql FROM sqlite_schema WHERE type = 'index' AND sql > ''")
            .get(0);
    String rowid = rowidOf(index[1], copy);
    if (rowid == null) {
      return null;
    }
    Words words = Words.of(index[2]);
    int open = firstParenthesis(words);
    int close = words.close(open);
    List<Words.Range> items = words.items(open + 1, close);
    List<Key> keys = new ArrayList<>();
    for (String[] key :
        copy.rows(
            "SELECT name, coll, \"desc\" FROM pragma_index_xinfo(?) WHERE \"key\" ORDER BY seqno",
            index[0])) {
      Words.Range item = items.get(keys.size());
      int end = words.isOneOf(item.end() - 1, "ASC", "DESC") ? item.end() - 1 : item.end();
      String expression = key[0] == null ? words.text(item.begin(), end) : SqlNames.quoted(key[0]);
      keys.add(new Key(expression, key[1], key[2].equals("1")));
    }
    return new IndexLayout(
        index[0],
        index[2],
        words.are(1, "UNIQUE"),
        index[1],
        tableDefinition,
        rowid,
        keys,
        words.are(close + 1, "WHERE") ? words.text(close + 2, words.size()) : null);
  }

  private static String rowidOf(String table, Queries copy) throws SQLException {
    if (copy.text("SELECT 1 FROM pragma_table_list(?) WHERE wr", table) != null) {
      return null;
    }
    List<String> columns =
        copy.rows("SELECT lower(name) FROM pragma_table_xinfo(?)", table).stream()
            .map(row -> row[0])
            .toList();
    return Stream.of("rowid", "_rowid_", "oid")
        .filter(name -> !columns.contains(name))
        .findFirst()
        .orElse(null);
  }

  private static int firstParenthesis(Words words) {
    return IntStream.range(0, words.size())
        .filter(i -> words.isSymbol(i, '('))
        .findFirst()
        .orElse(-1);
  }
}
