package dev.lockstep.sql.runtime.connection;

import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether SQLite may reuse a statement's query plan for new parameter values. An instance
 * is valid until the schema or the statistics change.
 *
 * <p>SQLite notes which parameters have influenced a plan, and recompiles the statement when one of
 * them changes. Those notes can be incomplete if the planner looks at one parameter only for
 * certain values of another. That happens with partial indexes and with the samples in {@code
 * sqlite_stat4}. For example, SQLite 3.54.1 keeps using an index {@code WHERE a = 5 AND b = 7}
 * after the parameter for {@code b} has become 8, and returns wrong rows.
 *
 * <p>It also happens with a subquery that only some plans compile. SQLite 3.54.1 overlooks a new
 * LIMIT or pattern there, if it has already noted that parameter for a comparison elsewhere.
 *
 * <p>Only nodes that have the statement in their cache make this check, so the check must have no
 * visible effect. It therefore searches the SQL text for table names: an EXPLAIN of a write would
 * reset {@code changes()} to 0. Triggers need no search, because they cannot have parameters.
 */
final class PlanReuse {
  private static final String HAS_PARTIAL_INDEX = "type = 'index' AND sql LIKE '%where%'";

  /**
   * An SQL condition on {@code sqlite_schema} that selects the indexes for which ANALYZE has stored
   * sample keys in {@code sqlite_stat4}. Like SQLite, it matches by index name. The samples of a
   * WITHOUT ROWID table are stored under the table's name.
   */
  private static final String HAS_SAMPLES =
      "name COLLATE NOCASE IN (SELECT idx FROM main.sqlite_stat4)";

  /**
   * The keywords after which SQLite may compile a parameter's value into the query plan as a
   * constant, as in {@code LIMIT ?}.
   */
  private static final Set<String> INLINING = Set.of("limit", "like", "glob");

  /**
   * SQLite records for each parameter whether its value influenced the query plan. All parameters
   * with this number or higher share a single flag.
   */
  private static final int FIRST_SHARED_NUMBER = 32;

  private final Connection connection;

  /**
   * The lower-case names of the tables whose query plans must not be reused, and of the views on
   * them. These tables have a partial index, or samples in {@code sqlite_stat4}.
   */
  private Set<String> unsafeNames;

  PlanReuse(Connection connection) {
    this.connection = connection;
  }

  /**
   * Returns whether this statement's query plan can be reused with new parameter values. True if
   * SQLite reliably detects when the values need a different plan.
   */
  boolean isSafeFor(String sql) throws SQLException {
    if (mayInlineInSubquery(sql) && sharesParameterNotes(sql)) {
      return false;
    }
    try {
      if (unsafeNames == null) {
        unsafeNames = findUnsafeNames();
      }
      return !mentions(sql, unsafeNames);
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      // The schema lookup failed, so just treat the plan as not reusable. Only nodes that have
      // cached the statement run this lookup, so failing the statement would make replicas diverge.
      return false;
    }
  }

  private static boolean mayInlineInSubquery(String sql) {
    int depth = 0;
    boolean hasSubquery = false;
    for (SqlToken token : SqlTokens.of(sql)) {
      if (token.isSymbol(sql, '(')) {
        depth++;
      } else if (token.isSymbol(sql, ')')) {
        depth--;
      } else if (depth > 0 && token.isName()) {
        hasSubquery |= token.isWord(sql, "SELECT");
        if (hasSubquery && INLINING.contains(SqlNames.lower(token.unquoted(sql)))) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns whether two placeholders in the SQL may share the flag with which SQLite records that a
   * parameter influenced the plan. They do if they have the same number, or if both numbers are 32
   * or higher. Any named parameter is assumed to share a flag.
   */
  private static boolean sharesParameterNotes(String sql) {
    Set<Integer> notes = new HashSet<>();
    int greatest = 0;
    for (SqlToken token : SqlTokens.of(sql)) {
      if (token.type() != SqlToken.Type.VARIABLE) {
        continue;
      }
      String text = token.unquoted(sql);
      if (!text.matches("\\?\\d{0,9}")) {
        return true;
      }
      int number = text.equals("?") ? greatest + 1 : Integer.parseInt(text.substring(1));
      greatest = Math.max(greatest, number);
      if (!notes.add(Math.min(number, FIRST_SHARED_NUMBER))) {
        return true;
      }
    }
    return false;
  }

  private Set<String> findUnsafeNames() throws SQLException {
    Set<String> names = new HashSet<>(definitions(HAS_PARTIAL_INDEX).keySet());
    if (!definitions("name = 'sqlite_stat4'").isEmpty()) {
      names.addAll(definitions(HAS_SAMPLES).keySet());
    }
    Map<String, String> views = definitions("type = 'view'");
    for (int known = 0; known < names.size(); ) {
      known = names.size();
      for (Map.Entry<String, String> view : views.entrySet()) {
        if (mentions(view.getValue(), names)) {
          names.add(view.getKey());
        }
      }
    }
    return names;
  }

  /**
   * Returns whether the SQL contains one of the given lower-case names as a token. String literals
   * are included, because SQLite accepts {@code 'orders'} as a table name.
   */
  private static boolean mentions(String sql, Set<String> names) {
    SqlTokens tokens = new SqlTokens(sql);
    for (SqlToken token = tokens.next(); token != null; token = tokens.next()) {
      if (names.contains(SqlNames.lower(token.unquoted(sql)))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Reads the rows of {@code sqlite_schema} that match an SQL condition. Returns their CREATE
   * statements, keyed by the lower-case name of the table or view to which they belong.
   */
  private Map<String, String> definitions(String condition) throws SQLException {
    String sql = "SELECT tbl_name, sql FROM main.sqlite_schema WHERE " + condition;
    Map<String, String> definitions = new HashMap<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        definitions.put(SqlNames.lower(rows.getString(1)), rows.getString(2));
      }
    }
    return definitions;
  }
}
