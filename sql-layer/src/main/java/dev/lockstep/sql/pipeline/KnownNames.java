package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.system.SystemTable;
import dev.lockstep.sql.syntax.text.NearestNames;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** Looks up existing table, column and other names to suggest in place of an unknown name. */
final class KnownNames {
  /** The most tables per statement whose columns are considered. */
  private static final int TABLES_MAX = 32;

  private static final Set<String> VERBS =
      Set.of(
          "SELECT",
          "INSERT",
          "UPDATE",
          "DELETE",
          "REPLACE",
          "VALUES",
          "WITH",
          "CREATE",
          "ALTER",
          "DROP",
          "PRAGMA",
          "EXPLAIN",
          "BEGIN",
          "COMMIT",
          "ROLLBACK",
          "SAVEPOINT",
          "RELEASE",
          "VACUUM",
          "ANALYZE",
          "REINDEX");

  private static final String TABLES =
      "SELECT l.name FROM pragma_table_list AS l WHERE l.schema = 'main' AND l.type <> 'shadow'"
          + " AND substr(lower(l.name), 1, 16) <> 'sqlite_lockstep_'";

  private final Connection connection;

  KnownNames(Connection connection) {
    this.connection = connection;
  }

  /** Returns the existing names most similar to the unknown name. */
  List<String> meant(UnknownName unknown, StatementShape shape) throws SQLException {
    List<String> known =
        switch (unknown.kind()) {
          case TABLE -> tables(unknown, shape);
          case COLUMN -> columns(unknown, shape);
          case FUNCTION -> query("SELECT DISTINCT name FROM pragma_function_list");
          case INDEX -> query("SELECT name FROM sqlite_schema WHERE type = 'index'");
          case TRIGGER -> query("SELECT name FROM sqlite_schema WHERE type = 'trigger'");
          case COLLATION -> query("SELECT name FROM pragma_collation_list");
          case OTHER -> List.of();
        };
    return NearestNames.nearest(unknown.lastPart(), known);
  }

  /** Returns the SQL verbs most similar to a statement's misspelt first word. */
  static List<String> verbsLike(String word) {
    return VERBS.contains(SqlNames.upper(word)) ? List.of() : NearestNames.nearest(word, VERBS);
  }

  private List<String> tables(UnknownName unknown, StatementShape shape) throws SQLException {
    if (SqlNames.lower(unknown.name()).startsWith(SystemTable.SCHEMA + ".")) {
      return Arrays.stream(SystemTable.values()).map(SystemTable::sqlName).toList();
    }
    List<String> names = new ArrayList<>(query(TABLES));
    for (int i = 0; i + 1 < shape.tokens().size(); i++) {
      // Also suggest the names of common table expressions: "name AS" or "name(columns)".
      boolean named = shape.word(i + 1).equals("AS") || shape.isSymbol(i + 1, '(');
      if (shape.tokens().get(i).isName() && shape.word(0).equals("WITH") && named) {
        names.add(shape.text(i));
      }
    }
    return names;
  }

  private List<String> columns(UnknownName unknown, StatementShape shape) throws SQLException {
    List<String> names = new ArrayList<>();
    int taken = 0;
    for (String table : query(TABLES)) {
      boolean used =
          unknown.table() == null ? names(shape, table) : SqlNames.same(table, unknown.table());
      if (used && taken < TABLES_MAX) {
        taken++;
        names.addAll(columns(table, "main"));
      }
    }
    for (SystemTable table : SystemTable.values()) {
      if (names(shape, table.sqlName())) {
        // columns() returns an empty list if the system schema is not attached.
        names.addAll(columns(table.sqlName(), SystemTable.SCHEMA));
      }
    }
    return names;
  }

  private static boolean names(StatementShape shape, String table) {
    for (SqlToken token : shape.tokens()) {
      if (token.isName() && SqlNames.same(token.unquoted(shape.sql()), table)) {
        return true;
      }
    }
    return false;
  }

  private List<String> columns(String table, String schema) throws SQLException {
    try {
      return query("SELECT name FROM pragma_table_xinfo(?, ?) WHERE hidden <> 1", table, schema);
    } catch (SQLException failure) {
      if (SqlErrors.classify(failure).isStatementError()) {
        // A view that no longer compiles has no columns to suggest.
        return List.of();
      }
      throw failure;
    }
  }

  private List<String> query(String sql, String... parameters) throws SQLException {
    List<String> values = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setString(i + 1, parameters[i]);
      }
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          values.add(rows.getString(1));
        }
      }
    }
    return values;
  }
}
