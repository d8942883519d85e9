package dev.lockstep.sql.ddl.mode;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.FullRows;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.ddl.plan.TableDefinition;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.pipeline.standard.StandardTranslator;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.feed.Feed;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.TypeCheck;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates the statements that switch a database to the standard mode in one write. The statements
 * validate all stored values and then replace the stored DDL. No value is changed, and no table is
 * copied.
 */
public final class ModeSwitch {
  /**
   * The maximum number of value checks in one table scan. SQLite limits the depth of an expression,
   * so a wide table needs several scans.
   */
  private static final int TESTS_PER_SCAN = 100;

  private final Catalog catalog;
  private final StandardTranslator translator;
  private final List<String> tests = new ArrayList<>();
  private final List<String> changes = new ArrayList<>();

  private ModeSwitch(Connection connection) throws SQLException {
    this.catalog = SchemaReader.catalogOf(connection);
    this.translator = StandardTranslator.forStored(catalog);
  }

  /**
   * Returns the statements that switch the database to the standard mode.
   *
   * @throws StatementException if a schema object has no equivalent in the standard mode
   */
  public static List<String> statements(Connection connection)
      throws StatementException, SQLException {
    return new ModeSwitch(connection).plan();
  }

  /**
   * Returns the statements that switch a database whose values and definitions are those of the
   * standard mode already, except for the given indexes.
   */
  public static List<String> statements(Connection connection, List<StoredDefinition> indexes)
      throws StatementException, SQLException {
    return new ModeSwitch(connection).plan(indexes);
  }

  private List<String> plan() throws StatementException, SQLException {
    Schema schema = catalog.schema();
    List<StoredDefinition> triggers = schema.stored("trigger");
    // Drop and recreate all triggers, even unchanged ones. Their firing order depends on their
    // creation order, which must be preserved.
    triggers.forEach(trigger -> changes.add(trigger.drop()));
    List<StoredDefinition> definitions = new ArrayList<>();
    schema.objects(Kind.TABLE, Kind.SEQUENCE).forEach(table -> definitions.add(table.stored()));
    definitions.addAll(schema.stored("index", "view"));
    definitions.removeIf(each -> each.type().equals("view") && Feed.isView(each.sql()));
    definitions.addAll(triggers);
    return plan(definitions);
  }

  private List<String> plan(List<StoredDefinition> definitions)
      throws StatementException, SQLException {
    for (StoredDefinition definition : definitions) {
      try {
        convert(definition);
      } catch (StatementException e) {
        throw refusal(definition, e.error().sqlState(), e.error().message());
      } catch (InvalidStatementException e) {
        throw refusal(definition, e.sqlState(), e.getMessage());
      }
    }
    List<String> statements = new ArrayList<>(SqlMode.CREATION);
    statements.addAll(tests);
    statements.add(failureIfMisfits());
    statements.addAll(changes);
    return statements;
  }

  private void convert(StoredDefinition definition)
      throws StatementException, InvalidStatementException, SQLException {
    if (definition.type().equals("table")) {
      convertTable(definition);
      return;
    }
    String rewritten =
        translator
            .translate(ParsedStatement.of(definition.sql(), Dialect.UNAMBIGUOUS_SQLITE))
            .sql();
    if (definition.type().equals("trigger")) {
      changes.add(rewritten);
    } else if (!TypedTable.isSameExpression(rewritten, definition.sql())) {
      changes.add(definition.drop());
      changes.add(rewritten);
    }
  }

  private void convertTable(StoredDefinition stored)
      throws StatementException, InvalidStatementException, SQLException {
    // Another program may have copied short rows into the table.
    TypedTable table = TypedTable.ofStored(FullRows.unmarked(stored.sql()), translator);
    if (!table.changedGeneratedColumns().isEmpty()) {
      throw Refusal.unsupported(
          "the generated column "
              + table.changedGeneratedColumns().get(0)
              + " may get other values; drop it, and add it again after the switch");
    }
    if (table.sql().equals(stored.sql())) {
      return;
    }
    TableDefinition present = new TableDefinition(stored.name(), stored.sql());
    present.checkSyntax(table.sql(), catalog);
    changes.addAll(present.replacedBy(table.sql()));
    List<String> reports = reports(stored.name(), table);
    for (int first = 0; first < reports.size(); first += TESTS_PER_SCAN) {
      List<String> part = reports.subList(first, Math.min(first + TESTS_PER_SCAN, reports.size()));
      tests.add(
          "INSERT INTO %s SELECT %s FROM %s"
              .formatted(SqlMode.TABLE, String.join(" || ", part), Words.name(stored.name())));
    }
  }

  /**
   * Returns SQL aggregate expressions that check the table's existing rows, one for each rule of
   * the standard SQL mode, such as that a column's values fit its type. Each yields a message with
   * the number of violating rows, or an empty string if there are none.
   */
  private static List<String> reports(String name, TypedTable table) {
    List<String> reports = new ArrayList<>();
    for (CatalogTable.Column column : table.columns()) {
      String label = name + "." + column.name();
      String quoted = SqlNames.quoted(column.name());
      ColumnType type = ColumnType.of(column.declaration());
      if (!column.rowid() && TypeCheck.constraint(column.name(), type) != null) {
        String arguments = "(" + quoted + ", " + Words.string(type.sql()) + ")";
        String repair =
            "UPDATE " + SqlNames.quoted(name) + " SET " + quoted + " = lockstep_as" + arguments;
        reports.add(
            report(
                "NOT lockstep_fits" + arguments,
                label + " is no " + type.sql(),
                "; try " + repair));
      }
      if (!column.rowid() && column.notNull()) {
        reports.add(report(quoted + " IS NULL", "the primary key " + label + " is NULL", ""));
      }
    }
    for (String check : table.changedChecks()) {
      reports.add(report("NOT (" + check + ")", name + " violates CHECK (" + check + ")", ""));
    }
    return reports;
  }

  private static String report(String condition, String problem, String advice) {
    return "coalesce(%s || nullif(count(*) FILTER (WHERE %s), 0) || ' of ' || count(*) || %s, '')"
        .formatted(
            Words.string("\n  " + problem + " in "), condition, Words.string(" rows" + advice));
  }

  /**
   * Returns a statement that fails with the collected messages about invalid values, if there are
   * any. Otherwise the statement empties the table that collects the messages.
   */
  private static String failureIfMisfits() {
    String heading =
        new InvalidValueException(
                SqlState.DATA_EXCEPTION.code(),
                "cannot switch to the standard mode, because values do not fit:")
            .encoded();
    return "DELETE FROM %1$s WHERE iif(problem = '', 1, lockstep_error(%2$s || (SELECT group_concat(problem, '' ORDER BY rowid) FROM %1$s)))"
        .formatted(SqlMode.TABLE, Words.string(heading));
  }

  private static StatementException refusal(
      StoredDefinition definition, String sqlState, String cause) {
    return Refusal.of(
        sqlState,
        "cannot switch to the standard mode because of " + definition.label() + ": " + cause);
  }
}
