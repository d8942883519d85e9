package dev.lockstep.importer.sqlite;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.FirstColumn;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/** Finds rows that violate foreign keys. */
public final class DanglingRows {
  private static final int SENTENCES_MAX = 10;

  private DanglingRows() {}

  /**
   * Finds foreign key violations and describes them for the user.
   *
   * @param checked the SQL to select the violations from: a call of {@code
   *     pragma_foreign_key_check}, optionally with a WHERE clause
   * @return one sentence for each pair of child and parent table
   */
  public static List<String> in(Statement statement, String checked) throws SQLException {
    List<String> sentences = new ArrayList<>();
    try (ResultSet rows =
        statement.executeQuery(
            "SELECT \"table\", count(*), parent, min(rowid) FROM "
                + checked
                + " GROUP BY \"table\", parent LIMIT "
                + SENTENCES_MAX)) {
      while (rows.next()) {
        long count = rows.getLong(2);
        String first = rows.getString(4);
        sentences.add(
            "table "
                + rows.getString(1)
                + ": "
                + count
                + (count == 1 ? " row refers to a row of " : " rows refer to rows of ")
                + rows.getString(3)
                + (count == 1 ? " that is not there" : " that are not there")
                + (first == null
                    ? ""
                    : (count == 1 ? ": rowid " : ", such as that with rowid ") + first));
      }
    }
    return sentences;
  }

  /** Describes the violated foreign keys from or to some tables, whose names are in lower case. */
  public static List<String> around(Connection connection, Set<String> tables) throws SQLException {
    Set<String> children = new LinkedHashSet<>();
    List<String> dangling = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      try (ResultSet keys =
          statement.executeQuery(
              "SELECT s.name, f.\"table\" FROM sqlite_schema AS s,"
                  + " pragma_foreign_key_list(s.name) AS f WHERE s.type = 'table'")) {
        while (keys.next()) {
          if (tables.contains(SqlNames.lower(keys.getString(1)))
              || tables.contains(SqlNames.lower(keys.getString(2)))) {
            children.add(keys.getString(1));
          }
        }
      }
      for (String child : children) {
        dangling.addAll(of(child, statement));
      }
    }
    return dangling.stream().map(QualifiedName::inMessage).toList();
  }

  private static List<String> of(String child, Statement statement) throws SQLException {
    try {
      return in(statement, "pragma_foreign_key_check(" + ImportSql.literal(child) + ")");
    } catch (SQLException e) {
      if (!SqlState.INSUFFICIENT_PRIVILEGE.code().equals(e.getSQLState())) {
        throw e;
      }
      // SQLite's check reads without regard to rights, so a limited user may not call it.
      return in(statement, queryOf(child, statement.getConnection()));
    }
  }

  /** Returns a query with the rows of {@code pragma_foreign_key_check}, but no rowids. */
  private static String queryOf(String child, Connection connection) throws SQLException {
    StringJoiner union = new StringJoiner(" UNION ALL ", "(", ") AS dangling");
    String keys = "SELECT DISTINCT id FROM pragma_foreign_key_list(?)";
    for (String id : FirstColumn.of(connection, keys, child)) {
      String parts = " FROM pragma_foreign_key_list(?) WHERE id = " + id + " ORDER BY seq";
      String parent = FirstColumn.of(connection, "SELECT \"table\"" + parts, child).getFirst();
      List<String> from = FirstColumn.of(connection, "SELECT \"from\"" + parts, child);
      List<String> to = FirstColumn.of(connection, "SELECT \"to\"" + parts, child);
      if (to.getFirst() == null) {
        String key = "SELECT name FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk";
        to = FirstColumn.of(connection, key, parent);
      }
      StringJoiner isSet = new StringJoiner(" AND ");
      StringJoiner matches = new StringJoiner(" AND ");
      for (int i = 0; i < from.size(); i++) {
        isSet.add("c." + ImportSql.quoted(from.get(i)) + " IS NOT NULL");
        matches.add("p." + ImportSql.quoted(to.get(i)) + " = c." + ImportSql.quoted(from.get(i)));
      }
      union.add(
          ("SELECT %s AS \"table\", %s AS parent, CAST(NULL AS BIGINT) AS rowid FROM %s AS c"
                  + " WHERE %s AND NOT EXISTS (SELECT 1 FROM %s AS p WHERE %s)")
              .formatted(
                  ImportSql.literal(child),
                  ImportSql.literal(parent),
                  QualifiedName.ofStored(child).quoted(),
                  isSet,
                  QualifiedName.ofStored(parent).quoted(),
                  matches));
    }
    return union.toString();
  }

  /** Returns the exception that rejects an import source because it violates foreign keys. */
  public static ImportException refused(String source, List<String> sentences) {
    return new ImportException(
        source
            + " has rows that violate its foreign keys (--accept-dangling-rows accepts them):\n  "
            + String.join("\n  ", sentences));
  }
}
