package dev.lockstep.sql.ddl.mode;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.FullRows;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.ddl.plan.ColumnTyping;
import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.RewrittenStatement;
import dev.lockstep.sql.lower.StatementRewriter;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Rewrites the definitions of tables for the standard mode, and guards what relies on their types.
 * An instance is valid for one version of the schema.
 */
public final class TypedDefinitions implements ColumnTyping {
  private final Catalog catalog;
  private final StatementRewriter rewriter;
  private final Dependents dependents;

  public TypedDefinitions(Connection connection, Catalog catalog, StatementRewriter rewriter) {

    this.catalog = catalog;
    this.rewriter = rewriter;
    this.dependents = new Dependents(connection);
  }

  /** Refuses a definition that drops a table on whose column types a view relies. */
  public void checkDrop(StatementTree definition) throws StatementException, SQLException {
    if (definition instanceof Definition.Drop drop
        && drop.kind() == Definition.ObjectKind.TABLE
        && catalog.isTable(drop.name().name())) {
      dependents.checkDrop(drop.name().name());
    }
  }

  /**
   * Refuses an unused name that a view or trigger still refers to.
   *
   * @param name the name that a statement gives to a table or view, or an empty string
   */
  public void checkNewName(String name) throws StatementException, SQLException {
    if (!name.isEmpty() && !catalog.isUsed(name)) {
      dependents.checkNewName(name);
    }
  }

  /**
   * Rewrites a DDL statement that SQLite has already compiled.
   *
   * @return the statements to run instead, or null unless the statement is CREATE TABLE
   */
  public List<String> rewrite(String sql, StatementTree tree)
      throws StatementException, SQLException {
    if (tree instanceof Definition.CreateTable table) {
      return List.of(catalog.isUsed(table.head().name().name()) ? sql : created(sql));
    } else if (tree instanceof Definition.CreateTableAs table) {
      return catalog.isUsed(table.head().name().name()) ? List.of(sql) : tableFromQuery(sql, table);
    }
    return null;
  }

  private String created(String createTable) throws StatementException, SQLException {
    String typed = new TypedTable(createTable, rewriter).sql();
    return SequenceUpdate.isSequence(createTable) ? typed : FullRows.marked(typed);
  }

  /**
   * Splits CREATE TABLE … AS SELECT into a CREATE TABLE with explicit column types and an INSERT.
   * If SQLite chose the types, date and decimal columns would get its generic numeric type NUM.
   */
  private List<String> tableFromQuery(String sql, Definition.CreateTableAs table)
      throws StatementException, SQLException {
    RewrittenStatement query = rewriter.rewrite(table.query().span().in(sql));
    ObjectName name = table.head().name();
    List<String> labels;
    try {
      labels = catalog.labels("SELECT * FROM (" + query.sql() + ")");
    } catch (InvalidStatementException e) {
      throw Refusal.of(e.sqlState(), e.getMessage());
    }
    List<String> columns = new ArrayList<>();
    for (int i = 0; i < labels.size(); i++) {
      ColumnType type =
          i < query.resultTypes().size() ? query.resultTypes().get(i) : ColumnType.ANY;
      columns.add(
          SqlNames.quoted(labels.get(i)) + (type.equals(ColumnType.ANY) ? "" : " " + type.sql()));
    }
    return List.of(
        new TypedTable(
                sql.substring(0, name.span().end()) + " (" + String.join(", ", columns) + ")",
                rewriter)
            .sql(),
        "INSERT INTO " + Words.name(name.name()) + " " + query.sql());
  }

  @Override
  public String typed(String createTable) throws InvalidStatementException, SQLException {
    try {
      return new TypedTable(createTable, rewriter).sql();
    } catch (StatementException e) {
      throw invalid(e);
    }
  }

  @Override
  public String expression(String table, String expression)
      throws InvalidStatementException, SQLException {
    try {
      return rewriter.rewriteExpression(expression, catalog.table(table), null).sql();
    } catch (StatementException e) {
      throw invalid(e);
    }
  }

  @Override
  public String condition(String createTable, String condition)
      throws InvalidStatementException, SQLException {
    try {
      return new TypedTable(createTable, rewriter).condition(condition);
    } catch (StatementException e) {
      throw invalid(e);
    }
  }

  @Override
  public void checkTypeChange(TableModel table, String column)
      throws InvalidStatementException, SQLException {
    try {
      dependents.checkTypeChange(table.name(), column);
    } catch (StatementException e) {
      throw invalid(e);
    }
  }

  private static InvalidStatementException invalid(StatementException e) {
    return new InvalidStatementException(e.error().sqlState(), e.error().message());
  }
}
