package dev.lockstep.replica;

import dev.lockstep.jdbc.ChangeFeed;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.text.SqlNames;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The CREATE statements of the tables and indexes that a replica copies. A table of the feed is
 * copied if it has a primary key and the user may read it.
 *
 * @param withTriggers the lower-case names of the tables that have triggers
 */
record FeedSchema(
    boolean standardMode,
    List<StoredDefinition> tables,
    List<StoredDefinition> indexes,
    Set<String> withTriggers) {

  /**
   * Reads the schema of a feed's tables from a node. Fails with an SQLSTATE of class 42 if the feed
   * does not exist or the user may not read it.
   */
  static FeedSchema read(Connection node, String feed) throws SQLException {
    Set<String> fed = readFedTables(node, feed);
    List<StoredDefinition> definitions =
        StoredDefinition.ofTypes(node, "table", "index", "trigger").stream()
            .filter(definition -> fed.contains(SqlNames.lower(definition.table())))
            .sorted(Comparator.comparing(StoredDefinition::name))
            .toList();
    List<StoredDefinition> tables = new ArrayList<>();
    for (StoredDefinition table : ofType(definitions, "table").toList()) {
      if (hasPrimaryKey(table) && mayRead(node, table.name())) {
        tables.add(table);
      }
    }
    Set<String> copied = tableNames(tables.stream());
    return new FeedSchema(
        readStandardMode(node),
        tables,
        ofType(definitions, "index")
            .filter(index -> copied.contains(SqlNames.lower(index.table())))
            .toList(),
        tableNames(ofType(definitions, "trigger")));
  }

  private static Stream<StoredDefinition> ofType(List<StoredDefinition> definitions, String type) {
    return definitions.stream().filter(definition -> definition.type().equals(type));
  }

  private static Set<String> tableNames(Stream<StoredDefinition> definitions) {
    return definitions
        .map(definition -> SqlNames.lower(definition.table()))
        .collect(Collectors.toSet());
  }

  private static Set<String> readFedTables(Connection node, String feed) throws SQLException {
    // This query fails unless the feed exists and the user may read it.
    ChangeFeed.endPosition(node, feed);
    return ChangeFeed.tables(node, feed).stream().map(SqlNames::lower).collect(Collectors.toSet());
  }

  private static boolean hasPrimaryKey(StoredDefinition table) {
    return !TableModel.of(table.sql()).clauses(TableModel.Kind.PRIMARY_KEY).isEmpty();
  }

  private static boolean mayRead(Connection node, String table) throws SQLException {
    try (Statement statement = node.createStatement()) {
      statement.execute("SELECT * FROM " + SqlNames.quoted(table) + " LIMIT 0");
      return true;
    } catch (SQLException e) {
      if (SqlState.INSUFFICIENT_PRIVILEGE.code().equals(e.getSQLState())) {
        return false;
      }
      throw e;
    }
  }

  private static boolean readStandardMode(Connection node) throws SQLException {
    try (Statement statement = node.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT 1 FROM sqlite_schema WHERE name = '" + SqlMode.TABLE + "'")) {
      return row.next();
    }
  }

  /**
   * Returns the SQL mode and all CREATE statements as one string. When this string changes, the
   * tables must be copied again.
   */
  String signature() {
    return Stream.concat(tables.stream(), indexes.stream())
        .map(StoredDefinition::sql)
        .collect(Collectors.joining(";\n", standardMode ? "standard\n" : "sqlite\n", ""));
  }
}
