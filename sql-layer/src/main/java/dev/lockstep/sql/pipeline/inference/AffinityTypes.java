package dev.lockstep.sql.pipeline.inference;

import dev.lockstep.sql.pipeline.inference.StatementTypes.ResultColumn;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks SQLite for the types of a query's result columns. To do so, briefly creates a view of the
 * query in a scratch database with the same schema, and reads the view's column types.
 */
public final class AffinityTypes {
  private static final String VIEW = "lockstep_types";

  private AffinityTypes() {}

  /**
   * Returns the query's columns, or null if SQLite cannot create a view of the query.
   *
   * @param copy a scratch database with the same schema
   */
  public static List<ResultColumn> columns(Connection copy, String query) {
    try (Statement statement = copy.createStatement()) {
      statement.execute("CREATE VIEW " + VIEW + " AS " + withoutParameters(query));
      try {
        return columns(copy);
      } finally {
        statement.execute("DROP VIEW " + VIEW);
      }
    } catch (SQLException e) {
      return null;
    }
  }

  private static String withoutParameters(String query) {
    EditedText text = new EditedText(query);
    for (SqlToken token : SqlTokens.of(query)) {
      boolean end = token.isSymbol(query, ';');
      if (token.type() == SqlToken.Type.VARIABLE || end) {
        text.replace(new Span(token.start(), token.end()), end ? "" : "NULL");
      }
    }
    return text.current();
  }

  private static List<ResultColumn> columns(Connection copy) throws SQLException {
    List<ResultColumn> columns = new ArrayList<>();
    try (PreparedStatement statement =
            copy.prepareStatement(
                "SELECT type FROM pragma_table_xinfo('" + VIEW + "') ORDER BY cid");
        ResultSet row = statement.executeQuery()) {
      while (row.next()) {
        columns.add(column(row.getString(1)));
      }
    }
    return columns;
  }

  /** Returns a result column for a type name reported by SQLite: a declared type or an affinity. */
  public static ResultColumn column(String name) {
    ValueType type =
        switch (name == null ? "" : name) {
          case "", "BLOB" -> ValueType.ANY;
          case "INT" -> ValueType.BIGINT;
          case "NUM" -> ValueType.NUMERIC;
          case "REAL" -> ValueType.REAL;
          case "TEXT" -> ValueType.TEXT;
          default -> ValueType.declared(name);
        };
    return new ResultColumn(type, Nullability.UNKNOWN, false);
  }
}
