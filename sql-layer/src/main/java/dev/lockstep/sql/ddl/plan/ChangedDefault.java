package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.FullRows;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Translates {@code ALTER TABLE … ALTER COLUMN … SET DEFAULT} and {@code DROP DEFAULT}. Rows that
 * were inserted before an ADD COLUMN store no value for that column, and SQLite returns the current
 * default for them. To preserve those values, all rows are rewritten before the default changes,
 * unless they are known to be {@link FullRows}.
 */
final class ChangedDefault {
  private ChangedDefault() {}

  /** Returns the equivalent SQLite statements. */
  static List<String> translate(
      SourceText text,
      TableDefinition present,
      Alteration.SetDefault set,
      Catalog catalog,
      ColumnTyping typing)
      throws InvalidStatementException, StatementException, SQLException {
    TableModel table = TableModel.of(present.sql());
    String column = table.column(set.column()).name();
    String untyped =
        new TableEditor(table)
            .withDefault(
                column,
                set.value() == null
                    ? null
                    : value(text, set.value(), present, column, catalog, typing));
    present.checkSyntax(untyped, catalog);
    String changed = typing.typed(untyped);
    present.checkSyntax(changed, catalog);
    boolean standard = catalog.convertsValues();
    if (standard && column.equals(table.rowidAlias())) {
      String ordinary = KeyDefault.honouredForRowid(TableModel.of(untyped), catalog);
      if (!ordinary.equals(untyped)) {
        return new TableRebuild(present, ordinary, catalog, typing).statements();
      }
    }
    List<String> statements = new ArrayList<>(present.requireUnchanged(catalog));
    if (changed.equals(present.sql())) {
      return statements;
    }
    TableDefinition replaced = present;
    if (!standard || !FullRows.have(table, column)) {
      replaced = new TableDefinition(present.name(), NotValid.withoutChecks(present.sql()));
      if (!replaced.equals(present)) {
        statements.addAll(present.replacedBy(replaced.sql()));
      }
      statements.addAll(rewriteRows(present.name(), column, catalog));
    }
    statements.addAll(
        replaced.replacedBy(standard ? FullRows.marked(TableModel.of(changed), column) : changed));
    return statements;
  }

  private static List<String> rewriteRows(String table, String column, Catalog catalog)
      throws SQLException {
    List<String> statements = new ArrayList<>();
    List<SchemaObject> triggers = catalog.triggers(table);
    triggers.forEach(trigger -> statements.add(trigger.drop()));
    statements.add("UPDATE %1$s SET %2$s = %2$s".formatted(Words.name(table), Words.name(column)));
    triggers.forEach(trigger -> statements.add(trigger.stored().sql()));
    return statements;
  }

  /** Returns the default. A bare name gets parentheses too, or SQLite would take it for a text. */
  private static String value(
      SourceText text,
      Expression value,
      TableDefinition present,
      String column,
      Catalog catalog,
      ColumnTyping typing)
      throws StatementException, SQLException {
    String name = SqlNames.upper(text.of(value.span()));
    boolean isBareName =
        value.detail() instanceof Detail.Column detail
            && detail.quote().isEmpty()
            && !Set.of("TRUE", "FALSE").contains(name)
            && !(catalog.convertsValues() && ColumnDefaults.isBareFunction(name));
    return isBareName
        ? "(" + text.of(value.span()) + ")"
        : typing.columnDefault(present.sql(), column, text.sql(), value);
  }
}
