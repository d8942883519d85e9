package dev.lockstep.sql.ddl.mode;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Collations;
import dev.lockstep.sql.catalog.FullRows;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.ddl.plan.ColumnTyping;
import dev.lockstep.sql.ddl.plan.Skeleton;
import dev.lockstep.sql.pipeline.inference.StatementTypes;
import dev.lockstep.sql.pipeline.standard.StandardTranslator;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.Site.Destination;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Rewrites the definitions of tables for the standard mode, and guards what relies on their types.
 * An instance is valid for one version of the schema.
 */
public final class TypedDefinitions implements ColumnTyping {
  private final Catalog catalog;
  private final StandardTranslator translator;
  private final Dependents dependents;

  public TypedDefinitions(Catalog catalog, StandardTranslator translator) {

    this.catalog = catalog;
    this.translator = translator;
    this.dependents = new Dependents(catalog);
  }

  /** Refuses to drop a table on whose column types a view relies. */
  public void checkDrop(Definition.Drop drop) throws StatementException, SQLException {
    if (drop.kind() == Definition.ObjectKind.TABLE && catalog.isTable(drop.name().name())) {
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

  /** Returns the stored form of a CREATE TABLE with a user's expressions. */
  public String created(String sql, Definition.CreateTable tree)
      throws StatementException, SQLException {
    TableModel scope = TableModel.parse(Skeleton.of(sql, tree), Dialect.SQLITE);
    String typed =
        new TypedTable(
                new TableModel(new SourceText(sql), tree),
                TableExpressions.written(scope, translator))
            .sql();
    return SequenceUpdate.isSequence(sql) ? typed : FullRows.marked(typed);
  }

  /**
   * Splits CREATE TABLE … AS SELECT into a CREATE TABLE with explicit column types and an INSERT.
   * If SQLite chose the types, date and decimal columns would get its generic numeric type NUM.
   *
   * @param query the lowered query
   * @param types those of its columns, as far as they are known
   */
  public List<String> fromQuery(
      String sql,
      Definition.CreateTableAs table,
      String query,
      List<ColumnType> types,
      Map<Integer, Collation> collations,
      StatementTypes described)
      throws StatementException, SQLException {
    ObjectName name = table.head().name();
    List<String> labels;
    try {
      labels = catalog.labels("SELECT * FROM (" + query + ")");
    } catch (InvalidStatementException e) {
      throw Refusal.of(e.sqlState(), e.getMessage());
    }
    if (table.columns().size() > labels.size()) {
      throw Refusal.of(Refusal.SYNTAX, "CREATE TABLE … AS names more columns than its query has");
    }
    boolean isTyped = types.size() == labels.size();
    List<String> columns = new ArrayList<>();
    for (int i = 0; i < labels.size(); i++) {
      ColumnType type = isTyped ? types.get(i).widened() : ColumnType.ANY;
      String label = labels.get(i);
      String declaration = type.equals(ColumnType.ANY) ? "" : " " + type.storedName();
      if (isTyped && described.hasLabels()) {
        label = described.columns().get(i).label();
        declaration =
            switch (described.columns().get(i).type().declaration()) {
              case "FLOAT8" -> " DOUBLE PRECISION";
              case "SERIAL", "INTEGER" -> " INTEGER";
              default -> declaration;
            };
      }
      Collation collation =
          isTyped && type.kind() == ColumnType.Kind.TEXT ? collations.get(i) : null;
      if (collation != null && !collation.equals(catalog.collations().ofDatabase())) {
        declaration += " " + Collations.storedClause(collation);
      }
      label = i < table.columns().size() ? table.columns().get(i) : label;
      columns.add(SqlNames.quoted(label) + declaration);
    }
    return List.of(
        TypedTable.ofStored(
                sql.substring(0, name.span().end()) + " (" + String.join(", ", columns) + ")",
                translator)
            .sql(),
        "INSERT INTO " + Words.name(name.name()) + " " + query);
  }

  @Override
  public String typed(String createTable) throws InvalidStatementException, SQLException {
    try {
      return TypedTable.ofStored(createTable, translator).sql();
    } catch (StatementException e) {
      throw invalid(e);
    }
  }

  @Override
  public String expression(String table, String expression)
      throws InvalidStatementException, SQLException {
    try {
      return translator
          .translateExpression(
              expression, Dialect.EXTENDED, Destination.DEFAULT, catalog.table(table), null)
          .sql();
    } catch (StatementException e) {
      throw invalid(e);
    }
  }

  @Override
  public String condition(String createTable, String sql, Span condition)
      throws StatementException, SQLException {
    return written(createTable).condition(sql, condition);
  }

  @Override
  public String column(String createTable, String sql, Span column)
      throws StatementException, SQLException {
    TableExpressions expressions = written(createTable);
    String head = "CREATE TABLE " + Words.name(expressions.table().name()) + " (";
    String alone = head + column.in(sql) + ")";
    try {
      String typed = new TypedTable(TableModel.parse(alone, Dialect.EXTENDED), expressions).sql();
      return typed.substring(head.length(), typed.length() - 1);
    } catch (StatementException e) {
      throw e.tracedBack(alone, column.in(sql)).within(column);
    }
  }

  @Override
  public String columnDefault(String createTable, String column, String sql, Expression value)
      throws StatementException, SQLException {
    return written(createTable).columnDefault(sql, value, column);
  }

  private TableExpressions written(String createTable) throws StatementException {
    return TableExpressions.written(TableModel.parse(createTable, Dialect.SQLITE), translator);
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
