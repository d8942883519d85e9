package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;

/**
 * A table, virtual table, table-valued function or view.
 *
 * @param name the name as declared
 * @param columns all columns, in order
 * @param view the CREATE VIEW statement, or null if this is not a view
 * @param createTable the CREATE TABLE statement of an ordinary table; null for other objects and
 *     for SQLite's schema table
 * @param tree the tree of {@code createTable}, or null if SQLite was asked for the columns
 */
public record CatalogTable(
    String name,
    List<Column> columns,
    String view,
    String createTable,
    Definition.CreateTable tree,
    boolean strict,
    boolean withoutRowid,
    boolean virtual) {
  /**
   * A column.
   *
   * @param declaration the declared type, empty if there is none
   * @param notNull whether it never holds NULL
   * @param rowid whether it is the table's rowid, an INTEGER PRIMARY KEY
   * @param hidden whether {@code *} leaves it out
   * @param generated whether no value can be given to it
   * @param primaryKey the 1-based position in the primary key, or 0
   * @param defaultText the default as an expression, or null
   */
  public record Column(
      String name,
      String declaration,
      boolean notNull,
      boolean rowid,
      boolean hidden,
      boolean generated,
      int primaryKey,
      String defaultText) {

    /** Quotes a default that is a name, because SQLite takes it for a text. */
    public static String asExpression(String declared) {
      Words words = Words.of(declared == null ? "" : declared);
      boolean isName =
          words.size() == 1
              && words.tokens().get(0).isName()
              && !words.isOneOf(
                  0, "NULL", "TRUE", "FALSE", "CURRENT_TIMESTAMP", "CURRENT_DATE", "CURRENT_TIME");
      return isName ? Words.string(words.unquoted(0)) : declared;
    }
  }

  public CatalogTable {
    columns = List.copyOf(columns);
  }

  /** Returns the column with this name, or null. */
  public Column column(String wanted) {
    for (Column column : columns) {
      if (SqlNames.same(column.name(), wanted)) {
        return column;
      }
    }
    return null;
  }

  /** Returns the columns and constraints of an ordinary table, whose definition is not null. */
  public TableModel model() {
    return tree == null
        ? TableModel.of(createTable)
        : new TableModel(new SourceText(createTable), tree);
  }

  /** Returns the name of the column that a key of an index is, or null if it is an expression. */
  String columnOf(Expression sortKey) {
    Expression value = sortKey.operand(0).bare();
    // SQLite takes a string here for a name.
    boolean isName =
        value.form() == Expression.Form.COLUMN || value.form() == Expression.Form.STRING;
    Column column = isName ? column(value.name()) : null;
    return column == null ? null : column.name();
  }

  /** Returns the query of a view. Its spans refer to {@link #view}. */
  public QueryTree viewQuery() throws StatementException {
    return ((Definition.CreateView) ParsedStatement.of(view, Dialect.UNAMBIGUOUS_SQLITE).tree())
        .query();
  }

  /** Returns the columns that an INSERT without a column list fills. */
  public List<Column> insertable() {
    return columns.stream().filter(column -> !column.hidden() && !column.generated()).toList();
  }
}
