package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Lineage;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Results;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.function.DomainCasts;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Binds the list of a SELECT, of a row of VALUES, or of RETURNING. */
record ResultBinder(QueryBinder queries, Scope scope) {
  /** What a list may contain. */
  enum Kind {
    VALUES,
    LABELLED,
    /** The results of a subquery in an expression, which may be a whole row. */
    OF_SUBQUERY
  }

  Results bind(List<Output> outputs, Kind kind) throws StatementException, SQLException {
    List<Results.Item> items = new ArrayList<>();
    List<Relation.Column> columns = new ArrayList<>();
    boolean complete = true;
    for (Output output : outputs) {
      Expression node = output.expression();
      if (node.form() == Form.STAR) {
        complete &= scope.isComplete(node.qualifier());
        List<Bound> references = star(node, columns);
        if (scope.listsStars()) {
          requireNames(node, references);
        }
        items.add(new Results.Item(output, references, "", scope.listsStars()));
        continue;
      }
      // A column that only ties a subquery to the present row need not be grouped.
      Bound value =
          DomainCasts.ANY_COLUMN.equals(output.alias())
              ? queries.expressions().bind(node, scope)
              : queries.expressions().root(node, scope);
      if (kind != Kind.OF_SUBQUERY || outputs.size() > 1) {
        queries.expressions().requireValue(value);
      }
      Widths.requireSingle(value);
      refuseSubscriptAsAlias(output, value);
      String label = kind == Kind.VALUES ? "" : queries.label(output, scope);
      String name = kind == Kind.VALUES ? "column" + (columns.size() + 1) : label;
      items.add(new Results.Item(output, List.of(value), label));
      columns.add(
          new Relation.Column(name, value.type().withoutOverflow())
              .withNotNull(isNotNull(value))
              .withLineage(Lineage.of(List.of(value))));
    }
    return new Results(items, new Relation(columns, complete));
  }

  static boolean isNotNull(Bound value) {
    return value.bare().meaning() instanceof Reference name && name.notNull();
  }

  /** Returns a reference to each column of a star, and adds the column to the results. */
  private List<Bound> star(Expression star, List<Relation.Column> columns)
      throws StatementException {
    ExpressionBinder expressions = queries.expressions();
    String table = star.qualifier();
    if (table != null && scope.sources().stream().noneMatch(source -> source.isNamed(table))) {
      throw queries.errors().noSource(table, star.span(), scope);
    }
    List<Bound> references = new ArrayList<>();
    for (Scope.Slot slot : scope.slots(table)) {
      Relation.Column column = slot.column();
      if (!column.hidden()) {
        boolean needsTable =
            table == null
                && scope.sources().size() > 1
                && (scope.listsStars() || scope.isAmbiguous(null, column.name()));
        String qualifier = needsTable ? slot.source().alias() : table;
        boolean notNull = scope.isNotNull(table, column);
        references.add(
            new Bound(
                Expression.ofName(Form.COLUMN, star.span(), qualifier, column.name()),
                expressions.source(),
                column.type(),
                List.of(),
                List.of(),
                new Reference(slot.source(), column, notNull, false)));
        Lineage lineage = Lineage.of(List.of(references.get(references.size() - 1)));
        columns.add(column.withNotNull(notNull).withLineage(lineage));
      }
    }
    return references;
  }

  /** Refuses a star that no list of names can replace. */
  private void requireNames(Expression star, List<Bound> references) throws StatementException {
    Set<String> names = new HashSet<>();
    boolean hasNames = scope.isComplete(star.qualifier());
    for (Bound column : references) {
      String table = column.syntax().qualifier();
      hasNames &=
          names.add(SqlNames.lower(table + "." + column.name()))
              && (table != null || !scope.isAmbiguous(null, column.name()));
    }
    if (!hasNames) {
      throw queries
          .expressions()
          .located(
              Refusal.unsupported(
                  "beside USING or NATURAL, * needs columns whose names tell them apart; list the"
                      + " columns, or write ON"),
              star.span());
    }
  }

  /** Refuses a result such as {@code tags [1]}, in which SQLite takes {@code [1]} for an alias. */
  private void refuseSubscriptAsAlias(Output output, Bound value) throws StatementException {
    if (!output.hasBareBrackets() || queries.expressions().site().isStored()) {
      return;
    }
    Expression last = output.expression();
    int end = last.span().end();
    while (!last.operands().isEmpty()
        && last.operand(last.operands().size() - 1).span().end() == end) {
      last = last.operand(last.operands().size() - 1);
    }
    Reference name =
        last.form() == Form.COLUMN ? scope.resolve(last.qualifier(), last.name()) : null;
    SqlType type = name == null ? value.type() : name.column().type();
    if (type.custom() instanceof ArrayType || type.has(SqlType.Trait.JSONB)) {
      throw Refusal.unsupported(
          "a blank before a subscript is not supported; for an alias, write AS");
    }
  }
}
