package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Subquery;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lowers queries. Each call edits its own copy of the text, so a query can be lowered twice. */
final class QueryLowering {
  /** Changes the values of a row in place. */
  interface RowConversion {
    void apply(List<Operand> values) throws StatementException;
  }

  /** The SQL of LIMIT and OFFSET. */
  record Limit(String count, @Nullable String offset) {
    /** Returns the SQL for the number of rows up to the last result. Negative means all. */
    String rowsToLast() {
      return offset == null
          ? "(" + count + ")"
          : "iif((%1$s) BETWEEN 0 AND %3$s AND (%2$s) BETWEEN 0 AND %3$s, (%1$s) + (%2$s), -1)"
              .formatted(count, offset, Integer.MAX_VALUE);
    }
  }

  private final Context context;
  private final NumberedLabels labels;

  private final ExpressionLowering expressions;
  private final TemporaryIndex temporaryIndex;
  private final InvertedSearch invertedSearch;
  private final Set<BoundSelect> beforeUpserts = Collections.newSetFromMap(new IdentityHashMap<>());

  QueryLowering(Context context, NumberedLabels labels) {
    this.context = context;
    this.labels = labels;
    this.expressions = new ExpressionLowering(context, this);
    this.temporaryIndex = new TemporaryIndex(context, expressions);
    this.invertedSearch = new InvertedSearch(context, expressions);
  }

  Context context() {
    return context;
  }

  NumberedLabels labels() {
    return labels;
  }

  ExpressionLowering expressions() {
    return expressions;
  }

  InvertedSearch invertedSearch() {
    return invertedSearch;
  }

  TemporaryIndex temporaryIndex() {
    return temporaryIndex;
  }

  /** Returns the SQL for the span of the query's tree. */
  String query(BoundQuery query) throws StatementException {
    return query(query, query.isCompound());
  }

  /** Takes whether other SQL reads the results. */
  private String query(BoundQuery query, boolean isRead) throws StatementException {
    EditedText text = new EditedText(query.source());
    with(query.with(), text);
    List<SelectLowering> selects = new ArrayList<>();
    IndexedPage page = invertedSearch.pageOf(query);
    for (BoundSelect select : query.selects()) {
      selects.add(new SelectLowering(select, this, text));
      temporaryIndex.apply(query, select, text);
      if (page == null) {
        invertedSearch.apply(select, text);
      }
      new ExistsFirst(context, expressions).apply(query, select, text);
    }
    CompoundRows compound = new CompoundRows(query, context);
    if (query.isCompound()) {
      compound.unify(selects, context.comparisons());
    }
    boolean isWrapped = compound.isWrapped();
    ResultOrder order =
        new ResultOrder(this, query, selects.get(0).results(), isWrapped, new BitSet());
    context.setComputesResults(query.first().tree().hasGroupingSets());
    for (BoundQuery.SortKey key : query.orderBy()) {
      text.replace(key.node().place(), order.lower(key));
    }
    context.setComputesResults(false);
    Limit limit = limit(query.tree().limit(), query.limits(), text);
    if (page == null || !invertedSearch.apply(page, limit, text)) {
      new SortedPrefix(context, query).apply(limit, text);
    }
    new FirstGroups(context, query).apply(selects.get(0), limit, text);
    new ExtremeRow(context, query).apply(text);
    new BothEnds(context, query).apply(text);
    for (SelectLowering select : selects) {
      order.sortedAsNumbers().stream().forEach(select.results()::shorten);
      select.results().widen(query.result(), isRead);
    }
    boolean mergesByValue = compound.mergesByValue();
    for (int i = 0; i < selects.size(); i++) {
      selects.get(i).mergeDuplicates(query.result(), mergesByValue);
      selects.get(i).finish(i == 0, query.isCompound() ? List.of() : query.orderBy());
    }
    if (isWrapped || compound.isSortedValues()) {
      compound.wrap(text);
    }
    return text.current(query.tree().span());
  }

  /** Notes that ON CONFLICT follows a query. */
  void precedeUpsert(BoundQuery query) {
    if (query.orderBy().isEmpty() && query.limits().isEmpty()) {
      beforeUpserts.add(query.selects().get(query.selects().size() - 1));
    }
  }

  boolean precedesUpsert(BoundSelect select) {
    return beforeUpserts.contains(select);
  }

  /** Lowers the query of a view. Its readers take the types from the lowered SQL. */
  String view(BoundQuery query) throws StatementException {
    return fenced(query, query(query));
  }

  /** Lowers a query from which another one selects. */
  String source(BoundQuery query) throws StatementException {
    return fenced(query, query(query, true));
  }

  /**
   * Returns the SQL for the span of the subquery's tree. For the role ROW, it fails at a second
   * row.
   */
  String subquery(Subquery subquery) throws StatementException {

    boolean computesResults = context.computesResults();
    context.setComputesResults(false);
    String sql = query(subquery.query(), true);
    context.setComputesResults(computesResults);
    return subquery.role() == Subquery.Role.ROW
        ? ScalarSubquery.checked(subquery.query(), sql, context.site())
        : sql;
  }

  /**
   * Lowers rows that are converted one by one, and whose labels nobody sees.
   *
   * @param kept the indexes of the values that remain in each row, unless all do
   */
  String separateRows(BoundQuery query, RowConversion conversion, @Nullable List<Integer> kept)
      throws StatementException {
    EditedText text = new EditedText(query.source());
    with(query.with(), text);
    for (BoundSelect select : query.selects()) {
      SelectLowering row = new SelectLowering(select, this, text);
      conversion.apply(row.results().values());
      row.finish(false, List.of());
      if (kept != null) {
        List<Output> values = select.tree().outputs();
        text.replace(
            values.get(0).span().through(values.get(values.size() - 1).span()),
            list(kept.stream().map(row.results().values()::get).toList()));
      }
    }
    CompoundRows rows = new CompoundRows(query, context);
    if (rows.isSortedValues()) {
      rows.wrap(text);
    }
    limit(query.tree().limit(), query.limits(), text);
    return text.current(query.tree().span());
  }

  /**
   * Wraps a lowered query in one that selects {@code values}, which name its columns as {@code
   * original} does.
   */
  String converted(BoundQuery query, String sql, List<Operand> original, List<Operand> values)
      throws StatementException {
    QueryTree tree = query.tree();
    if (tree.selects().get(0).outputs().get(0).expression().span().equals(tree.span())) {
      throw Refusal.unsupported("the table behind IN has other types; write IN (SELECT …)");
    }
    // WHERE keeps SQLite from taking a following ON CONFLICT for a join's condition.
    return "WITH lockstep_unconverted (%s) AS (%s) SELECT %s FROM lockstep_unconverted WHERE 1"
        .formatted(list(original), fenced(query, sql), list(values));
  }

  private static String list(List<Operand> operands) {
    return operands.stream().map(Operand::sql).collect(Collectors.joining(", "));
  }

  void with(List<BoundQuery.CommonTable> tables, EditedText text) throws StatementException {
    for (BoundQuery.CommonTable table : tables) {
      Span span = table.query().tree().span();
      text.replace(span, source(table.query()));
      if (table.otherName() != null) {
        text.replace(table.tree().nameSpan(), table.otherName());
      }
      if (!table.unlisted().isEmpty()) {
        int closing = table.query().source().lastIndexOf(')', span.start());
        text.replace(
            new Span(closing, closing + 1),
            table.unlisted().stream()
                .map(Words::name)
                .collect(Collectors.joining(", ", ", ", ")")));
      }
    }
  }

  /** Lowers whole expressions of clauses in their places. */
  void putAll(List<Bound> nodes, EditedText text) throws StatementException {
    for (Bound node : nodes) {
      text.replace(node.place(), expressions.checked(node).sql());
    }
  }

  /** Spells OFFSET and FETCH as SQLite does. NULL means no limit and no offset. */
  Limit limit(QueryTree.Limit limit, List<Bound> values, EditedText text)
      throws StatementException {
    String count = "-1";
    String offset = null;
    for (Bound value : values) {
      Span place = value.place();
      boolean isCount = limit.count() != null && place.equals(limit.count().span());
      // FETCH FIRST ROW ONLY has no text for its count.
      String sql = "1";
      if (place.start() < place.end()) {
        sql = rows(value, isCount ? "-1" : "0");
        text.replace(place, sql);
      }
      if (isCount) {
        count = sql;
      } else {
        offset = sql;
      }
    }
    if (limit.standardSpelling() != null && !limit.withTies()) {
      text.replace(
          limit.standardSpelling(), "LIMIT " + count + (offset == null ? "" : " OFFSET " + offset));
    }
    return new Limit(count, offset);
  }

  /** A bare parameter stays as it is, because SQLite plans the query with its value. */
  private String rows(Bound value, String ifNull) throws StatementException {
    if (value.is(Form.NULL)) {
      return ifNull;
    }
    String sql = expressions.checked(value).sql();
    if (value.is(Form.PARAMETER)) {
      Use use = ifNull.equals("0") ? Use.OFFSET : Use.LIMIT;
      context.parameters().convert(value, ColumnType.BIGINT, use, null);
    }
    return value.literal() != null || value.is(Form.PARAMETER) || value.isCallOf("coalesce")
        ? sql
        : "coalesce(" + sql + ", " + ifNull + ")";
  }

  /**
   * Makes a subquery draw a value such as {@code nextval('s')} once for each of its rows. SQLite
   * would merge it into the query around it, and copy the call to every use of its column. It never
   * merges a subquery that has an OFFSET (sqlite.org/optoverview.html, section 11).
   */
  private static String fenced(BoundQuery query, String sql) {
    QueryTree.Limit limit = query.tree().limit();
    if (limit.offset() != null
        || query.selects().get(query.selects().size() - 1).tree().isValues()
        || !hasVolatileResult(query)) {
      return sql;
    }
    boolean hasLimit = limit.count() != null || limit.standardSpelling() != null;
    return sql + (hasLimit ? "" : " LIMIT -1") + " OFFSET 0";
  }

  private static boolean hasVolatileResult(BoundQuery query) {
    List<Bound> parts = new ArrayList<>();
    query
        .selects()
        .forEach(select -> select.results().values().forEach(value -> value.forEach(parts::add)));
    return parts.stream().anyMatch(part -> part.meaning().isVolatile());
  }
}
