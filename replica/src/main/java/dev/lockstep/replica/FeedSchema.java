package dev.lockstep.replica;

import dev.lockstep.jdbc.ChangeFeed;
import dev.lockstep.sql.catalog.CollationView;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.legacy.schema.SchemaNameView;
import dev.lockstep.sql.legacy.schema.SchemaView;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.function.FormatGate;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The CREATE statements of the tables and indexes that a replica copies. A table of the feed is
 * copied if the user may read it, its changes identify their rows, and this version knows all that
 * it needs.
 *
 * @param settings the views that change what queries mean. They store the default collation, and
 *     beside further schemas these and the second name of {@code public}
 * @param written the tables as their authors wrote them, by their stored forms. Only these texts
 *     tell the type of a serial key. Empty in SQLite's kind
 * @param withTriggers the lower-case names of the tables that have triggers
 */
record FeedSchema(
    boolean standardMode,
    List<StoredDefinition> settings,
    List<StoredDefinition> tables,
    Map<String, String> written,
    List<StoredDefinition> indexes,
    Set<String> withTriggers) {

  private static final Logger LOG = LoggerFactory.getLogger(FeedSchema.class);

  /** The comments with which nodes mark their own parts of a definition, or name a collation. */
  private static final Pattern MARKER =
      Pattern.compile("/\\*( ?lockstep|format \\d+: COLLATE ).*?\\*/");

  /**
   * Reads the schema of a feed's tables from a node. Fails with an SQLSTATE of class 42 if the feed
   * does not exist or the user may not read it.
   */
  static FeedSchema read(Connection node, String feed) throws SQLException {
    Set<String> fed = readFedTables(node, feed);
    List<StoredDefinition> all =
        StoredDefinition.ofTypes(node, "table", "index", "trigger", "view");
    boolean allAreLater = all.stream().anyMatch(each -> FormatGate.makesAllTablesLater(each.sql()));
    List<StoredDefinition> definitions =
        all.stream()
            .filter(definition -> fed.contains(SqlNames.lower(definition.table())))
            .toList();
    Set<String> withTriggers = tableNames(ofType(definitions, "trigger"));
    Set<String> later =
        tableNames(
            definitions.stream()
                .filter(each -> allAreLater || FormatGate.isOfLaterVersion(each.sql())));
    List<StoredDefinition> tables = new ArrayList<>();
    for (StoredDefinition table : ofType(definitions, "table").toList()) {
      if (!identifiesRows(table, withTriggers)) {
        LOG.warn(
            "nodes answer for table {} of feed {}, because it has no primary key, but a trigger or"
                + " a column _rowid_",
            table.name(),
            feed);
      } else if (later.contains(SqlNames.lower(table.name()))) {
        LOG.warn(
            "nodes answer for table {} of feed {}, because it needs a later version",
            table.name(),
            feed);
      } else if (mayRead(node, table.name())) {
        tables.add(table);
      }
    }
    Set<String> copied = tableNames(tables.stream());
    boolean standardMode = readStandardMode(node);
    return new FeedSchema(
        standardMode,
        Stream.concat(
                schemasIn(all).stream(), ofType(all, "view").filter(FeedSchema::isDefaultCollation))
            .toList(),
        tables,
        standardMode ? readWritten(node, tables) : Map.of(),
        ofType(definitions, "index")
            .filter(index -> copied.contains(SqlNames.lower(index.table())))
            .toList(),
        withTriggers);
  }

  private static List<StoredDefinition> schemasIn(List<StoredDefinition> all) {
    return all.stream().noneMatch(each -> SchemaView.schemaIn(each) != null)
        ? List.of()
        : ofType(all, "view")
            .filter(each ->
                SchemaView.schemaIn(each) != null || each.name().equals(SchemaNameView.NAME))
            .toList();
  }

  private static boolean isDefaultCollation(StoredDefinition view) {
    CollationView collation = CollationView.of(view);
    return collation != null && collation.name().equals(CollationView.DEFAULT);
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
    // A node announces the changes of a feed by its stored name, so schema.feed would get none.
    try (Statement statement = node.createStatement()) {
      statement.execute("SELECT 1 FROM main." + SqlNames.quoted(feed) + " LIMIT 0");
    }
    // This query fails unless the feed exists and the user may read it.
    ChangeFeed.endPosition(node, feed);
    return ChangeFeed.tables(node, feed).stream().map(SqlNames::lower).collect(Collectors.toSet());
  }

  /** Without a key, a row is found by its old values, which a trigger may have changed. */
  private static boolean identifiesRows(StoredDefinition table, Set<String> withTriggers) {
    return !TableModel.of(table.sql()).clauses(TableModel.Kind.PRIMARY_KEY).isEmpty()
        || !(withTriggers.contains(SqlNames.lower(table.name()))
            || SqlNames.lower(table.sql()).contains(CopiedTable.ROWID));
  }

  /** Returns false without the right, and for a materialized view that is not populated. */
  private static boolean mayRead(Connection node, String table) throws SQLException {
    // In PostgreSQL's kind, a failed statement aborts its transaction.
    Savepoint before = node.getAutoCommit() ? null : node.setSavepoint();
    try (Statement statement = node.createStatement()) {
      statement.execute("SELECT * FROM main." + SqlNames.quoted(table) + " LIMIT 0");
      return true;
    } catch (SQLException e) {
      if (SqlState.INSUFFICIENT_PRIVILEGE.code().equals(e.getSQLState())
          || SqlState.NOT_IN_PREREQUISITE_STATE.code().equals(e.getSQLState())) {
        if (before != null) {
          node.rollback(before);
        }
        return false;
      }
      throw e;
    }
  }

  private static Map<String, String> readWritten(Connection node, List<StoredDefinition> tables)
      throws SQLException {
    Map<String, String> byName = new HashMap<>();
    try (Statement statement = node.createStatement();
        ResultSet row =
            statement.executeQuery("SELECT name, sql FROM sqlite_schema WHERE type = 'table'")) {
      while (row.next()) {
        byName.put(row.getString(1), row.getString(2));
      }
    }
    return tables.stream()
        .collect(
            Collectors.toMap(
                StoredDefinition::sql, table -> byName.getOrDefault(table.name(), table.sql())));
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
   * Returns the SQL mode and the definitions of the settings and tables as one string. When this
   * string changes, the tables must be copied again.
   */
  String signature() {
    Stream<String> stored =
        Stream.concat(settings.stream(), tables.stream()).map(StoredDefinition::sql);
    return Stream.concat(stored, written.values().stream())
        .map(FeedSchema::withoutComments)
        .sorted()
        .collect(Collectors.joining(";\n", standardMode ? "standard\n" : "sqlite\n", ""));
  }

  /** Whether one of the tables has this definition, apart from the user's comments. */
  boolean hasTable(String sql) {
    return tables.stream()
        .map(table -> withoutComments(table.sql()))
        .anyMatch(withoutComments(sql)::equals);
  }

  private static String withoutComments(String sql) {
    return Stream.concat(
            SqlTokens.of(sql).stream().map(token -> sql.substring(token.start(), token.end())),
            MARKER.matcher(sql).results().map(MatchResult::group))
        .collect(Collectors.joining(" "));
  }
}
