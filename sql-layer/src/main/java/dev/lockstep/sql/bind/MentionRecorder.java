package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Lineage;
import dev.lockstep.sql.bind.tree.Meaning;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Results;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.bind.tree.Subquery;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.Mention;
import dev.lockstep.sql.catalog.Mention.Way;
import dev.lockstep.sql.catalog.Mentions;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.function.FunctionTable;
import dev.lockstep.sql.type.function.StoredCall;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the {@link Mentions} of one text while the {@link MentionBinder} runs. It takes the
 * place of all typing, and is told about each source, name and SELECT. What an inlined definition
 * mentions is not of the text, and is left out.
 */
final class MentionRecorder {
  private final QueryBinder queries;
  private final Words words;
  private final Set<Mention> found = new LinkedHashSet<>();

  /** The sources that are no entries of FROM, each with whether it may go by its table's name. */
  private final Map<Source, Boolean> rows = new IdentityHashMap<>();

  private final Set<QueryTree.Select> unlabelled =
      Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<String> sources = new HashSet<>();
  private final Set<String> columns = new HashSet<>();
  private final Set<String> doubtful = new HashSet<>();
  private final List<Mentions.BareName> bareNames = new ArrayList<>();
  private final List<Mentions.Label> labels = new ArrayList<>();
  private final List<Mentions.Star> stars = new ArrayList<>();
  private boolean mergesColumns;

  /** The keys of ORDER BY that name an alias, which no column can take from them. */
  private final Set<Span> aliasKeys = new HashSet<>();

  MentionRecorder(QueryBinder queries) {
    String sql = queries.expressions().source();
    this.queries = queries;
    this.words = new Words(sql, ClientTokens.of(sql));
  }

  Mentions mentions() {
    return new Mentions(
        List.copyOf(found),
        true,
        new Mentions.Layout(
            Set.copyOf(sources),
            Set.copyOf(columns),
            Set.copyOf(doubtful),
            mergesColumns,
            List.copyOf(bareNames),
            List.copyOf(labels),
            List.copyOf(stars)));
  }

  void add(Mention mention) {
    found.add(mention);
  }

  /** Adds the columns of a list that is separated by commas, and begins at a token. */
  void addList(String table, List<String> names, int first, Way way) {
    for (int i = 0; i < names.size(); i++) {
      add(new Mention.Column(token(first + 2 * i), table, names.get(i), way, false));
    }
  }

  /** Adds each column that a source takes from a table or view. */
  void addAll(Source source, Span place, Way way) {
    source.relation().columns().forEach(column -> add(source, column, place, way));
  }

  private void add(@Nullable Source source, Relation.Column column, Span place, Way way) {
    CatalogTable table = column.lineage().table();
    if (table != null) {
      add(new Mention.Column(place, table.name(), column.name(), way, !rows.containsKey(source)));
    }
  }

  /** Adds the alias after a table's name if it repeats that name, as in {@code t AS t}. */
  void addAlias(Span name, String table, boolean isOfEntry) {
    int next = name.endToken(words.tokens());
    int alias = words.are(next, "AS") ? next + 1 : next;
    if (alias < words.size()
        && words.tokens().get(alias).isName()
        && SqlNames.same(table, words.unquoted(alias))) {
      add(new Mention.Qualifier(token(alias), table, isOfEntry));
    }
  }

  /** Returns a source that is no entry of FROM: a changed table, or the row of a trigger. */
  Source row(String alias, String table, boolean mayGoByName) throws SQLException {
    Source row = new Source(alias, relationOf(table));
    rows.put(row, mayGoByName);
    declare(row);
    return row;
  }

  /** Returns the untyped columns of a table or view. They are unknown if it is gone or broken. */
  Relation relationOf(String name) throws SQLException {
    CatalogTable table;
    try {
      table = queries.expressions().site().catalog().table(name);
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      table = null;
    }
    return table == null
        ? Relation.UNKNOWN
        : new Relation(
            Tables.relationOf(table).columns().stream()
                .map(column -> column.withType(SqlType.DYNAMIC))
                .toList(),
            true);
  }

  /** Notes an entry of FROM. Returns its columns, which under aliases are no longer its table's. */
  Relation entry(Join join, FromBinder.Rows entry) {
    Relation relation = entry.relation();
    if (isInlining()) {
      return relation;
    } else if (entry.origin() instanceof BoundJoin.Pivot pivot) {
      addAll(pivot.input().source(), join.span(), Way.MATCH);
    } else if (entry.origin() instanceof BoundJoin.Unpivot unpivot) {
      addAll(unpivot.input().source(), join.span(), Way.MATCH);
    } else if (entry.origin() instanceof BoundJoin.Table
        && join.source() instanceof QueryTree.Named named
        && (named.schema() == null || SqlNames.same("main", named.schema()))) {
      add(new Mention.Entry(lastToken(named.span()), named.name(), join));
      if (join.alias() != null && join.columns().isEmpty()) {
        addAlias(named.span(), named.name(), true);
      }
    }
    if (join.columns().isEmpty()) {
      return relation;
    }
    relation.columns().forEach(column -> add(null, column, join.span(), Way.POSITION));
    return new Relation(
        relation.columns().stream().map(column -> column.withLineage(Lineage.UNKNOWN)).toList(),
        relation.complete());
  }

  /** Notes an entry of FROM once it is joined. */
  void joined(BoundJoin join) {
    if (isInlining()) {
      return;
    }
    declare(join.source());
    mergesColumns |= join.tree().natural() || !join.tree().using().isEmpty();
    for (BoundJoin.Match match : join.merged()) {
      add(null, match.left(), join.tree().span(), Way.MATCH);
      add(null, match.right(), join.tree().span(), Way.MATCH);
    }
  }

  private void declare(Source source) {
    if (source.alias() != null) {
      declareSource(source.alias());
    }
    source.relation().columns().forEach(column -> columns.add(SqlNames.lower(column.name())));
  }

  void declareSource(String name) {
    sources.add(SqlNames.lower(name));
  }

  /** Notes that nothing refers to the results of a query by name, unless it is sorted. */
  void ignoreLabelsOf(QueryTree query) {
    if (query.orderBy().isEmpty()) {
      query.selects().stream()
          .filter(select -> select.distinctOn().isEmpty())
          .forEach(unlabelled::add);
    }
  }

  /** Notes the keys of a query's ORDER BY before they are bound. */
  void sortKeys(QueryTree query) {
    for (Expression key : query.orderBy()) {
      Expression name = key.operand(0).ungrouped();
      if (name.form() == Form.COLUMN
          && query.selects().get(0).outputs().stream()
              .anyMatch(output -> SqlNames.same(name.name(), output.alias()))) {
        aliasKeys.add(name.span());
      }
    }
  }

  /** Notes the results of a SELECT. */
  void results(BoundSelect select, Scope scope) {
    if (isInlining() || select.tree().isValues()) {
      return;
    }
    boolean isLabelled = !unlabelled.contains(select.tree());
    for (Results.Item item : select.results().items()) {
      QueryTree.Output output = item.tree();
      Expression column = namingColumn(output.expression());
      if (item.isStar()) {
        star(item, select.tree(), isLabelled, scope);
      } else if (output.alias() != null) {
        columns.add(SqlNames.lower(output.alias()));
      } else if (isLabelled && column != null) {
        boolean isImplied = output.expression().bare().form() != Form.COLUMN;
        labels.add(new Mentions.Label(output.span(), lastToken(column.span()), isImplied));
      }
    }
  }

  private static @Nullable Expression namingColumn(Expression result) {
    return switch (result.form()) {
      case COLUMN -> result;
      case CAST, POSTFIX_CAST, GROUP, COLLATE, SUBSCRIPT -> namingColumn(result.operand(0));
      default -> null;
    };
  }

  private void star(Results.Item item, QueryTree.Select select, boolean isLabelled, Scope scope) {
    Expression star = item.tree().expression();
    qualifier(star, scope);
    List<Mentions.Field> fields = new ArrayList<>();
    Set<String> names = new HashSet<>();
    boolean canBeListed =
        star.span().in(words.sql()).endsWith("*")
            && scope.isComplete(star.qualifier())
            && select.from().stream()
                .allMatch(join ->
                    !(join.source() instanceof QueryTree.Nested)
                        && !join.natural()
                        && join.using().isEmpty());
    for (Bound value : item.values()) {
      Reference column = (Reference) value.meaning();
      add(column.source(), column.column(), star.span(), Way.STAR);
      String source = column.source().alias();
      CatalogTable table = column.column().lineage().table();
      canBeListed &= source != null && names.add(SqlNames.lower(source + "." + value.name()));
      if (source != null) {
        fields.add(new Mentions.Field(source, value.name(), table == null ? null : table.name()));
      }
    }
    stars.add(new Mentions.Star(star.span(), canBeListed ? fields : List.of(), isLabelled));
  }

  /** Binds the names and queries of an expression. */
  Bound bind(Expression node, Scope scope) throws StatementException, SQLException {
    ExpressionBinder expressions = queries.expressions();
    if (node.form() == Form.COLUMN || node.form() == Form.STAR) {
      return WholeRows.isNamedBy(node, scope) ? wholeRow(node, scope) : name(node, scope);
    }
    List<Bound> operands = new ArrayList<>();
    for (int i = 0; i < node.operands().size(); i++) {
      Expression operand = node.operand(i);
      if (i == 0 && node.isCallOf(StoredCall.NAMED)) {
        operands.add(untyped(operand));
      } else if (WholeRows.isHiddenArgument(node, i, scope) && queries.names().standard().apply()) {
        operands.add(wholeRow(operand, scope));
      } else {
        operands.add(expressions.bind(operand, scope));
      }
    }
    List<Bound> clauses = queries.values(node.clauses(), scope);
    if (node.query() != null) {
      if (node.form() == Form.EXISTS) {
        ignoreLabelsOf(node.query());
      }
      return expressions.subquery(node, Subquery.Role.SET, scope).withType(SqlType.DYNAMIC);
    }
    Meaning meaning = new Meaning.Lowered(FunctionTable.isAggregateCall(node), false);
    return new Bound(node, expressions.source(), SqlType.DYNAMIC, operands, clauses, meaning);
  }

  private Bound wholeRow(Expression node, Scope scope) {
    String alias = node.form() == Form.STAR ? node.qualifier() : node.name();
    Source source = alias == null || isInlining() ? null : scope.source(alias);
    if (source != null) {
      addAll(source, node.span(), Way.ROW);
      if (node.form() == Form.COLUMN) {
        bareNames.add(new Mentions.BareName(node.span(), node.name(), null));
      }
      addQualifier(
          source, node.span().endToken(words.tokens()) - (alias.equals(node.qualifier()) ? 3 : 1));
    }
    return untyped(node);
  }

  private Bound name(Expression node, Scope scope) throws SQLException {
    Bound bound;
    try {
      bound = queries.names().bind(node, scope).withType(SqlType.DYNAMIC);
    } catch (StatementException unknown) {
      bound = untyped(node);
    }
    if (isInlining()) {
      return bound;
    }
    qualifier(node, scope);
    Reference column = bound.meaning() instanceof Reference reference ? reference : null;
    boolean isColumn = column != null && SqlNames.same(column.column().name(), node.name());
    boolean isResult = column != null && column.source() == scope.results();
    if (column != null && isColumn && !isResult) {
      add(column.source(), withTable(column), lastToken(node.span()), Way.NAME);
    }
    if (node.qualifier() == null && !aliasKeys.contains(node.span())) {
      boolean canBeQualified = column != null && isColumn && scope.findsQualified(column);
      String qualifier = column != null && canBeQualified ? column.source().alias() : null;
      bareNames.add(new Mentions.BareName(node.span(), node.name(), qualifier));
      if (column != null && column.isOuter() && scope.assume(null, node.name()) != null) {
        doubtful.add(SqlNames.lower(node.name()));
      }
    }
    return bound;
  }

  /** A rowid is not among its source's columns, but belongs to their table. */
  private static Relation.Column withTable(Reference name) {
    Relation source = name.source().relation();
    return source.column(name.column().name()) == null && !source.columns().isEmpty()
        ? name.column().withLineage(source.columns().get(0).lineage())
        : name.column();
  }

  private void qualifier(Expression node, Scope scope) {
    String qualifier = node.qualifier();
    if (qualifier != null) {
      Reference column = node.form() == Form.STAR ? null : scope.resolve(qualifier, node.name());
      Source source = column == null ? scope.source(qualifier) : column.source();
      if (source != null) {
        addQualifier(source, node.span().endToken(words.tokens()) - 3);
      }
    }
  }

  private void addQualifier(Source source, int token) {
    List<Relation.Column> all = source.relation().columns();
    CatalogTable table = all.isEmpty() ? null : all.get(0).lineage().table();
    if (table != null && source.isNamed(table.name()) && rows.getOrDefault(source, true)) {
      add(new Mention.Qualifier(token(token), table.name(), !rows.containsKey(source)));
    }
  }

  private Bound untyped(Expression node) {
    return new Bound(node, queries.expressions().source(), SqlType.DYNAMIC, List.of());
  }

  private boolean isInlining() {
    return queries.expressions().inliner().isInlining();
  }

  Words words() {
    return words;
  }

  Span lastToken(Span span) {
    return token(span.endToken(words.tokens()) - 1);
  }

  Span token(int index) {
    SqlToken token = words.tokens().get(index);
    return new Span(token.start(), token.end());
  }
}
