package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ForeignKey;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.Set;
import java.util.stream.Collectors;

/** Translates {@code TRUNCATE [TABLE] name [CONTINUE IDENTITY]} to DELETE. */
public final class Truncation {
  private static final String GUARD_START = " WHERE (SELECT CASE WHEN NOT foreign_keys THEN 1";
  private static final String GUARD_END = " ELSE 1 END FROM pragma_foreign_keys)";

  private Truncation() {}

  /**
   * Returns the DELETE with a WHERE clause that raises an error if a foreign key action, such as ON
   * DELETE CASCADE, would change another table. Returns null if no foreign key has such an action.
   */
  public static String guarded(String delete, Catalog catalog) throws SQLException {
    String table = ((StatementTree.Delete) SqlParser.tryParse(delete)).target().table();
    StringBuilder cases = new StringBuilder();
    for (ForeignKey reference : catalog.referencesTo(table)) {
      String child = reference.child();
      if (!SqlNames.same(child, table)
          && !Set.of("NO ACTION", "RESTRICT").contains(reference.onDelete())) {
        String refers =
            reference.columns().stream()
                .map(column -> Words.name(column) + " NOT NULL")
                .collect(Collectors.joining(" AND "));
        String message =
            "TRUNCATE would change rows of %s that refer to %s; truncate %s first, or use DELETE"
                .formatted(child, table, child);
        cases.append(
            " WHEN EXISTS (SELECT 1 FROM %s WHERE %s) THEN %s"
                .formatted(
                    Words.name(child),
                    refers,
                    TableDefinition.error(SqlState.FOREIGN_KEY_VIOLATION.code(), message)));
      }
    }
    return cases.isEmpty() ? null : delete + GUARD_START + cases + GUARD_END;
  }

  public static String withoutGuard(String sql) {
    int guard = sql.endsWith(GUARD_END) ? sql.indexOf(GUARD_START) : -1;
    return guard < 0 ? sql : sql.substring(0, guard);
  }

  /** Returns the equivalent DELETE. */
  static String translate(String sql, StatementTree.Truncate truncate)
      throws UntranslatableException {
    if (truncate.tables().size() > 1 || truncate.cascades()) {
      throw new UntranslatableException(
          "several tables; truncate one table at a time without CASCADE, or use DELETE");
    }
    if (truncate.restartsIdentity()) {
      throw new InvalidStatementException(
          SqlState.NOT_SUPPORTED.code(),
          "TRUNCATE … RESTART IDENTITY is two statements here: DELETE FROM the table, and DELETE"
              + " FROM sqlite_sequence WHERE name = the table");
    }
    return "DELETE FROM " + truncate.tables().get(0).span().in(sql);
  }
}
