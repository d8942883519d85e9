package dev.lockstep.sql.facts.determinism;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.stream.IntStream;

/**
 * Refuses uses of FTS5 after which a write reports a damaged file. The leader runs such a write
 * before it enters the log, and would give up its own state.
 */
public final class FullTextRules {
  private FullTextRules() {}

  public static void check(StatementShape shape, Connection connection)
      throws StatementException, SQLException {
    if (keepsOnlyUnindexed(shape) && turnsOn(shape, "L", "LOCALE")) {
      throw Refusal.unsupported("SQLite cannot combine contentless_unindexed with locale");
    }
    if (shape.word(0).equals("ALTER") && !TextRules.definedName(shape).isEmpty()) {
      checkRename(shape.text(shape.isSymbol(3, '.') ? 4 : 2), connection);
    }
  }

  private static void checkRename(String table, Connection connection)
      throws StatementException, SQLException {
    try (PreparedStatement query =
        connection.prepareStatement(
            "SELECT sql FROM main.sqlite_schema WHERE type = 'table' AND name = ? COLLATE"
                + " NOCASE")) {
      query.setString(1, table);
      try (ResultSet row = query.executeQuery()) {
        if (row.next() && keepsOnlyUnindexed(StatementShape.of(row.getString(1)))) {
          throw Refusal.unsupported(
              "SQLite cannot rename a table with contentless_unindexed; create a new one");
        }
      }
    }
  }

  private static boolean keepsOnlyUnindexed(StatementShape create) {
    return create.word(1).equals("VIRTUAL")
        && turnsOn(create, "CONTENTLESS_U", "CONTENTLESS_UNINDEXED");
  }

  /** Whether an option is set to 1. FTS5 accepts every abbreviation down to {@code shortest}. */
  private static boolean turnsOn(StatementShape create, String shortest, String option) {
    return IntStream.range(0, create.tokens().size())
        .filter(i -> create.word(i).startsWith(shortest) && option.startsWith(create.word(i)))
        .anyMatch(i -> create.isSymbol(i + 1, '=') && create.text(i + 2).equals("1"));
  }
}
