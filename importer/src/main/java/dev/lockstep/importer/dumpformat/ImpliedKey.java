package dev.lockstep.importer.dumpformat;

import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.ddl.plan.IdentityColumn;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.text.Words;

/**
 * With the URLs of 0.4.0, a serial or identity column becomes the key of a table that declares
 * none. A dump declares no key there either, so that PostgreSQL gets the table as it was written.
 * If such a column is not the key, the dump writes its sequence separately, or marks its identity.
 */
public final class ImpliedKey {
  /** Follows an identity column that is not the key of its table, although no other column is. */
  public static final String NOT_A_KEY = "/* not a key */";

  private ImpliedKey() {}

  /** Whether a statement of a dump creates a table with an implied key. */
  public static boolean isIn(String sql) {
    if (!Words.of(sql).are(0, "CREATE", "TABLE") || sql.contains(NOT_A_KEY)) {
      return false;
    }
    try {
      TableModel table = TableModel.parse(sql, Dialect.EXTENDED);
      return table.clauses(TableModel.Kind.PRIMARY_KEY).isEmpty()
          && table.columns().stream()
              .anyMatch(column -> IdentityColumn.isIdentity(table.source(), column, true));
    } catch (StatementException e) {
      // The node reports the error.
      return false;
    }
  }
}
