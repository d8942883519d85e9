package dev.lockstep.sql.translate.rewrite;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.TableElements;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.TypeCheck;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the CHECK constraints of version 0.2.0 that could refuse a {@code now()} with a fraction.
 * They compare it with whole seconds, from the clock or from a column's default.
 */
final class OldClockChecks {
  private OldClockChecks() {}

  static boolean areIn(CatalogTable table, StatementRewriter rewriter)
      throws StatementException, SQLException {
    if (table.createTable() == null || !mayReadClock(table.createTable())) {
      return false;
    }
    TableElements elements = new TableElements(table.createTable());
    Words words = elements.words();
    List<String> coarse = columnsWithOldDefault(elements, table);
    for (int i = 0; i < words.size(); i++) {
      if (words.are(i, "CHECK") && words.isSymbol(i + 1, '(')) {
        int close = words.close(i + 1);
        String check = words.text(i + 2, close);
        boolean readsDefault =
            !TypeCheck.isTypeCheck(words.text(i, close))
                && IntStream.range(i, close)
                    .anyMatch(k -> coarse.contains(SqlNames.lower(words.unquoted(k))));
        if (readsDefault
            || (mayReadClock(check) && !rewriter.rewriteCheck(check, table).sql().equals(check))) {
          return true;
        }
      }
    }
    return false;
  }

  private static List<String> columnsWithOldDefault(TableElements elements, CatalogTable table) {
    return elements.clauses(TableElements.Kind.DEFAULT).stream()
        .filter(clause -> mayReadClock(elements.words().text(clause.tokens())))
        .map(clause -> table.column(clause.columns().get(0)))
        .filter(column -> ColumnType.of(column.declaration()).kind() == ColumnType.Kind.TIMESTAMP)
        .map(column -> SqlNames.lower(column.name()))
        .toList();
  }

  private static boolean mayReadClock(String sql) {
    return SqlNames.upper(sql).contains("CURRENT_TIME");
  }
}
