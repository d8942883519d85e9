package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;

/**
 * Copies the grants of a renamed table, view or sequence, because they belong to its name.
 *
 * @param from the old name, in lower case
 * @param to the new name, in lower case
 */
record RenamedGrants(String from, String to) {

  /** Returns null for any other statement, and if nothing has the old name. */
  static RenamedGrants of(String sql, ScriptSchema schema) throws StatementException, SQLException {
    Words words = Words.of(sql.regionMatches(true, 0, "ALTER", 0, 5) ? sql : "");
    int last = words.size() - 1;
    boolean renames =
        last >= 5
            && words.isOneOf(1, "TABLE", "VIEW", "SEQUENCE")
            && words.are(last - 2, "RENAME", "TO");
    return renames
            && schema.isStandard()
            && schema.catalog().table(words.unquoted(last - 3)) != null
        ? new RenamedGrants(
            SqlNames.lower(words.unquoted(last - 3)), SqlNames.lower(words.unquoted(last)))
        : null;
  }

  /** Replicas do not take this for a change of users, which would need an administrator. */
  AnalyzedStatement copy() {
    return AnalyzedStatement.ofDefinition(
        ("INSERT OR ABORT INTO %s (grantee, kind, object, rights) SELECT grantee, kind, %s,"
                + " rights FROM %1$s WHERE kind = 'table' AND object = %s ON CONFLICT DO UPDATE SET"
                + " rights = rights | excluded.rights")
            .formatted(AccessTable.TABLE, Words.string(to), Words.string(from)));
  }
}
