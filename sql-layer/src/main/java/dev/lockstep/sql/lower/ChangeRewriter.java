package dev.lockstep.sql.lower;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.FullRows;
import dev.lockstep.sql.catalog.ReferringKey;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.RewriteContext.Destination;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.StatementTree.Assignment;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.TwoPhaseUpdate;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rewrites one INSERT, UPDATE or DELETE for the standard SQL mode, converting each assigned value
 * to the type of its column.
 */
final class ChangeRewriter {
  private final RewriteContext context;
  private final SchemaTypes schema;
  private final SelectRewriter queries;
  private final ExpressionRewriter expressions;
  private final StatementTree.Target target;
  private final CatalogTable table;
  private final Relation columns;
  private final NameScope outer;

  ChangeRewriter(
      RewriteContext context, SchemaTypes schema, StatementTree.Target target, NameScope scope)
      throws StatementException, SQLException {
    this.context = context;
    this.schema = schema;
    this.queries = new SelectRewriter(context, schema);
    this.expressions = queries.expressions;
    this.target = target;
    this.table = schema.table(target.table());
    this.columns = queries.table(target.table());
    this.outer = queries.with(target.with(), scope);
  }

  /** Rewrites an INSERT, and returns the columns of its RETURNING clause. */
  Relation insert(StatementTree.Insert insert) throws StatementException, SQLException {
    List<String> names =
        insert.columns().isEmpty()
            ? table.insertable().stream().map(CatalogTable.Column::name).toList()
            : insert.columns();
    QueryTree rows = insert.rows();
    ReferringKey key = referringKey();
    if (rows != null && rows.hasIndependentResults()) {
      // Convert each value to its column's type right where it appears in the VALUES or SELECT
      // list, rather than in a query wrapped around that list. This way a value is rounded only
      // once, and a parameter needs no conversion function in the SQL.
      NameScope scope = queries.with(rows.with(), outer);
      for (QueryTree.Select row : rows.selects()) {
        assign(names, RowOperand.of(queries.values(row, scope)), key);
      }
      expressions.rewriteAll(rows.limits(), scope);
    } else if (rows != null) {
      assign(names, RowOperand.ofQuery(rows, queries.query(rows, outer)), key);
    }
    if (rows != null && insert.columns().isEmpty() && FullRows.mayBeCopiedRaw(rows)) {
      context.text.replace(rows.span(), context.text.current(rows.span()) + " LIMIT -1");
    }
    if (key != null && (rows == null || names.stream().noneMatch(key::isNamed))) {
      addOmitted(key, insert);
    }
    for (StatementTree.Upsert upsert : insert.upserts()) {
      upsert(upsert);
    }
    return queries.returning(insert.returning(), scopeOfTable(target.table()));
  }

  /**
   * Returns the key that must not get NULL, or null. A BEFORE trigger may still supply the key, so
   * the check is then left to the folding of triggers.
   */
  private ReferringKey referringKey() throws SQLException {
    ReferringKey key = ReferringKey.of(table);
    return key == null
            || schema.catalog.routines().triggersOf(table.name()).stream()
                .anyMatch(trigger -> trigger.isBefore() && trigger.events().contains(Event.INSERT))
        ? null
        : key;
  }

  /** Adds the key to an INSERT that omits it, with a value that fails at the first row. */
  private void addOmitted(ReferringKey key, StatementTree.Insert insert) {
    Span head = insert.target().span();
    String names =
        Stream.concat(insert.columns().stream(), Stream.of(key.column()))
            .map(Words::name)
            .collect(Collectors.joining(", "));
    // WHERE keeps SQLite from taking a following ON CONFLICT for a join's condition.
    String rows =
        insert.rows() == null
            ? "VALUES (" + key.failure() + ")"
            : "SELECT *, %s FROM (%s) WHERE 1"
                .formatted(key.failure(), context.text.current(insert.rows().span()));
    context.text.replace(
        head.through(insert.source()), context.text.current(head) + " (" + names + ") " + rows);
  }

  private void upsert(StatementTree.Upsert upsert) throws StatementException, SQLException {
    NameScope scope = scopeOfTable(target.alias());
    // Rewrite the expressions in ON CONFLICT (...) exactly as they were rewritten in CREATE INDEX.
    // SQLite finds the unique index only if the expressions are identical.
    Destination destination = context.destination;
    context.destination = Destination.TABLE;
    expressions.rewriteAll(upsert.index(), scope).stream()
        .filter(EqualityKeys::isCitext)
        .forEach(key -> EqualityKeys.put(context, key));
    context.destination = destination;
    scope.addQualified("excluded", columns);
    set(upsert.assignments(), scope);
    expressions.rewriteAll(upsert.clauses(), scope);
  }

  /** Rewrites an UPDATE or DELETE, and returns the columns of its RETURNING clause. */
  Relation update(StatementTree.SearchedChange update) throws StatementException, SQLException {
    NameScope joined = new NameScope(outer);
    List<Expression> conditions = queries.from(update.from(), joined, outer);
    joined.add(target.alias(), columns, List.of());
    expressions.rewriteAll(conditions, joined);
    Set<String> named = Set.copyOf(context.tables);
    context.tables.clear();
    set(update.assignments(), joined);
    // With a LIMIT, SQLite would also compute values for the rows that it then leaves out.
    if (update.from().isEmpty()
        && !update.limited()
        && mayReadTarget(update.assignments(), context.tables)) {
      Span last = update.assignments().get(update.assignments().size() - 1).value().span();
      context.text.replace(last, context.text.current(last) + " " + TwoPhaseUpdate.FROM);
    }
    context.tables.addAll(named);
    expressions.rewriteAll(update.clauses(), joined);
    return queries.returning(update.returning(), scopeOfTable(target.table()));
  }

  /** Whether a SET clause that names these tables may read the table that it updates. */
  private boolean mayReadTarget(List<Assignment> assignments, Set<String> tables)
      throws StatementException, SQLException {
    for (String name : tables) {
      if (SqlNames.same(name, table.name()) || schema.table(name).view() != null) {
        return true;
      }
    }
    return !target.with().isEmpty()
        && assignments.stream()
            .map(assignment -> context.text.original(assignment.value().span()))
            .anyMatch(value -> SqlNames.upper(value).contains("SELECT"));
  }

  private NameScope scopeOfTable(String alias) {
    NameScope scope = new NameScope(outer);
    scope.add(alias, columns, List.of());
    return scope;
  }

  private void set(List<Assignment> assignments, NameScope scope)
      throws StatementException, SQLException {
    for (Assignment assignment : assignments) {
      if (rewriteDecimalIncrement(assignment, scope)) {
        continue;
      }
      scope.computesResults = true;
      RowOperand values =
          assignment.columns().size() == 1
              ? RowOperand.of(List.of(expressions.rewrite(assignment.value(), scope)))
              : expressions.row(assignment.value(), scope);
      scope.computesResults = false;
      assign(assignment.columns(), values, null);
    }
  }

  /**
   * Optimizes an assignment of the form {@code SET balance = balance - ?} on a decimal column. The
   * rewritten SQL calculates in whole multiples of the column's smallest unit, such as cents.
   * Ordinary decimal arithmetic would call a Java function on every replica.
   *
   * @return false if the optimization does not apply
   */
  private boolean rewriteDecimalIncrement(Assignment assignment, NameScope scope)
      throws StatementException, SQLException {
    Expression sum = assignment.value().ungrouped();
    String name = assignment.columns().get(0);
    ColumnType type = schema.targetType(table, name);
    if (!type.hasWholeUnits()
        || !checksReject()
        || sum.form() != Form.ARITHMETIC
        || !List.of("+", "-").contains(sum.name())
        || sum.operand(0).form() != Form.COLUMN
        || sum.operand(1).form() != Form.PARAMETER) {
      return false;
    }
    Operand column = expressions.rewrite(sum.operand(0), scope);
    if (!column.type().equals(OperandType.of(type))
        || !context.convertParameter(sum.operand(1), type, Use.ADD, table.name() + "." + name)) {
      return false;
    }
    String parameter = context.text.current(sum.operand(1).span());
    context.text.replace(
        sum.span(),
        "round(round(%1$s * 1e%2$s) %3$s %4$s) / 1e%2$s"
            .formatted(column.sql(), type.scale(), sum.name(), parameter));
    return true;
  }

  /**
   * Returns whether a value that violates a column's CHECK constraint is certain to fail this
   * statement. With OR IGNORE, SQLite would only skip the row. The same can happen inside a
   * trigger, which inherits OR IGNORE from the statement that fires it. A view has no constraints.
   */
  private boolean checksReject() {
    return !target.orIgnore() && context.destination != Destination.TRIGGER && table.view() == null;
  }

  /**
   * Converts a row's values to the types of their columns.
   *
   * @param key the key that must not get NULL, or null
   */
  private void assign(List<String> names, RowOperand row, ReferringKey key)
      throws StatementException, SQLException {
    for (int i = 0; i < Math.min(names.size(), row.width()); i++) {
      ColumnType type = schema.targetType(table, names.get(i));
      String label = table.name() + "." + names.get(i);
      Operand value = expressions.casts.assign(row.get(i), type, label, checksReject());
      if (key != null && key.isNamed(names.get(i))) {
        // A parameter is repeated, and so needs its number.
        boolean isBare = value.is(Form.PARAMETER) && value.sql().equals("?");
        String sql = isBare ? "?" + value.node().ungrouped().name() : value.sql();
        value = value.with(key.required(sql), value.type());
      }
      row.set(i, value);
    }
    row.write(context);
  }
}
