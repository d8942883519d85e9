package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Translates {@code ALTER TABLE … ADD CONSTRAINT} and {@code SET NOT NULL}.
 *
 * <p>A primary key rebuilds the table. A unique key becomes a unique index. A foreign key changes
 * only the table's stored definition. {@link RowChecks} validate it first.
 */
final class AddedConstraint {
  private final SourceText text;
  private final ObjectName table;
  private final Constraint added;
  private final Catalog catalog;

  /** The constraint without its name. */
  private final Span rule;

  AddedConstraint(SourceText text, ObjectName table, Constraint added, Catalog catalog) {
    this.text = text;
    this.table = table;
    this.added = added;
    this.catalog = catalog;
    this.rule = text.token(added.span(), added.name() == null ? 0 : 2).through(added.span());
  }

  /** Returns the statements that add a key, or null for any other constraint. */
  List<String> translate(ColumnTyping typing) throws UntranslatableException, SQLException {
    if (added.rule() instanceof Constraint.Unique key) {
      return List.of(unique(key));
    } else if (added.rule() instanceof Constraint.PrimaryKey) {
      TableDefinition present = TableDefinition.of(catalog, table.name());
      String changed = present.edit().withConstraint(text.of(added.span()));
      if (catalog.convertsValues()) {
        changed = KeyDefault.honoured(TableModel.of(changed));
      }
      return new TableRebuild(present, changed, catalog, typing).requireKeyValues().statements();
    }
    return added.rule() instanceof Constraint.ForeignKey key ? foreignKey(key) : null;
  }

  /**
   * Returns the statements that add a lowered check. SQLite's own ALTER cannot skip the old rows,
   * and would not name the check in its error.
   */
  static List<String> check(TableDefinition present, String name, String check, Catalog catalog)
      throws InvalidStatementException, SQLException {
    if (name != null && TableModel.of(present.sql()).constraint(name) != null) {
      throw new InvalidStatementException(
          SqlState.DUPLICATE_OBJECT.code(), "constraint " + name + " already exists");
    }
    TableModel changed = TableModel.of(present.edit().withConstraint(check));
    List<String> statements = new ArrayList<>(present.checkedAndReplacedBy(changed.sql(), catalog));
    if (!NotValid.isMarked(check)) {
      statements.addAll(
          new RowChecks(changed, catalog)
              .of(changed.clauses().get(changed.clauses().size() - 1), RowChecks.Rows.ALL));
    }
    return statements;
  }

  /**
   * Returns the statements for SET NOT NULL, whose error in SQLite names neither column nor cause.
   * Returns null if the column is NOT NULL already.
   */
  static List<String> notNull(TableDefinition present, String column, Catalog catalog)
      throws InvalidStatementException, SQLException {
    if (TableModel.of(present.sql()).isNotNull(column)) {
      return null;
    }
    String error =
        TableDefinition.error(
            SqlState.NOT_NULL_VIOLATION.code(),
            "NOT NULL constraint failed: " + present.name() + "." + column);
    List<String> statements = new ArrayList<>(present.requireUnchanged(catalog));
    statements.add(
        "SELECT %s FROM %s WHERE %s IS NULL"
            .formatted(error, Words.name(present.name()), Words.name(column)));
    statements.addAll(present.replacedBy(present.edit().withClause(column, "NOT NULL")));
    return statements;
  }

  /** Returns the constraint's name as that of an index in the table's schema. */
  private String indexName() {
    String stored = QualifiedName.beside(table.name(), added.name());
    return stored.equals(added.name()) ? text.of(text.tokenBefore(rule)) : SqlNames.quoted(stored);
  }

  private String unique(Constraint.Unique key) throws SQLException {
    String name =
        added.name() == null
            ? NewIndex.unusedName(table, key.sortKeys(), "key", catalog)
            : indexName();
    EditedText requoted = new EditedText(text.sql());
    for (Expression sortKey : key.sortKeys()) {
      // SQLite would take an unknown name in double quotes for a text.
      Expression value = sortKey.operand(0).bare();
      if (value.detail() instanceof Detail.Column column && !column.quote().isEmpty()) {
        requoted.replace(text.lastToken(value.span()), Words.name(value.name()));
      }
    }
    return "CREATE UNIQUE INDEX %s ON %s %s"
        .formatted(
            name,
            text.of(text.lastToken(table.span())),
            requoted.current(text.token(rule, 1).through(rule)));
  }

  private List<String> foreignKey(Constraint.ForeignKey foreignKey)
      throws InvalidStatementException, SQLException {
    Span parent = foreignKey.parent().span();
    Constraint.Deferral deferral = foreignKey.deferral();
    Span columns = text.token(rule, 2).through(text.token(parent, -2));
    // SQLite allows no schema name after REFERENCES: both tables are in the same schema.
    Span target =
        text.lastToken(parent).through(deferral == null ? rule : text.tokenBefore(deferral.span()));
    String key = "FOREIGN KEY " + text.of(columns) + " REFERENCES " + text.of(target);
    String constraint =
        (added.name() == null ? "" : text.of(added.span().through(text.tokenBefore(rule))) + " ")
            + key
            + (deferral == null ? "" : " " + text.of(deferral.span()));
    return statements(
        TableDefinition.of(catalog, table.name()), key, constraint, foreignKey.columns());
  }

  private List<String> statements(
      TableDefinition present, String key, String constraint, List<String> columns)
      throws InvalidStatementException, SQLException {
    String changed = present.edit().withConstraint(constraint);
    present.checkSyntax(changed, catalog);
    RowChecks.Rows rows = NotValid.isMarked(constraint) ? RowChecks.Rows.NONE : RowChecks.Rows.ALL;
    List<String> statements =
        new ArrayList<>(
            new RowChecks(TableModel.of(changed), catalog).ofForeignKey(key, columns, rows));
    statements.addAll(present.replacedBy(changed));
    return statements;
  }
}
