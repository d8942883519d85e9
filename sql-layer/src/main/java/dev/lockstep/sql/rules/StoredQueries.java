package dev.lockstep.sql.rules;

import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.StatementShape;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds out which views a statement, view or trigger reads, without compiling anything. Every token
 * that equals a view's name counts, so there may be too many.
 */
final class StoredQueries {
  /** The SQL of each view, by its name in lower case. */
  private final Map<String, String> views = new HashMap<>();

  private final List<String> triggers = new ArrayList<>();

  StoredQueries(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT type = 'view', lower(name), sql FROM main.sqlite_schema"
                    + " WHERE type IN ('view', 'trigger')")) {
      while (rows.next()) {
        if (rows.getBoolean(1)) {
          views.put(rows.getString(2), rows.getString(3));
        } else {
          triggers.add(rows.getString(3));
        }
      }
    }
  }

  /** Returns the SQL of the view with this lower-case name, or null. */
  String view(String name) {
    return views.get(name);
  }

  /** Returns the statement and the views that it reads, directly or through other views. */
  List<StatementShape> withViews(StatementShape statement) {
    List<StatementShape> found = new ArrayList<>(List.of(statement));
    Set<String> seen = new HashSet<>();
    if (statement.word(0).equals("CREATE") && statement.word(1).equals("VIEW")) {
      seen.add(SqlNames.lower(TextRules.definedName(statement)));
    }
    for (int i = 0; i < found.size(); i++) {
      namesIn(found.get(i))
          .filter(name -> views.containsKey(name) && seen.add(name))
          .forEach(name -> found.add(StatementShape.of(views.get(name))));
    }
    return found;
  }

  /** Returns the views and triggers that read a view, which need not exist yet. */
  List<StatementShape> readersOf(String view) {
    String name = SqlNames.lower(view);
    return Stream.concat(views.values().stream(), triggers.stream())
        .map(StatementShape::of)
        .filter(
            each -> withViews(each).stream().flatMap(StoredQueries::namesIn).anyMatch(name::equals))
        .toList();
  }

  private static Stream<String> namesIn(StatementShape shape) {
    return shape.tokens().stream().map(token -> SqlNames.lower(token.unquoted(shape.sql())));
  }
}
