package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundChange;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Results;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.FullRows;
import dev.lockstep.sql.catalog.RequiredKey;
import dev.lockstep.sql.lower.analytical.DefaultValues;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.EqualityKeys;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Splice;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.SkipsFunction;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.TwoPhaseUpdate;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lowers one INSERT, UPDATE or DELETE, and converts each assigned value to its column's type. */
final class ChangeLowering {
  private final QueryLowering queries;
  private final ExpressionLowering expressions;
  private final Context context;
  private final EditedText text;
  private final CatalogTable table;

  /**
   * Whether a value that violates its column's CHECK is certain to fail the statement. OR IGNORE
   * only skips the row, and a trigger inherits it from the statement. A view has no constraints.
   */
  private final boolean checksReject;

  private ChangeLowering(
      BoundChange change, StatementTree.Target target, QueryLowering queries, EditedText text) {
    this.queries = queries;
    this.expressions = queries.expressions();
    this.context = queries.context();
    this.text = text;
    this.table = change.table();
    this.checksReject =
        !target.orIgnore()
            && change.site().destination() != Site.Destination.TRIGGER
            && change.table().view() == null;
  }

  static void lower(BoundChange change, QueryLowering queries, EditedText text)
      throws StatementException {
    queries.with(change.with(), text);
    if (change instanceof BoundChange.Insert insert) {
      new ChangeLowering(change, insert.tree().target(), queries, text).insert(insert);
    } else if (change instanceof BoundChange.Searched searched) {
      new ChangeLowering(change, searched.tree().target(), queries, text).searched(searched);
    } else if (change instanceof BoundChange.Merge merge) {
      new ChangeLowering(change, merge.tree().target(), queries, text).merge(merge);
    }
    queries.invertedSearch().enterReturning();
    ResultList returned = new ResultList(change.returning(), queries);
    returned.widen(change.returning().relation(), false);
    returned.write(text, true);
    for (Results.Item item : change.returning().items()) {
      if (item.isStar() && !item.isListed()) {
        // In RETURNING, SQLite does not know table.*.
        text.replace(item.tree().span(), "*");
      }
    }
  }

  private void merge(BoundChange.Merge merge) throws StatementException {
    FromLowering from = new FromLowering(queries, text);
    from.sources(merge.from().joins());
    from.expressions(merge.from());
    set(merge.assignments(), null);
    queries.putAll(merge.deletion(), text);
    BoundQuery row = merge.values();
    if (row != null) {
      text.replace(
          row.tree().span(),
          queries.separateRows(row, values -> assign(merge.targets(), values, merge.key()), null));
    }
    StatementTree.Merge tree = merge.tree();
    if (tree.deletion() != null) {
      String after =
          " JOIN " + text.current(tree.source().span()) + where(tree.deletion().condition());
      text.replace(
          tree.span(),
          deleteJoined(tree.target(), merge.hasRowid(), UnaryOperator.identity(), "", after));
    }
  }

  private String where(@Nullable Expression condition) {
    return condition == null ? "" : " WHERE " + text.current(condition.span());
  }

  private void deleteUsing(BoundChange.Searched change) {
    StatementTree.SearchedChange tree = change.tree();
    Span sources =
        tree.from().get(0).span().through(tree.from().get(tree.from().size() - 1).span());
    text.replace(
        tree.target().span().through(tree.where() == null ? sources : tree.where().span()),
        deleteJoined(
            tree.target(),
            change.hasRowid(),
            rowid -> JoinedValues.holding(change, rowid),
            text.current(sources) + ", ",
            where(tree.where())));
  }

  /**
   * Returns a DELETE that finds its rows by a join, so that SQLite can choose the order of tables.
   *
   * @param selected gives what the join selects for the SQL of the rowid
   * @param before the part of the FROM clause before the target
   * @param after the rest of the query
   */
  private String deleteJoined(
      StatementTree.Target target,
      boolean hasRowid,
      UnaryOperator<String> selected,
      String before,
      String after) {
    String alias = Words.name(target.alias());
    // A trigger's DELETE takes no alias.
    String name =
        text.current(target.name().span())
            + (target.alias().equals(target.table()) ? "" : " AS " + alias);
    return hasRowid
        ? "DELETE FROM %s WHERE _rowid_ IN (SELECT %s AS %s FROM %s)"
            .formatted(
                name,
                selected.apply(alias + "._rowid_"),
                AddedQueries.DELETED,
                before + name + after)
        : "DELETE FROM %s WHERE EXISTS (SELECT 1 AS %s FROM %s(VALUES (1))%s)"
            .formatted(name, AddedQueries.DELETED, before, after);
  }

  private void insert(BoundChange.Insert insert) throws StatementException {
    StatementTree.Insert tree = insert.tree();
    Span name = tree.target().name().span();
    insert.upserts().stream()
        .flatMap(upsert -> upsert.exclusions().stream())
        .forEach(each -> text.replace(name, SkipsFunction.mark(each) + text.current(name)));
    BoundQuery rows = insert.rows();
    List<Integer> given = givenColumns(insert);
    List<String> names = given.stream().map(i -> insert.targets().get(i).name()).toList();
    boolean listsOtherColumns =
        names.size()
            < (tree.columns().isEmpty() ? insert.table().insertable() : tree.columns()).size();
    if (rows != null) {
      boolean mayBeCopiedRaw =
          tree.columns().isEmpty() && !listsOtherColumns && FullRows.mayBeCopiedRaw(rows.tree());
      if (!insert.upserts().isEmpty()) {
        queries.precedeUpsert(rows);
      }
      text.replace(
          rows.tree().span(), rows(insert, rows, given) + (mayBeCopiedRaw ? " LIMIT -1" : ""));
    }
    RequiredKey key = insert.key();
    if (key != null && (rows == null || names.stream().noneMatch(key::isNamed))) {
      addOmitted(key, tree, rows == null ? List.of() : names);
    } else if (listsOtherColumns) {
      Span head = tree.target().span();
      text.replace(
          new Span(head.start(), tree.source().start()),
          text.current(head) + " (" + FromLowering.names(names) + ") ");
    }
    for (int i = 0; i < insert.upserts().size(); i++) {
      upsert(insert.upserts().get(i), tree.upserts().get(i));
    }
  }

  /**
   * Returns the indexes of the targets, without those that are DEFAULT in every row if any other
   * remains.
   */
  private static List<Integer> givenColumns(BoundChange.Insert insert) {
    List<Integer> all = IntStream.range(0, insert.targets().size()).boxed().toList();
    BoundQuery rows = insert.rows();
    if (rows == null || !insert.assignsEachRow()) {
      return all;
    }
    List<Integer> given =
        all.stream()
            .filter(i -> !rows.selects().stream().allMatch(row -> isDefault(row, i, all.size())))
            .toList();
    return given.isEmpty() ? all : given;
  }

  private static boolean isDefault(BoundSelect row, int index, int width) {
    List<Results.Item> items = row.results().items();
    return row.tree().isValues()
        && items.size() == width
        && !items.get(index).isStar()
        && items.get(index).values().get(0).is(Form.KEYWORD);
  }

  private String rows(BoundChange.Insert insert, BoundQuery rows, List<Integer> given)
      throws StatementException {
    if (insert.assignsEachRow()) {
      // Converted in its place, a value is rounded once, and a parameter needs no function.
      return queries.separateRows(
          rows,
          values -> assign(insert.targets(), values, insert.key()),
          given.size() < insert.targets().size() ? given : null);
    }
    Row row = Row.ofQuery(rows, queries.query(rows), queries);
    assign(insert.targets(), row.values(), insert.key());
    return row.sql();
  }

  /** Adds the key to an INSERT that omits it, with a value that fails at the first row. */
  private void addOmitted(RequiredKey key, StatementTree.Insert insert, List<String> listed) {
    Span head = insert.target().span();
    String names =
        Stream.concat(listed.stream(), Stream.of(key.column()))
            .map(Words::name)
            .collect(Collectors.joining(", "));
    // WHERE keeps SQLite from taking a following ON CONFLICT for a join's condition.
    String rows =
        insert.rows() == null
            ? "VALUES (" + key.failure() + ")"
            : "SELECT *, %s FROM (%s) WHERE 1"
                .formatted(key.failure(), text.current(insert.rows().span()));
    text.replace(head.through(insert.source()), text.current(head) + " (" + names + ") " + rows);
  }

  private void upsert(BoundChange.Upsert upsert, StatementTree.Upsert tree)
      throws StatementException {
    ObjectName constraint = tree.constraint();
    if (constraint != null && !upsert.exclusions().isEmpty()) {
      text.replace(tree.span(), "");
    } else if (constraint != null) {
      List<String> keys =
          upsert.constraint().stream()
              .map(column -> Operand.of(Words.name(column.name()), column))
              .map(
                  key -> (EqualityKeys.isIndexedByKey(key) ? EqualityKeys.orValue(key) : key).sql())
              .toList();
      List<String> terms =
          ConflictTarget.withEqualNulls(keys, null, context.site().catalog(), table.name());
      text.replace(constraint.span(), "(" + String.join(", ", terms) + ")");
    }
    // SQLite finds the index only if the expressions are those that CREATE INDEX has stored.
    Site site = context.site();
    context.moveTo(site.with(Site.Destination.TABLE));
    for (Bound node : upsert.index()) {
      Operand key = expressions.checked(node);
      text.replace(
          node.place(),
          (EqualityKeys.isIndexedByKey(key) ? EqualityKeys.orValue(key) : key.exact()).sql());
    }
    context.moveTo(site);
    if (upsert.index().stream().anyMatch(node -> node.bare().form() != Form.COLUMN)) {
      new ConflictTarget(upsert.index(), tree.key()).respell(site.catalog(), table.name(), text);
    }
    if (!upsert.index().isEmpty()) {
      new ConflictTarget(upsert.index(), tree.key())
          .respellForEqualNulls(site.catalog(), table.name(), text);
    }
    set(upsert.assignments(), null);
    queries.putAll(upsert.clauses(), text);
  }

  private void searched(BoundChange.Searched change) throws StatementException {
    queries.temporaryIndex().enter(change);
    FromLowering from = new FromLowering(queries, text);
    from.sources(change.from().joins());
    from.expressions(change.from());
    set(change.assignments(), change.key());
    holdJoinedValues(change);
    // With a LIMIT, SQLite would also compute values for the rows that it then leaves out.
    if (change.setReadsTable() && change.from().joins().isEmpty() && !change.tree().limited()) {
      Span last = change.assignments().get(change.assignments().size() - 1).value().place();
      text.replace(last, text.current(last) + " " + TwoPhaseUpdate.FROM);
    }
    queries.putAll(change.clauses(), text);
    queries.invertedSearch().apply(change, text);
    new ExistsFirst(context, expressions).apply(change, text);
    queries.limit(change.tree().limit(), change.limits(), text);
    if (change.tree() instanceof StatementTree.Delete && !change.tree().from().isEmpty()) {
      deleteUsing(change);
    }
  }

  private void holdJoinedValues(BoundChange.Searched change) {
    for (BoundChange.Assignment assignment : change.assignments()) {
      if (assignment.targets().size() == 1) {
        Bound value = assignment.value();
        String column = columnBefore(value);
        String sql = text.current(value.place()).substring(column.length());
        text.replace(value.place(), column + JoinedValues.holding(change, sql));
        return;
      }
    }
  }

  /** The new array of {@code SET a[i] = x} has the place of the whole assignment. */
  private static String columnBefore(Bound value) {
    return value.form() == Form.OPERATOR && value.name().equals("[]=")
        ? value.operand(0).place().in(value.source()) + " = "
        : "";
  }

  private void set(List<BoundChange.Assignment> assignments, @Nullable RequiredKey key)
      throws StatementException {
    context.setComputesResults(true);
    for (BoundChange.Assignment assignment : assignments) {
      String increment = decimalIncrement(assignment);
      Bound value = assignment.value();
      String column = columnBefore(value);
      text.replace(
          value.place(), column + (increment == null ? assigned(assignment, key) : increment));
    }
    context.setComputesResults(false);
  }

  private String assigned(BoundChange.Assignment assignment, @Nullable RequiredKey key)
      throws StatementException {
    Row row =
        assignment.targets().size() == 1
            ? new Row(
                new ArrayList<>(List.of(expressions.lower(assignment.value()))),
                values -> values.get(0).sql())
            : expressions.row(assignment.value());
    assign(assignment.targets(), row.values(), key);
    return row.sql();
  }

  /**
   * Computes {@code SET balance = balance - ?} in whole units, such as cents. Ordinary decimal
   * arithmetic would call a Java function on every replica. Returns null for other assignments.
   */
  private @Nullable String decimalIncrement(BoundChange.Assignment assignment)
      throws StatementException {
    Bound sum = assignment.value().ungrouped();
    BoundChange.Target target = assignment.targets().get(0);
    if (!target.type().hasWholeUnits()
        || !checksReject
        || sum.form() != Form.ARITHMETIC
        || !List.of("+", "-").contains(sum.name())
        || sum.operand(0).form() != Form.COLUMN
        || sum.operand(1).form() != Form.PARAMETER
        || !sum.operand(0).type().equals(SqlType.of(target.type()))) {
      return null;
    }
    Operand amount = expressions.lower(sum.operand(1));
    return context.parameters().convert(amount, target.type(), Use.ADD, target.label())
        ? Splice.inGroups(
            assignment.value(),
            "round(round(%1$s * 1e%2$s) %3$s %4$s) / 1e%2$s"
                .formatted(
                    expressions.lower(sum.operand(0)).sql(),
                    target.type().scale(),
                    sum.name(),
                    amount.sql()))
        : null;
  }

  /** Returns a column's default, which was converted to its type when it was stored. */
  private String defaultOf(BoundChange.Target target) {
    CatalogTable.Column column = table.column(target.name());
    return column == null ? "NULL" : DefaultValues.expressionOf(column);
  }

  /** Converts a row's values to the types of their columns. The key must not get NULL. */
  private void assign(
      List<BoundChange.Target> targets, List<Operand> values, @Nullable RequiredKey key)
      throws StatementException {
    for (int i = 0; i < Math.min(targets.size(), values.size()); i++) {
      BoundChange.Target target = targets.get(i);
      Operand value =
          values.get(i).is(Form.KEYWORD)
              ? Operand.of(defaultOf(target), SqlType.of(target.type()))
              : context
                  .conversions()
                  .assign(values.get(i), target.type(), target.label(), checksReject);
      context.singleReals().noteAssignment(values.get(i), table, target.name());
      if (key != null && key.isNamed(target.name())) {
        value = value.with(key.required(value.sql()), value.type());
      }
      values.set(i, value);
    }
  }
}
