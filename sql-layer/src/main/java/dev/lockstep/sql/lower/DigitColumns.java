package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.lower.value.Calculation;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.LongDecimals;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets subqueries and common tables hand on {@link LongDecimals}: such a column holds a text where
 * a number cannot take all digits. Only a name in an expression reads it properly. After any other
 * use, such as {@code *} or USING, the statement is lowered again without these columns.
 */
final class DigitColumns {
  private final Context context;
  private final boolean isEnabled;

  /** The indexes of each query's columns of digits. An entry never changes. */
  private final Map<BoundQuery, BitSet> columns = new IdentityHashMap<>();

  private final Map<Source, BitSet> sources = new IdentityHashMap<>();
  private boolean isMisused;

  DigitColumns(Context context, boolean isEnabled) {
    this.context = context;
    this.isEnabled = isEnabled;
  }

  boolean isMisused() {
    return isMisused;
  }

  /** Whether a result of this type may become a column of digits. */
  boolean mayHold(SqlType type) {
    return isEnabled
        && LongDecimals.areKeptAt(context.site())
        && !context.hasAnalyticalForm()
        && type.scale() > 0
        && Calculation.mayBeLong(type);
  }

  /** Replaces the long results of a query with their digits. */
  void produce(BoundQuery query, List<Operand> results) {
    BitSet chosen = columns.get(query);
    if (chosen == null) {
      chosen = new BitSet();
      for (int i = 0; i < results.size(); i++) {
        Operand value = results.get(i);
        chosen.set(
            i,
            mayHold(query.result().type(i))
                && context.longDecimals().isLong(value)
                && !value.isVolatile()
                && !usesResult(query, i));
      }
      columns.put(query, chosen);
    }
    chosen.stream()
        .forEach(i -> results.set(i, context.longDecimals().digitsOfColumn(results.get(i))));
  }

  /** Whether the query itself may compare or compute with one of its results. */
  private static boolean usesResult(BoundQuery query, int index) {
    BoundSelect select = query.first();
    if (query.isCompound()
        || select.tree().distinct()
        || query.orderBy().stream().anyMatch(key -> key.result() == index)
        || select.groupBy().stream()
            .anyMatch(
                key -> key.bare().literal() instanceof Long position && position == index + 1)) {
      return true;
    }
    List<Bound> parts = new ArrayList<>();
    select.clauses().forEach(clause -> clause.forEach(parts::add));
    select.from().expressions().forEach(condition -> condition.forEach(parts::add));
    query.orderBy().forEach(key -> key.node().forEach(parts::add));
    Relation.Column result = query.result().columns().get(index);
    return parts.stream()
        .anyMatch(
            part ->
                part.meaning() instanceof Reference
                    && SqlNames.same(part.name(), result.name())
                    && part.type().equals(result.type()));
  }

  boolean areIn(BoundQuery query) {
    return columns.containsKey(query) && !columns.get(query).isEmpty();
  }

  /** Notes where a source has its rows from. A common table that is lowered later has no digits. */
  void read(Source source, BoundQuery query) {
    if (!columns.computeIfAbsent(query, later -> new BitSet()).isEmpty()) {
      sources.put(source, columns.get(query));
    }
  }

  /** Whether a name refers to a column of digits. */
  boolean isColumn(Reference name) {
    return has(name.source(), name.column().name());
  }

  private boolean has(Source source, String name) {
    BitSet digits = sources.get(source);
    List<Relation.Column> all = source.relation().columns();
    return digits != null
        && digits.stream().anyMatch(i -> i < all.size() && SqlNames.same(all.get(i).name(), name));
  }

  /** Notes a use of all columns with this name, such as a match of USING. */
  void useDirectly(String name) {
    isMisused |= sources.keySet().stream().anyMatch(source -> has(source, name));
  }

  /** Notes a use of all columns of a row. */
  void useDirectly(Relation row) {
    row.columns().forEach(column -> useDirectly(column.name()));
  }
}
