package dev.lockstep.sql.catalog;

import dev.lockstep.sql.catalog.TableModel.Kind;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.SqlNames;

/**
 * Knows the columns for which every row stores a value. A row from before an ADD COLUMN is short:
 * SQLite gives it the column's present default, so it must be rewritten before that default
 * changes.
 *
 * <p>SQLite does not record which columns were added. So the stored form of a table marks the
 * others, with white space after the comma before them. Unlike a comment, that means nothing to
 * other tools.
 */
public final class FullRows {
  /** People do write a single tab there, also in tables that have short rows. */
  private static final String MARK = "\t \t";

  private FullRows() {}

  /** Whether no row is too short for this column. A row that has a column has all before it. */
  public static boolean have(TableModel table, String column) {
    return table.columns().stream()
        .dropWhile(each -> !SqlNames.same(column, each.name()))
        .filter(each -> table.clause(Kind.GENERATED, each.name()) == null)
        .anyMatch(each ->
            isMarked(table, each)
                || each.equals(table.columns().get(0))
                || (table.isNotNull(each.name())
                    && table.clause(Kind.DEFAULT, each.name()) == null));
  }

  /** Returns the definition of a table that has no short rows, with its columns marked. */
  public static String marked(String createTable) {
    TableModel table = TableModel.of(createTable);
    return marked(table, table.columns().get(table.columns().size() - 1).name());
  }

  /** Returns a definition with one column marked, and all before it. */
  public static String marked(TableModel table, String last) {
    StringBuilder sql = new StringBuilder(table.sql());
    boolean reached = false;
    for (int i = table.columns().size() - 1; i > 0; i--) {
      Definition.Column column = table.columns().get(i);
      reached |= SqlNames.same(last, column.name());
      if (reached
          && !isMarked(table, column)
          && table.clause(Kind.GENERATED, column.name()) == null) {
        sql.insert(placeOfMark(table, column), MARK);
      }
    }
    return sql.toString();
  }

  /**
   * Whether dropping a column would leave a false mark. A dropped column leaves its mark to the
   * next one, and dropping a generated column may rewrite no row.
   */
  public static boolean leavesFalseMark(TableModel table, String dropped) {
    return table.clause(Kind.GENERATED, dropped) != null
        && table.columns().stream()
            .anyMatch(each -> SqlNames.same(dropped, each.name()) && isMarked(table, each));
  }

  /** Returns a table's definition without marks, and any other statement as it is. */
  public static String unmarked(String sql) {
    if (!sql.contains(MARK) || !(SqlParser.tryParse(sql) instanceof Definition.CreateTable tree)) {
      return sql;
    }
    TableModel table = new TableModel(new SourceText(sql), tree);
    StringBuilder plain = new StringBuilder(sql);
    for (int i = table.columns().size() - 1; i > 0; i--) {
      if (isMarked(table, table.columns().get(i))) {
        int place = placeOfMark(table, table.columns().get(i));
        plain.delete(place, place + MARK.length());
      }
    }
    return plain.toString();
  }

  /**
   * Whether an INSERT without a list of columns may copy this query's rows as they are stored, even
   * short ones. SQLite does that only for a bare {@code SELECT * FROM table}.
   */
  public static boolean mayBeCopiedRaw(QueryTree query) {
    QueryTree.Select select = query.selects().get(0);
    return query.span().equals(select.span())
        && select.outputs().size() == 1
        && select.outputs().get(0).expression().form() == Form.STAR
        && select.from().size() == 1
        && select.clauses().isEmpty();
  }

  private static boolean isMarked(TableModel table, Definition.Column column) {
    return table.sql().startsWith(MARK, placeOfMark(table, column));
  }

  private static int placeOfMark(TableModel table, Definition.Column column) {
    return table.source().tokenBefore(column.span()).end();
  }
}
