package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundFrom;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Results;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.legacy.LateralRows;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.function.SetFunctions;
import dev.lockstep.sql.type.paraphrase.Name;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Binds one FROM clause: first its sources, and later the conditions. */
final class FromBinder {
  /** An ON or the argument of a function, with the range of the {@link #names} that it sees. */
  private record Pending(Expression node, int start, int end) {}

  private final QueryBinder queries;
  private final Scope outer;
  private final Scope scope;
  private final List<Pending> pending = new ArrayList<>();

  /** The lower-case names of the sources so far, also of those in parentheses. */
  private final List<String> names = new ArrayList<>();

  private final List<BoundJoin> joins;
  private BoundJoin.@Nullable Inlined sets;

  /** Adds the sources to {@code scope}. Their subqueries see only {@code outer}. */
  FromBinder(QueryBinder queries, List<Join> from, Scope scope, Scope outer)
      throws StatementException, SQLException {
    this.queries = queries;
    this.outer = outer;
    this.scope = scope;
    this.joins = joins(from, scope);
  }

  /** Binds the ON conditions and the arguments of functions. */
  BoundFrom finish() throws StatementException, SQLException {
    List<Bound> values = new ArrayList<>();
    for (Pending each : pending) {
      Set<String> invisible = new HashSet<>(names);
      names.subList(each.start(), each.end()).forEach(invisible::remove);
      scope.setInvisible(invisible);
      values.addAll(queries.values(List.of(each.node()), scope));
    }
    scope.setInvisible(Set.of());
    return new BoundFrom(joins, values, sets);
  }

  /** Adds the set-returning functions of the select list as the last source. */
  void addSetsOf(Select select) throws StatementException, SQLException {
    sets = new SetBinder(queries, scope).inResults(select);
  }

  private List<BoundJoin> joins(List<Join> from, Scope into)
      throws StatementException, SQLException {
    List<BoundJoin> bound = new ArrayList<>();
    boolean hasRightJoin = from.stream().anyMatch(Join::isRightOuter);
    boolean followsPostgres = !queries.expressions().site().isStored();
    int start = 0;
    int firstName = names.size();
    for (Join join : from) {
      if (join.words().isEmpty()) {
        start = into.slots(null).size();
        firstName = names.size();
      }
      BoundJoin entry = join(join, hasRightJoin || join.isLeftOuter(), into);
      bound.add(entry);
      if (join.name() != null) {
        names.add(SqlNames.lower(join.name()));
      }
      if (followsPostgres && !entry.merged().isEmpty()) {
        arrange(entry, start, into);
      }
      if (join.on() != null) {
        pending.add(new Pending(join.on(), firstName, names.size()));
      }
    }
    if (followsPostgres
        && bound.stream().anyMatch(entry -> !entry.merged().isEmpty())
        && bound.stream().anyMatch(FromBinder::isLateral)) {
      // Beside LATERAL, Calcite writes a star for each table, which repeats the merged columns.
      into.listStars();
    }
    return bound;
  }

  private static boolean isLateral(BoundJoin entry) {
    return entry.origin() instanceof BoundJoin.Inlined function
        ? function.isLateral()
        : entry.tree().source() instanceof QueryTree.Derived derived && derived.lateral();
  }

  /**
   * Gives the columns of USING or NATURAL their places in PostgreSQL. SQLite leaves them where the
   * left table has them, and also seeks them before a comma.
   *
   * @param start the index of the first column after the last comma
   */
  private void arrange(BoundJoin join, int start, Scope into) throws StatementException {
    List<Scope.Slot> all = into.slots(null);
    List<Scope.Slot> merged = new ArrayList<>();
    for (BoundJoin.Match match : join.merged()) {
      String name = match.left().name();
      Scope.Slot slot = Objects.requireNonNull(into.slot(null, name));
      if (all.indexOf(slot) < start) {
        throw queries
            .expressions()
            .located(
                Refusal.unsupported(
                    "USING and NATURAL cannot join on "
                        + name
                        + ", because a table before the comma has such a column too; write ON"),
                join.tree().span());
      } else if (!merged.contains(slot)) {
        merged.add(slot);
      }
    }
    if (join.tree().natural()) {
      merged.sort(Comparator.comparingInt(all::indexOf));
    }
    into.moveToFront(merged, start);
  }

  /** The rows of an entry. */
  record Rows(BoundJoin.Origin origin, Relation relation) {}

  private BoundJoin join(Join join, boolean isOptional, Scope into)
      throws StatementException, SQLException {
    Scope nested = null;
    Rows rows;
    if (join.source() instanceof QueryTree.Nested group) {
      nested = new Scope(outer);
      List<BoundJoin> inner = joins(group.joins(), nested);
      List<Relation.Column> columns = nested.slots(null).stream().map(Scope.Slot::column).toList();
      rows = new Rows(new BoundJoin.Nested(inner), new Relation(columns, nested.isComplete(null)));
    } else {
      rows = rowsOf(join, into);
    }
    boolean isInlined = rows.origin() instanceof BoundJoin.Inlined;
    MentionRecorder recorder = queries.recorder();
    Relation given = recorder == null ? rows.relation() : recorder.entry(join, rows);
    Relation relation = isInlined ? given : renamed(given, join);
    Source source =
        new Source(
            join.name(),
            isOptional ? relation.nullable() : relation,
            join.source() instanceof QueryTree.Named named
                    && SetFunctions.isCall(named)
                    && relation.columns().size() == 1
                ? Source.Role.SCALAR
                : Source.Role.TABLE);
    List<BoundJoin.Match> matches = merge(join, source, into);
    List<String> merged = matches.stream().map(match -> match.right().name()).toList();
    if (nested == null) {
      into.add(source, merged);
    } else {
      into.addNested(source, nested, merged);
    }
    BoundJoin bound = new BoundJoin(join, source, rows.origin(), matches);
    if (recorder != null) {
      recorder.joined(bound);
    }
    return bound;
  }

  private Rows rowsOf(Join join, Scope before) throws StatementException, SQLException {
    if (join.source() instanceof QueryTree.Named named) {
      StoredCallBinder calls = queries.expressions().storedCalls();
      if (calls != null && calls.binds(named)) {
        return new Rows(new BoundJoin.Table(false), calls.rows(named, join.name(), before));
      }
      BoundJoin.Inlined inlined = inlined(join, named, before);
      return inlined == null
          ? withArguments(named, named(named), before)
          : new Rows(inlined, inlined.query().result());
    } else if (join.source() instanceof QueryTree.Derived derived) {
      boolean isLateral = derived.lateral() || join.words().contains("APPLY");
      BoundQuery query = queries.query(derived.query(), isLateral ? before : outer);
      return new Rows(new BoundJoin.Derived(query), withKey(query));
    } else if (join.source() instanceof QueryTree.Pivot pivot) {
      return pivots(pivot.input()).pivot(pivot);
    }
    QueryTree.Unpivot unpivot = (QueryTree.Unpivot) join.source();
    return pivots(unpivot.input()).unpivot(unpivot);
  }

  /**
   * Returns the columns of a subquery. One that only lists columns of a table keeps the table's
   * primary key, so that a view still groups by it after a rename has put the subquery there.
   */
  private static Relation withKey(BoundQuery query) {
    Relation result = query.result();
    BoundSelect select = query.first();
    List<BoundJoin> from = select.from().joins();
    if (query.selects().size() > 1 || from.size() != 1 || !select.tree().clauses().isEmpty()) {
      return result;
    }
    Source table = from.get(0).source();
    List<Results.Item> items = select.results().items();
    if (items.stream().anyMatch(item -> item.tree().expression().form() != Form.COLUMN)) {
      return result;
    }
    List<String> key = new ArrayList<>();
    for (String column : table.relation().primaryKey()) {
      items.stream()
          .filter(item -> table.isColumn(item.values().get(0), column))
          .map(Results.Item::label)
          .filter(label -> items.stream().filter(i -> SqlNames.same(label, i.label())).count() == 1)
          .findFirst()
          .ifPresent(key::add);
    }
    return key.isEmpty() || key.size() < table.relation().primaryKey().size()
        ? result
        : new Relation(result.columns(), result.complete(), key);
  }

  private PivotBinder pivots(Join input) throws StatementException, SQLException {
    return new PivotBinder(queries, join(input, false, new Scope(outer)), outer);
  }

  /**
   * Returns the query that defines a function or a view of the catalog, or null if SQLite has the
   * name.
   */
  private BoundJoin.@Nullable Inlined inlined(Join join, QueryTree.Named named, Scope before)
      throws StatementException, SQLException {
    if (SetFunctions.isCall(named) && !queries.expressions().site().isStored()) {
      return new SetBinder(queries, before).inFrom(join, named);
    }
    Template view =
        named.schema() == null && outer.commonTable(named.name()) != null
            ? null
            : queries.expressions().views().queryOf(named, Name.all(join.columns()));
    if (view != null) {
      return new BoundJoin.Inlined(
          CollationBinder.ofCatalog(query(view)),
          Objects.requireNonNullElse(join.alias(), SqlNames.lower(named.name())),
          false);
    }
    BoundQuery rows =
        named.name().equals(Inliner.ROWS) ? queries.expressions().inliner().rows(outer) : null;
    return rows == null ? null : new BoundJoin.Inlined(rows, Inliner.ROWS, false);
  }

  private BoundQuery query(Template view) throws StatementException, SQLException {
    return queries
        .expressions()
        .inliner()
        .within(view, List.of(), () -> queries.query(view.body().query(), new Scope(null)));
  }

  /** Applies the list of columns after an alias. Further columns keep their names. */
  private static Relation renamed(Relation relation, Join join) throws StatementException {
    if (join.columns().isEmpty()) {
      return relation;
    }
    List<Relation.Column> visible =
        relation.columns().stream().filter(column -> !column.hidden()).toList();
    if (relation.complete() && visible.size() < join.columns().size()) {
      throw Refusal.of(
          Refusal.SYNTAX,
          "table %s has %s values for %s columns"
              .formatted(join.alias(), visible.size(), join.columns().size()));
    }
    List<String> all = new ArrayList<>(join.columns());
    if (relation.complete()) {
      visible.stream().skip(all.size()).map(Relation.Column::name).forEach(all::add);
    }
    return new Relation(visible, relation.complete()).renamed(all);
  }

  private Rows named(QueryTree.Named named) throws StatementException, SQLException {
    CommonTable common = named.schema() == null ? outer.commonTable(named.name()) : null;
    boolean isStandard = queries.names().standard().apply();
    if (common != null && isStandard) {
      common = common.meantHere();
    }
    if (common != null && (common.isVisible() || !isTable(named.name()))) {
      Relation relation = common.relation();
      if (isStandard) {
        common.checkUse(outer, named.span());
      }
      return new Rows(new BoundJoin.Common(common.query(), common.otherName()), relation);
    } else if (named.schema() != null && !SqlNames.same("main", named.schema())) {
      return new Rows(new BoundJoin.Table(false), Relation.UNKNOWN);
    }
    MentionRecorder recorder = queries.recorder();
    if (recorder != null) {
      return new Rows(new BoundJoin.Table(common != null), recorder.relationOf(named.name()));
    }
    CatalogTable table = queries.table(named.schema(), named.name(), named.span(), outer);
    return new Rows(new BoundJoin.Table(common != null), queries.read(table));
  }

  private boolean isTable(String name) throws SQLException {
    Site site = queries.expressions().site();
    return !site.isStored() && site.catalog().table(name) != null;
  }

  /** A packed subquery adds a hidden column for each of its own, named after its JSON path. */
  private Rows withArguments(QueryTree.Named named, Rows function, Scope into)
      throws StatementException, SQLException {
    QueryTree packed = LateralRows.queryOf(named);
    if (packed == null) {
      named.arguments().forEach(each -> pending.add(new Pending(each, 0, names.size())));
      return function;
    }
    BoundQuery query = queries.query(packed, into);
    List<Relation.Column> columns = new ArrayList<>(function.relation().columns());
    for (int i = 0; i < query.result().columns().size(); i++) {
      String path = LateralRows.pathOf(i);
      columns.add(new Relation.Column(path, path, query.result().type(i), true, false));
    }
    return new Rows(new BoundJoin.Packed(query), new Relation(columns, true));
  }

  /** Gives each column of USING or NATURAL the common type of both sides. */
  private List<BoundJoin.Match> merge(Join join, Source right, Scope into)
      throws StatementException {
    List<String> names =
        join.natural()
            ? right.relation().columns().stream()
                .filter(column -> !column.hidden())
                .map(Relation.Column::name)
                .toList()
            : join.using();
    List<BoundJoin.Match> matches = new ArrayList<>();
    for (String name : names) {
      Scope.Slot left = into.slot(null, name);
      Relation.Column other = right.relation().column(name);
      if (left != null && other != null) {
        Relation.Column merged =
            left.column().withType(CommonTypes.of(List.of(left.column(), other)));
        // A RIGHT join takes the value from the right side, and a FULL join from either.
        Source source =
            !join.isRightOuter()
                ? left.source()
                : join.isLeftOuter() ? Source.merging(left.source(), right, merged) : right;
        into.replace(left, new Scope.Slot(source, merged));
        matches.add(new BoundJoin.Match(left.column(), other));
      } else if (!join.natural() && into.isComplete(null) && right.relation().complete()) {
        throw queries
            .errors()
            .noColumn(
                "cannot join using column " + name + " - column not present in both tables",
                name,
                right.relation(),
                join.span());
      }
    }
    return matches;
  }
}
