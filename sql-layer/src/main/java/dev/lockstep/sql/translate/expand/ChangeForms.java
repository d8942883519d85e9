package dev.lockstep.sql.translate.expand;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.List;

/**
 * Expands DELETE … USING, a MERGE that deletes, ON CONFLICT ON CONSTRAINT, short rows in INSERT,
 * and the target's alias in RETURNING.
 */
public final class ChangeForms extends FormExpander {
  /** Labels a result of the query that is added for USING. */
  public static final String DELETED = "lockstep_deleted";

  private final Catalog catalog;

  ChangeForms(ParsedStatement statement, Catalog catalog) {
    super(statement);
    this.catalog = catalog;
  }

  @Override
  String expand() throws StatementException, SQLException {
    for (StatementTree step : statement.steps()) {
      if (step instanceof StatementTree.Insert insert) {
        nameFirstColumns(insert);
        for (StatementTree.Upsert upsert : insert.upserts()) {
          if (upsert.constraint() != null) {
            replace(
                upsert.constraint().span(),
                "(" + names(keyColumns(insert.target().table(), upsert.constraint())) + ")");
          }
        }
        returning(insert.returning(), insert.target(), List.of());
      } else if (step instanceof StatementTree.SearchedChange change) {
        returning(change.returning(), change.target(), change.from());
        if (change instanceof StatementTree.Delete delete && !delete.from().isEmpty()) {
          using(delete);
        }
      } else if (step instanceof StatementTree.Merge merge && merge.deletion() != null) {
        returning(merge.returning(), merge.target(), List.of(merge.source()));
        deleteMatched(merge);
      }
    }
    return text.current();
  }

  /** Rows that are shorter than the table fill its first columns. */
  private void nameFirstColumns(StatementTree.Insert insert)
      throws StatementException, SQLException {
    CatalogTable table =
        insert.columns().isEmpty() && insert.rows() != null
            ? catalog.table(insert.target().table())
            : null;
    if (table == null) {
      return;
    }
    List<Output> row = insert.rows().selects().get(0).outputs();
    List<String> columns = table.insertable().stream().map(CatalogTable.Column::name).toList();
    if (!row.isEmpty()
        && row.size() < columns.size()
        && row.stream().noneMatch(value -> value.expression().form() == Form.STAR)) {
      append(insert.target().span(), " (" + names(columns.subList(0, row.size())) + ")");
    }
  }

  private List<String> keyColumns(String table, ObjectName constraint)
      throws StatementException, SQLException {
    StoredDefinition definition = catalog.definition(table);
    if (definition == null) {
      throw Refusal.of(SqlState.UNDEFINED_TABLE, "no such table: " + table);
    }
    TableModel.Clause key =
        new ConstraintNames(TableModel.of(definition.sql())).find(constraint.name());
    List<String> columns =
        key != null
                && (key.kind() == TableModel.Kind.PRIMARY_KEY
                    || key.kind() == TableModel.Kind.UNIQUE)
            ? key.columns()
            : catalog.uniqueIndexes(table).get(constraint.name());
    if (columns == null) {
      throw Refusal.of(
              SqlState.UNDEFINED_OBJECT,
              table + " has no primary key or unique constraint " + constraint.name())
          .at(constraint.span());
    }
    return columns;
  }

  private void using(StatementTree.Delete delete) throws StatementException, SQLException {
    for (Output output : delete.returning()) {
      if (output.expression().form() == Form.STAR && output.expression().qualifier() == null) {
        throw onlyTargetIsReturned(output.expression(), delete.target());
      }
    }

    Span sources =
        delete.from().get(0).span().through(delete.from().get(delete.from().size() - 1).span());
    String where = delete.where() == null ? "" : " WHERE " + sql(delete.where());
    replace(
        delete.target().span().through(delete.where() == null ? sources : delete.where().span()),
        deleteJoined(delete.target(), text.current(sources) + ", ", where));
  }

  private void deleteMatched(StatementTree.Merge merge) throws StatementException, SQLException {
    Expression condition = merge.deletion().condition();
    String where = condition == null ? "" : " WHERE " + sql(condition);
    replace(
        merge.span(),
        deleteJoined(merge.target(), "", " JOIN " + text.current(merge.source().span()) + where));
  }

  /**
   * Returns a DELETE that finds its rows by a join, so that SQLite can choose the order of tables.
   *
   * @param before the part of the FROM clause before the target
   * @param after the rest of the query
   */
  private String deleteJoined(StatementTree.Target target, String before, String after)
      throws SQLException {
    String alias = Words.name(target.alias());
    // A trigger's DELETE takes no alias.
    String table =
        text.current(target.name().span())
            + (target.alias().equals(target.table()) ? "" : " AS " + alias);
    return hasRowid(target)
        ? "DELETE FROM %s WHERE _rowid_ IN (SELECT %s._rowid_ AS %s FROM %s)"
            .formatted(table, alias, DELETED, before + table + after)
        : "DELETE FROM %s WHERE EXISTS (SELECT 1 AS %s FROM %s(VALUES (1))%s)"
            .formatted(table, DELETED, before, after);
  }

  /** Whether a subquery can read the target's rowid, which no other name hides. */
  private boolean hasRowid(StatementTree.Target target) throws SQLException {
    String table = target.table();
    return catalog.isTable(table)
        && !catalog.isWithoutRowid(table)
        && catalog.table(table).column("_rowid_") == null
        && target.with().stream().noneMatch(common -> SqlNames.same(common.name(), table));
  }

  private void returning(List<Output> outputs, StatementTree.Target target, List<Join> joined)
      throws StatementException {
    for (Output output : outputs) {
      unqualify(output.expression(), target, joined);
    }
    keepLabels(outputs);
  }

  /** In RETURNING, SQLite knows neither the target's alias nor {@code table.*}. */
  private void unqualify(Expression node, StatementTree.Target target, List<Join> joined)
      throws StatementException {
    String qualifier = node.qualifier();
    if (qualifier == null) {
      for (Expression operand : node.operands()) {
        unqualify(operand, target, joined);
      }
    } else if (!SqlNames.same(qualifier, target.alias())) {
      if (joined.stream().anyMatch(join -> SqlNames.same(qualifier, nameOf(join)))) {
        throw onlyTargetIsReturned(node, target);
      }
    } else if (node.form() == Form.STAR) {
      replace(node.span(), "*");
    } else if (!SqlNames.same(qualifier, target.table())) {
      replace(node.span(), Words.name(node.name()));
    }
  }

  private static StatementException onlyTargetIsReturned(
      Expression node, StatementTree.Target target) {
    return Refusal.unsupported(
            "RETURNING cannot read joined tables; return columns of "
                + target.alias()
                + ", or use a subquery")
        .at(node.span());
  }
}
