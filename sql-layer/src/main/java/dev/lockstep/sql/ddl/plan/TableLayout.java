package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * How SQLite stores a table, found by loading its definition into an empty database. SQLite does
 * not check what is written to {@code sqlite_schema}. A definition that it cannot load, or that
 * describes other columns or indexes than the file has, would damage the database on all nodes.
 *
 * @param facts one text for each column of the table and of its automatic indexes
 */
record TableLayout(List<String> facts) {
  private static final String FACTS =
      """
      SELECT json_array(cid, name, pk, hidden) FROM temp.pragma_table_xinfo(?1, 'main')
      UNION ALL
      SELECT json_array(i.name, c.seqno, c.cid, c.desc, upper(c.coll))
      FROM temp.pragma_index_list(?1, 'main') AS i, temp.pragma_index_xinfo(i.name, 'main') AS c
      ORDER BY 1
      """;

  /** Loads a CREATE TABLE statement, and throws if SQLite would take it for damage. */
  static TableLayout of(String table, String definition)
      throws InvalidStatementException, SQLException {
    try (Connection empty = DriverManager.getConnection("jdbc:sqlite::memory:")) {
      store(empty, table, definition);
      return read(empty, table);
    } catch (SQLException e) {
      if (!SqlErrors.isDamage(e)) {
        throw e;
      }
      String message = SqlErrors.classify(e).error().message();
      SqlState state =
          message.contains("no such column") ? SqlState.UNDEFINED_COLUMN : SqlState.SYNTAX_ERROR;
      throw new InvalidStatementException(state.code(), "the change would leave a " + message);
    }
  }

  private static void store(Connection empty, String table, String definition) throws SQLException {
    try (Statement statement = empty.createStatement()) {
      statement.execute("CREATE TABLE placeholder (a)");
      statement.execute("PRAGMA writable_schema = ON");
      try (PreparedStatement update =
          empty.prepareStatement("UPDATE sqlite_schema SET name = ?1, tbl_name = ?1, sql = ?2")) {
        update.setString(1, table);
        update.setString(2, definition);
        update.execute();
      }
      statement.execute("PRAGMA writable_schema = RESET");
    }
  }

  private static TableLayout read(Connection connection, String table) throws SQLException {
    List<String> facts = new ArrayList<>();
    try (PreparedStatement query = connection.prepareStatement(FACTS)) {
      query.setString(1, table);
      try (ResultSet row = query.executeQuery()) {
        while (row.next()) {
          facts.add(row.getString(1));
        }
      }
    }
    return new TableLayout(facts);
  }
}
