package dev.lockstep.importer.own;

import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.ddl.plan.IdentityColumn;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.SequenceOption;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;

/**
 * Declares the key that a dump of format 1 implies. There, a serial or identity column is the key
 * of a table that declares none, unless a comment marks it or a counter cannot number it.
 */
final class ImpliedKey {
  private static final String NOT_A_KEY = "/* not a key */";

  private ImpliedKey() {}

  /** Returns the statement with its implied key, if it has one. */
  static String declare(String sql) {
    if (!Words.of(sql).are(0, "CREATE", "TABLE")) {
      return sql;
    }
    TableModel table;
    try {
      table = TableModel.parse(sql, Dialect.EXTENDED);
    } catch (StatementException reportedByTheNode) {
      return sql;
    }
    List<Definition.Column> keys =
        table.columns().stream().filter(column -> isKey(column, table)).toList();
    if (keys.isEmpty() || !table.clauses(TableModel.Kind.PRIMARY_KEY).isEmpty()) {
      return sql;
    }
    int end = keys.getLast().span().end();
    return sql.substring(0, end) + " PRIMARY KEY" + sql.substring(end);
  }

  private static boolean isKey(Definition.Column column, TableModel table) {
    return IdentityColumn.isIdentity(table.source(), column, true)
        && !column.span().in(table.sql()).contains(NOT_A_KEY)
        && !table.sql().startsWith(" " + NOT_A_KEY, column.span().end())
        && IdentityColumn.identityOf(column).options().stream()
            .allMatch(option -> option.kind() == SequenceOption.Kind.START);
  }
}
