package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Meaning;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Results;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.lower.value.EqualityKeys;
import dev.lockstep.sql.lower.value.RuntimeCheck;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.function.Operators;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a grouped query that uses a column outside an aggregate without grouping by it, such as
 * {@code SELECT a, b FROM t GROUP BY a}. SQLite would take b from an arbitrary row. As in
 * PostgreSQL, a query that groups by a table's primary key may use all columns of that table.
 */
final class Grouping {
  private final BoundSelect select;
  private final Scope scope;
  private final Aggregates aggregates;
  private final List<Bound> keys = new ArrayList<>();

  private Grouping(BoundSelect select, Scope scope) {
    this.select = select;
    this.scope = scope;
    this.aggregates = new Aggregates(scope);
    select.groupBy().forEach(this::addKey);
  }

  /** Checks the results and the clauses that follow GROUP BY. */
  static void check(BoundSelect select, List<BoundQuery.SortKey> orderBy, Scope scope)
      throws StatementException {
    boolean groups = !select.tree().groupBy().isEmpty();
    if (groups || select.hasAggregate() || select.tree().having() != null) {
      // Without GROUP BY there is a single row, so ORDER BY has no effect.
      new Grouping(select, scope).checkClauses(groups ? orderBy : List.of());
    }
  }

  private void addKey(Bound key) {
    if (key.form() == Form.GROUPING || key.form() == Form.ROW) {
      key.operands().forEach(this::addKey);
      return;
    }
    keys.add(resultFor(key.bare()).bare());
    if (EqualityKeys.isKey(key)) {
      keys.add(resultFor(key.operand(0).bare()).bare());
    }
  }

  /** Returns the result that a position or an alias stands for, or else the key itself. */
  private Bound resultFor(Bound key) {
    if (key.literal() instanceof Long position) {
      List<Bound> values = select.results().values();
      return position >= 1 && position <= values.size() ? values.get(position.intValue() - 1) : key;
    } else if (key.meaning() instanceof Reference name && name.source() == scope.results()) {
      return select
          .results()
          .values()
          .get(scope.results().relation().columns().indexOf(name.column()));
    }
    return key;
  }

  private void checkClauses(List<BoundQuery.SortKey> orderBy) throws StatementException {
    for (Results.Item item : select.results().items()) {
      if (item.isStar()) {
        requireDistinctNames(item.values());
      }
    }
    for (Bound value : select.results().values()) {
      requireGrouped(value);
    }
    for (Bound clause : select.clauses()) {
      if (clause != select.where()) {
        requireGrouped(clause);
      }
    }
    for (BoundQuery.SortKey key : orderBy) {
      requireGrouped(key.node());
    }
  }

  /** Refuses {@code *} if one source has two columns of a name. */
  private void requireDistinctNames(List<Bound> columns) throws StatementException {
    for (int i = 0; i < columns.size(); i++) {
      Bound column = columns.get(i);
      if (columns.subList(0, i).stream().anyMatch(earlier -> isSame(earlier, column))) {
        throw Refusal.of(
            SqlState.GROUPING_ERROR,
            "* has several columns named "
                + column.name()
                + "; give them different aliases to group by them");
      }
    }
  }

  private void requireGrouped(Bound node) throws StatementException {
    if (node.isAggregate() || isLowered(node) || keys.stream().anyMatch(key -> isSame(key, node))) {
      return;
    }
    Source source = sourceOf(node);
    if (source != null && !source.hasKeyAmong(keys)) {
      throw Refusal.of(
          SqlState.GROUPING_ERROR,
          "column "
              + node.column()
              + " must appear in GROUP BY or in an aggregate function such as min()");
    }
    for (List<Bound> children : List.of(operandsOf(node), node.clauses())) {
      for (Bound child : children) {
        requireGrouped(child);
      }
    }
  }

  /** A lowered expression has passed the check as it was written, and matches no key any more. */
  private static boolean isLowered(Bound node) {
    return node.meaning() instanceof Meaning.Lowered
        || RuntimeCheck.isCheck(node)
        || node.isCallOf("lockstep_number");
  }

  /** The operands of a subquery are the values that it takes from this query. */
  private List<Bound> operandsOf(Bound node) {
    return node.isSubquery() ? aggregates.usedBy(node) : node.operands();
  }

  /** Any two parameters count as the same, because JDBC cannot use one in two places. */
  private boolean isSame(Bound first, Bound second) {
    Bound one = first.ungrouped();
    Bound other = second.ungrouped();
    if (!haveSameOperator(one, other)) {
      return false;
    }
    List<Bound> ones = operandsOf(one);
    List<Bound> others = operandsOf(other);
    if (ones.size() != others.size()) {
      return false;
    } else if (one.isCallOf("extract") && ones.size() == 2) {
      // The field is a word or a string.
      return SqlNames.same(ones.get(0).name(), others.get(0).name())
          && isSame(ones.get(1), others.get(1));
    }
    return IntStream.range(0, ones.size()).allMatch(i -> isSame(ones.get(i), others.get(i)));
  }

  private boolean haveSameOperator(Bound one, Bound other) {
    return one.form() == other.form()
        && switch (one.form()) {
          case PARAMETER -> true;
          case STRING -> one.name().equals(other.name());
          case COLUMN ->
              SqlNames.same(one.name(), other.name()) && sourceOf(one) == sourceOf(other);
          default -> SqlNames.same(canonicalName(one), canonicalName(other));
        };
  }

  /** Returns one spelling for synonymous types and operators, such as INT and INTEGER. */
  private static String canonicalName(Bound node) {
    if (node.form() == Form.CAST) {
      ColumnType type = ColumnType.of(node.name());
      return type.kind() == ColumnType.Kind.ANY ? node.name() : type.sql();
    }
    return Operators.symbolOf(node.syntax());
  }

  /** Returns the entry of this query's FROM clause that has the node as a column, or null. */
  private @Nullable Source sourceOf(Bound node) {
    return node.meaning() instanceof Reference name
            && name.source() != scope.results()
            && scope.owns(name)
            && name.source().relation().column(node.name()) != null
        ? name.source()
        : null;
  }
}
