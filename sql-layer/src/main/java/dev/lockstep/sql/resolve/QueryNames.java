package dev.lockstep.sql.resolve;

import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.resolve.StatementNames.Name;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.LockingClause;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.WritingWith;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Resolves the names in queries, changes and expressions. A table's stored name also replaces its
 * name before a column: {@code SELECT invoice.id FROM invoice} becomes {@code SELECT
 * billing∷invoice.id FROM billing∷invoice}. Only a function, or a table that is used as a whole
 * row, gets its plain name as an alias, since that name is also the label.
 */
class QueryNames extends TreeWalker<StatementException> {
  /** A table in FROM, or the target of a change. */
  private static final class Source {
    final String visibleName;

    /** Null unless the source is an object without an alias. */
    final String stored;

    final Name name;

    /** The token after which an alias can stand. */
    final int end;

    final List<Name> qualifiers = new ArrayList<>();
    boolean needsAlias;

    /** How many sources the queries around its own have. */
    int outerSources;

    Source(String visibleName, String stored, Name name, int end) {
      this.visibleName = visibleName;
      this.stored = stored;
      this.name = name;
      this.end = end;
    }
  }

  protected final StatementNames names;
  private final Words words;

  /** The sources and the names of the common tables that are in scope, the innermost last. */
  private List<Source> sources = new ArrayList<>();

  private final List<String> commonTables = new ArrayList<>();

  /** The sources of the queries around the innermost FROM clause. */
  private int outerSources;

  /** SQLite lets a common table hide a table even in its own definition. */
  private final Set<String> allCommonTables = new HashSet<>();

  private final List<Source> allSources = new ArrayList<>();

  QueryNames(StatementNames names) {
    this.names = names;
    this.words = names.words;
  }

  /** Resolves the qualifiers of columns, once all uses of their tables are known. */
  final void finish() {
    for (Source source : allSources) {
      if (source.stored == null) {
        continue;
      }
      boolean isRenamed = !SqlNames.same(source.stored, source.visibleName);
      if (isRenamed && source.needsAlias) {
        names.append(source.end, " AS " + names.spelled(source.visibleName, source.name));
      }
      for (Name qualifier : source.qualifiers) {
        names.write(qualifier, isRenamed && !source.needsAlias ? source.stored : qualifier.name());
      }
    }
  }

  final void writingWith(WritingWith with) throws StatementException {
    with.tables().forEach(table -> allCommonTables.add(SqlNames.lower(table.name())));
    if (with.isRecursive()) {
      commonTables.addAll(allCommonTables);
    }
    for (WritingWith.Table table : with.tables()) {
      statement(table.body().tree());
      commonTables.add(SqlNames.lower(table.name()));
    }
    statement(with.main().tree());
  }

  @Override
  public void statement(StatementTree tree) throws StatementException {
    int knownSources = sources.size();
    int knownTables = commonTables.size();
    int outer = outerSources;
    outerSources = knownSources;
    if (tree instanceof StatementTree.Truncate truncate) {
      relations(truncate.tables());
    } else if (tree instanceof StatementTree.SearchedChange change) {
      target(change.target());
      from(change.from());
      for (StatementTree.Assignment assignment : change.assignments()) {
        assignment(assignment);
      }
      all(change.clauses());
      all(change.returning().stream().map(QueryTree.Output::expression).toList());
    } else {
      super.statement(tree);
    }
    leave(knownSources, knownTables);
    outerSources = outer;
  }

  private void leave(int knownSources, int knownTables) {
    sources.subList(knownSources, sources.size()).clear();
    commonTables.subList(knownTables, commonTables.size()).clear();
  }

  final void relations(List<ObjectName> tables) throws StatementException {
    for (ObjectName table : tables) {
      relation(table);
    }
  }

  final String relation(ObjectName table) throws StatementException {
    return names.use(names.in(table.span()), Space.RELATION);
  }

  /** Lets the expressions that follow name a table as the qualifier of its columns. */
  final void enter(ObjectName table, String stored) {
    Name name = names.in(table.span());
    add(new Source(name.name(), stored, name, -1));
  }

  private void add(Source source) {
    source.outerSources = outerSources;
    sources.add(source);
    allSources.add(source);
  }

  @Override
  protected void target(StatementTree.Target target) throws StatementException {
    with(target.with());
    Name name = names.in(target.name().span());
    String stored = names.use(name, Space.RELATION);
    Words.Range tokens = words.range(target.span());
    int hint = target.hint() == null ? 0 : target.hint().index() == null ? 2 : 3;
    boolean hasAlias = tokens.end() - hint > name.tokens().end();
    add(
        hasAlias
            ? new Source(target.alias(), null, null, -1)
            : new Source(name.name(), stored, name, name.tokens().end() - 1));
    if (hint == 3) {
      names.beside(names.at(tokens.end() - 1), stored);
    }
  }

  private void with(List<CommonTable> tables) throws StatementException {
    for (CommonTable table : tables) {
      allCommonTables.add(SqlNames.lower(table.name()));
      if (table.recursive()) {
        commonTables.add(SqlNames.lower(table.name()));
      }
    }
    for (CommonTable table : tables) {
      query(table.query());
      commonTables.add(SqlNames.lower(table.name()));
    }
  }

  @Override
  public void query(QueryTree query) throws StatementException {
    int knownSources = sources.size();
    int knownTables = commonTables.size();
    int outer = outerSources;
    outerSources = knownSources;
    with(query.with());
    for (QueryTree.Select select : query.selects()) {
      leave(knownSources, commonTables.size());
      from(select.from());
      all(select.outputs().stream().map(QueryTree.Output::expression).toList());
      all(select.clauses());
    }
    all(query.orderBy());
    all(query.limits());
    for (LockingClause lock : query.locks()) {
      for (ObjectName locked : lock.targets()) {
        Words.Range tokens = words.range(locked.span());
        if (!qualifier(tokens) && tokens.size() > 1) {
          column(locked.span());
        }
      }
    }
    leave(knownSources, knownTables);
    outerSources = outer;
  }

  private void from(List<Join> joins) throws StatementException {
    for (Join join : joins) {
      join(join);
    }
  }

  private void all(List<Expression> nodes) throws StatementException {
    for (Expression node : nodes) {
      expression(node);
    }
  }

  @Override
  protected void join(Join join) throws StatementException {
    if (join.source() instanceof QueryTree.Named named) {
      named(join, named);
    } else if (join.alias() != null) {
      add(new Source(join.alias(), null, null, -1));
    }
    if (join.source() instanceof QueryTree.Derived derived && !derived.lateral()) {
      List<Source> withSiblings = sources;
      sources = new ArrayList<>(sources.subList(0, outerSources));
      query(derived.query());
      sources = withSiblings;
      all(join.on() == null ? List.of() : List.of(join.on()));
    } else {
      super.join(join);
    }
  }

  private void named(Join join, QueryTree.Named named) throws StatementException {
    Name name = names.in(named.span());
    int end = name.tokens().end() - 1;
    String stored = null;
    if (words.isSymbol(end + 1, '(')) {
      stored = names.useOrBuiltIn(name, Space.ROUTINE);
      end = words.close(end + 1) + (named.withOrdinality() ? 2 : 0);
    } else if (name.schema() != null || !commonTables.contains(SqlNames.lower(name.name()))) {
      stored = table(name);
    }
    Source source =
        join.alias() == null
            ? new Source(name.name(), stored, name, end)
            : new Source(join.alias(), null, null, -1);
    // The name of a function is also the label of its column.
    source.needsAlias = end >= name.tokens().end();
    add(source);
    if (join.hint() != null && join.hint().index() != null) {
      while (!words.are(end, "INDEXED", "BY")) {
        end++;
      }
      names.beside(names.at(end + 2), stored);
    }
  }

  /** A name that nothing has stays, because it may be that of a view of the catalog. */
  private String table(Name name) throws StatementException {
    String stored = names.storedName(name, Space.RELATION);
    if (name.schema() == null
        && !stored.equals(name.name())
        && !names.namespace.exists(Space.RELATION, stored)
        && !names.namespace.exists(Space.RELATION, name.name())) {
      return names.write(name, name.name());
    } else if (name.schema() != null
        && stored != null
        && allCommonTables.contains(SqlNames.lower(stored))) {
      names.replace(name.tokens(), "main." + names.spelled(stored, name));
      return stored;
    }
    return names.write(name, stored);
  }

  @Override
  protected void assignment(StatementTree.Assignment assignment) throws StatementException {
    if (assignment.qualifier() != null) {
      int first = words.range(assignment.span()).begin();
      qualifier(new Words.Range(first, first + 1));
    }
    super.assignment(assignment);
  }

  @Override
  public void expression(Expression node) throws StatementException {
    if (node.form() == Form.COLUMN) {
      column(node.span());
    } else {
      new OperationNames(names).resolve(node);
    }
    super.expression(node);
  }

  private void column(Span span) throws StatementException {
    Words.Range tokens = words.range(span);
    // The parser has not seen the star of a row.
    boolean isRow = words.isSymbol(tokens.end(), '.') && words.isSymbol(tokens.end() + 1, '*');
    int end = isRow ? tokens.end() : tokens.end() - 2;
    if (end > tokens.begin() && words.isSymbol(end, '.')) {
      qualifier(new Words.Range(tokens.begin(), end));
    } else if (tokens.size() == 1) {
      Source source = innermost(words.unquoted(tokens.begin()));
      if (source != null && source.end >= 0 && !hasColumnOfItsName(source)) {
        source.needsAlias = true;
      }
    }
  }

  private boolean hasColumnOfItsName(Source source) {
    SchemaObject table =
        source.stored == null ? null : names.namespace.schema().relation(source.stored);
    return table != null
        && table.columns().stream()
            .anyMatch(column -> SqlNames.same(column.name(), source.visibleName));
  }

  /** Notes the table before a column, and returns whether it is in scope. */
  private boolean qualifier(Words.Range tokens) throws StatementException {
    Name name = names.in(tokens);
    Source source = null;
    if (name.schema() == null) {
      names.settle(tokens);
      source = innermost(name.name());
      refuseAmbiguous(source, name);
    } else {
      String schema = names.namespace.schema().schemaNamed(name.schema());
      String stored = schema == null ? null : new QualifiedName(schema, name.name()).stored();
      for (Source each : sources) {
        source = stored != null && SqlNames.same(stored, each.stored) ? each : source;
      }
    }
    if (source != null) {
      source.qualifiers.add(name);
    }
    return source != null;
  }

  /** Two tables of one name may stand in a FROM clause, but their columns then need the schema. */
  private void refuseAmbiguous(Source source, Name qualifier) throws StatementException {
    for (Source other : source == null || source.stored == null ? List.<Source>of() : sources) {
      if (other.outerSources == source.outerSources
          && other.stored != null
          && SqlNames.same(other.visibleName, source.visibleName)
          && !SqlNames.same(other.stored, source.stored)) {
        throw names.refusal(
            SqlState.AMBIGUOUS_ALIAS,
            "table reference \"" + qualifier.name() + "\" is ambiguous; add its schema",
            qualifier);
      }
    }
  }

  private Source innermost(String name) {
    for (int i = sources.size() - 1; i >= 0; i--) {
      if (SqlNames.same(name, sources.get(i).visibleName)) {
        return sources.get(i);
      }
    }
    return null;
  }
}
