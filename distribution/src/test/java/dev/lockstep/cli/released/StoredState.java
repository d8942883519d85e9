package dev.lockstep.cli.released;

import dev.lockstep.server.state.StateDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The user's objects in a node's data directory, as SQLite alone reads them.
 *
 * @param forms the definition of each object
 * @param rows the rows of each table, as sorted SQL literals
 */
record StoredState(Map<String, String> forms, Map<String, List<String>> rows) {
  private static final String OBJECTS =
      "SELECT name, sql, type = 'table' FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*'";

  static StoredState of(Path data) throws IOException, SQLException {
    StoredState stored = new StoredState(new TreeMap<>(), new TreeMap<>());
    try (Connection sqlite = open(data);
        Statement statement = sqlite.createStatement();
        ResultSet object = statement.executeQuery(OBJECTS)) {
      while (object.next()) {
        String name = object.getString(1);
        stored.forms.put(name, object.getString(2));
        if (object.getBoolean(3)) {
          stored.rows.put(name, rowsOf(sqlite, name));
        }
      }
    }
    return stored;
  }

  /** Opens the SQLite file in a node's data directory. */
  static Connection open(Path data) throws IOException, SQLException {
    Path state = StateDirectory.numberedIn(data.resolve("shop/state")).getLast();
    return DriverManager.getConnection("jdbc:sqlite:" + state.resolve(StateDirectory.FILE));
  }

  /** Leaves out virtual columns, which are not stored, and may need functions of Lockstep. */
  private static List<String> rowsOf(Connection sqlite, String table) throws SQLException {
    String columns =
        Check.run(
                sqlite,
                "SELECT name FROM pragma_table_xinfo('%s') WHERE hidden IN (0, 3)".formatted(table))
            .stream()
            .map("quote(\"%s\")"::formatted)
            .collect(Collectors.joining(", "));
    return Check.run(sqlite, "SELECT %s FROM \"%s\" NOT INDEXED".formatted(columns, table)).stream()
        .sorted()
        .toList();
  }
}
