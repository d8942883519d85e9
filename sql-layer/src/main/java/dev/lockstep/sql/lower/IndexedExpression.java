package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.catalog.IndexTerms;
import dev.lockstep.sql.catalog.TableIndex;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.LongDecimals;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.StoredColumn;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The rule that spells an expression as an index stores it, since SQLite compares them token by
 * token. The two can differ in {@link NeutralCasts}, and in arithmetic, which an index must compute
 * without Lockstep's functions.
 */
record IndexedExpression(Context context, ExpressionLowering expressions) {
  /** Bounds the time for comparing an expression with the indexes. */
  private static final int NODES_MAX = 64;

  /** Returns the value as the key of an index, or unchanged if it is none. */
  Operand asKey(Operand value) throws StatementException {
    Bound node = value.node();
    if (node != null && context.site().destination() == Site.Destination.VIEW) {
      return withoutTextCast(value, node);
    }
    List<TableIndex> indexes =
        node == null || node.is(Form.COLUMN) || LongDecimals.readsWideColumn(node)
            ? List.of()
            : indexesFor(node);
    IndexTerms own = indexes.isEmpty() ? null : IndexTerms.of(List.of(value.sql()), null);
    if (node == null || own == null || keyAmong(indexes, own, cast -> false, node) != null) {
      return value;
    }
    NeutralCasts casts = new NeutralCasts(List.of(node));
    String key = own.column(casts);
    key = key == null ? keyAmong(indexes, own, casts, node) : key;
    if (key == null) {
      return isArithmetic(value) ? asStoredArithmetic(value, indexes) : value;
    }
    return context.applies(RewriteRule.INDEXED_EXPRESSION) ? value.with(key, value.type()) : value;
  }

  /**
   * Returns a column without the neutral cast that pg_dump writes in each comparison of a VARCHAR.
   * A view outlives indexes, so this does not depend on them.
   */
  private static Operand withoutTextCast(Operand value, Bound node) {
    boolean mayBeCast =
        !node.is(Form.COLUMN) && node.type().is(Kind.TEXT) && node.size() <= NODES_MAX;
    IndexTerms own = mayBeCast ? IndexTerms.of(List.of(value.sql()), null) : null;
    String column = own == null ? null : own.column(new NeutralCasts(List.of(node)));
    return column == null ? value : value.with(column, value.type());
  }

  /** Whether an index of all rows begins with an expression, which is lowered to {@code sql}. */
  boolean isFirstKey(Bound node, String sql) {
    List<TableIndex> indexes = completeWithExpression(indexesFor(node));
    IndexTerms own = indexes.isEmpty() ? null : IndexTerms.of(List.of(sql), null);
    return own != null
        && indexes.stream()
            .anyMatch(index -> index.terms() != null && index.terms().beginsLike(own));
  }

  private static List<TableIndex> completeWithExpression(List<TableIndex> indexes) {
    return indexes.stream().filter(index -> !index.isPartial() && index.hasExpression()).toList();
  }

  /** Adds the spelling of a partial index to a condition. Other indexes may need its own. */
  Operand asCondition(Operand condition) throws StatementException {
    Bound node = condition.bound();
    List<TableIndex> indexes = indexesFor(node).stream().filter(TableIndex::isPartial).toList();
    IndexTerms own = indexes.isEmpty() ? null : IndexTerms.of(List.of(condition.sql()), null);
    if (own == null) {
      return condition;
    }
    for (TableIndex index : indexes) {
      IndexTerms terms = Objects.requireNonNull(index.terms());
      Map<String, String> columns = columnsOf(node);
      String stored = terms.conditionLike(own, new NeutralCasts(List.of(node)), columns);
      if (stored != null
          && terms.conditionLike(own, cast -> false, columns) == null
          && context.applies(RewriteRule.INDEXED_EXPRESSION)) {
        return condition.with("(%s AND %s)".formatted(condition.sql(), stored), condition.type());
      }
    }
    return condition;
  }

  /**
   * Such a value is the same in both forms, unless the stored form fails. It may for a row that is
   * not stored.
   */
  private static boolean isArithmetic(Operand value) {
    return value.is(Form.ARITHMETIC)
        && !value.isQuotient()
        && Conditions.referencesIn(value.bound()).stream()
            .noneMatch(name -> name.source().isNamed("excluded"))
        && !value.bound().contains(part -> !part.type().isNumber() && !part.is(Kind.DATE));
  }

  /** The stored form cannot fail if an index holds its value for every row. */
  private Operand asStoredArithmetic(Operand value, List<TableIndex> indexes)
      throws StatementException {
    List<TableIndex> complete = completeWithExpression(indexes);
    Operand stored = complete.isEmpty() ? null : storedForm(value.bound());
    IndexTerms own = stored == null ? null : IndexTerms.of(List.of(stored.sql()), null);
    if (stored == null
        || own == null
        || keyAmong(complete, own, cast -> false, value.bound()) == null
        || !context.applies(RewriteRule.INDEXED_EXPRESSION)) {
      return value;
    }
    // Its digits are bounded as those of a column are, so it is compared like one.
    String label = value.bound().written().span().in(value.bound().source());
    return Operand.ofColumn(value.node(), stored.sql(), stored.type(), label);
  }

  private @Nullable Operand storedForm(Bound node) {
    Site site = context.site();
    context.moveTo(site.with(Site.Destination.TABLE));
    try {
      return expressions.checked(node);
    } catch (StatementException notInAnIndex) {
      return null;
    } finally {
      context.moveTo(site);
    }
  }

  private @Nullable String keyAmong(
      List<TableIndex> indexes, IndexTerms own, Predicate<Expression> isIgnored, Bound node)
      throws StatementException {
    Map<String, String> columns = columnsOf(node);
    for (TableIndex index : indexes) {
      String key = index.terms() == null ? null : index.terms().keyLike(own, isIgnored, columns);
      if (key != null) {
        return key;
      }
    }
    return null;
  }

  /** Returns the indexes on the columns of an expression, if those are from one row of a table. */
  private List<TableIndex> indexesFor(Bound node) {
    if (!context.searches(RewriteRule.INDEXED_EXPRESSION)
        || context.hasAnalyticalForm()
        || node.size() > NODES_MAX
        || !Operand.isRepeatable(node)
        || node.contains(part -> part.meaning().isAggregate() || part.form() == Form.WINDOW)) {
      return List.of();
    }
    List<Reference> names = Conditions.referencesIn(node);
    StoredColumn first = names.isEmpty() ? null : StoredColumn.ofTable(names.get(0).column());
    if (first == null
        || names.get(0).source().role() != Source.Role.TABLE
        || names.stream().anyMatch(name -> name.source() != names.get(0).source())) {
      return List.of();
    }
    return context.indexes().of(first.table()).stream()
        .filter(index -> index.reads(first.name()))
        .toList();
  }

  /** Returns the SQL of each column of an expression, by its name in lower case. */
  private Map<String, String> columnsOf(Bound node) throws StatementException {
    List<Bound> parts = new ArrayList<>();
    node.forEach(parts::add);
    Map<String, String> columns = new HashMap<>();
    for (Bound part : parts) {
      if (part.meaning() instanceof Reference) {
        columns.put(SqlNames.lower(part.name()), expressions.lower(part).exact().sql());
      }
    }
    return columns;
  }
}
