package dev.lockstep.sql.mode;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.rewrite.RewrittenStatement;
import dev.lockstep.sql.rewrite.StatementRewriter;
import dev.lockstep.sql.standard.ColumnTyping;
import dev.lockstep.sql.standard.InvalidStatementException;
import dev.lockstep.sql.standard.SchemaReader;
import dev.lockstep.sql.standard.TableElements;
import dev.lockstep.sql.standard.Words;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.types.SqlCatalog;
import dev.lockstep.sql.value.ColumnType;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Rewrites and checks CREATE, ALTER and DROP TABLE for the standard mode. An instance is valid for
 * one version of the schema.
 */
public final class TypedDefinitions implements ColumnTyping {
  private final SchemaReader schema;
  private final SqlCatalog catalog;
  private final StatementRewriter rewriter;
  private final Dependents dependents;

  public TypedDefinitions(Connection connection, SqlCatalog catalog, StatementRewriter rewriter) {
    this.schema = new SchemaReader(connection);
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
    Words words = Words.of(sql);
    if (words.are(0, "DROP", "TABLE") && schema.isTable(words.unquoted(words.size() - 1))) {
      dependents.checkDrop(words.unquoted(words.size() - 1));
    } else if (!newName.isEmpty() && !schema.isUsed(newName)) {
      dependents.checkNewName(newName);
    }
  }

  /**
   * Rewrites a DDL statement that SQLite has already compiled.
   *
   * @return the statements to run instead, or null unless the statement is CREATE or ALTER TABLE
   */
  public List<String> rewrite(String sql) throws StatementException, SQLException {
    Words words = Words.of(sql);
    if (words.are(0, "ALTER", "TABLE")) {
      return List.of(alteration(words));
    }
    if (!words.are(0, "CREATE", "TABLE")) {
      return null;
    }
    int body = afterName(words, words.are(2, "IF", "NOT", "EXISTS") ? 5 : 2);
    if (schema.isUsed(words.unquoted(body - 1))) {
      return List.of(sql);
    }
    return words.are(body, "AS")
        ? tableFromQuery(words, body)
        : List.of(new TypedTable(sql, rewriter).sql());
  }

  /** Returns the token index after a table name, which may be qualified or a string literal. */
  private static int afterName(Words words, int name) {
    return name + (words.isSymbol(name + 1, '.') ? 3 : 1);
  }

  private String alteration(Words words) throws StatementException, SQLException {
    int add = afterName(words, 2);
    if (!words.are(add, "ADD")) {
      return words.sql();
    }
    String present = schema.definition(words.unquoted(add - 1)).sql();
    int check = words.are(add + 1, "CONSTRAINT") ? add + 3 : add + 1;
    if (words.are(check, "CHECK")) {
      Words.Range condition = new Words.Range(check + 2, words.close(check + 1));
      return words.replace(
          condition, new TypedTable(present, rewriter).condition(words.text(condition)));
    }
    Words.Range column =
        new Words.Range(words.are(add + 1, "COLUMN") ? add + 2 : add + 1, words.size());
    String extended = new TableElements(present).withColumn(words.text(column));
    TableElements typed = new TableElements(new TypedTable(extended, rewriter).sql());
    return words.replace(
        column, typed.words().text(typed.columns().get(typed.columns().size() - 1).tokens()));
  }

  /**
   * Splits CREATE TABLE … AS SELECT into a CREATE TABLE with explicit column types and an INSERT.
   * If SQLite chose the types, date and decimal columns would get its generic numeric type NUM.
   */
  private List<String> tableFromQuery(Words words, int as) throws StatementException, SQLException {
    RewrittenStatement query = rewriter.rewrite(words.text(as + 1, words.size()));
    List<String> labels;
    try {
      labels = schema.labels("SELECT * FROM (" + query.sql() + ")");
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
        new TypedTable(words.text(0, as) + " (" + String.join(", ", columns) + ")", rewriter).sql(),
        "INSERT INTO " + Words.name(words.unquoted(as - 1)) + " " + query.sql());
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
  public void checkTypeChange(TableElements table, String column)
      throws InvalidStatementException, SQLException {
    try {
      dependents.checkTypeChange(table, column);
    } catch (StatementException e) {
      throw invalid(e);
    }
  }

  private static InvalidStatementException invalid(StatementException e) {
    return new InvalidStatementException(e.error().sqlState(), e.error().message());
  }
}
