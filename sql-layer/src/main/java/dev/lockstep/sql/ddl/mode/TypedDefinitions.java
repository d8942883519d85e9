package dev.lockstep.sql.ddl.mode;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.FullRows;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.ddl.plan.ColumnTyping;
import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.RewrittenStatement;
import dev.lockstep.sql.lower.StatementRewriter;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.SourceText;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Rewrites and checks CREATE, ALTER and DROP TABLE for the standard mode. An instance is valid for
 * one version of the schema.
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

  /**
   * Rejects DDL that could change the column types on which an existing view or trigger relies. Two
   * cases are checked: dropping a table, and giving a table or view a name that is not in use.
   *
   * @param newName the name that the statement gives to a table or view, or an empty string
   */
  public void checkDependents(String sql, String newName) throws StatementException, SQLException {
    if (SqlParser.tryParse(sql) instanceof Definition.Drop drop
        && drop.kind() == Definition.ObjectKind.TABLE
        && catalog.isTable(drop.name().name())) {
      dependents.checkDrop(drop.name().name());
    } else if (!newName.isEmpty() && !catalog.isUsed(newName)) {
      dependents.checkNewName(newName);
    }
  }

  /**
   * Rewrites a DDL statement that SQLite has already compiled.
   *
   * @return the statements to run instead, or null unless the statement is CREATE or ALTER TABLE
   */
  public List<String> rewrite(String sql) throws StatementException, SQLException {
    StatementTree tree = new SqlParser(sql, Dialect.SQLITE).parseStatement();
    if (tree instanceof Definition.AlterTable alter) {
      return List.of(alteration(new SourceText(sql), alter.name().name(), alter.actions().get(0)));
    } else if (tree instanceof Definition.CreateTable table) {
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

  private String alteration(SourceText text, String table, Alteration action)
      throws StatementException, SQLException {
    if (action instanceof Alteration.AddConstraint add
        && add.constraint().rule() instanceof Constraint.Check check) {
      Span condition = check.condition().span();
      return text.replace(
          condition,
          new TypedTable(catalog.definition(table).sql(), rewriter).condition(text.of(condition)));
    } else if (action instanceof Alteration.AddColumn add) {
      Span column = add.column().span();
      String extended =
          new TableEditor(TableModel.of(catalog.definition(table).sql()))
              .withColumn(text.of(column));
      TableModel typed = TableModel.of(new TypedTable(extended, rewriter).sql());
      return text.replace(
          column, typed.text(typed.columns().get(typed.columns().size() - 1).span()));
    }
    return text.sql();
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
