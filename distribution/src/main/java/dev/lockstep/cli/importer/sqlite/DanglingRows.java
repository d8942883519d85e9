package dev.lockstep.cli.importer.sqlite;

import dev.lockstep.cli.importer.core.ImportException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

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

  /** Returns the exception that rejects an import source because it violates foreign keys. */
  static ImportException refused(String source, List<String> sentences) {
    return new ImportException(
        source
            + " has rows that violate its foreign keys (--accept-dangling-rows accepts them):\n  "
            + String.join("\n  ", sentences));
  }
}
