package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.ddl.split.SchemaObjects;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Finds the tokens of a written definition that mean a renamed table or column. */
final class Occurrences extends TreeWalker<SQLException> {
  /**
   * A source of rows in a scope.
   *
   * @param table null for a subquery or common table
   * @param alias null if it goes by its table's name
   */
  private record Source(String table, String alias, boolean needsQualifier) {
    String name() {
      return alias == null ? table : alias;
    }
  }

  private final Words words;
  private final Rename rename;
  private final Catalog catalog;
  private final Deque<List<Source>> scopes = new ArrayDeque<>();
  private final Deque<String> commonTables = new ArrayDeque<>();

  /** The indexes of the tokens found. */
  private final Set<Integer> found = new HashSet<>();

  /** The indexes of the tokens that give a result column its name. */
  private final Set<Integer> labels = new HashSet<>();

  /**
   * The stars that include the column, each with the columns that it stands for if they are known.
   */
  private final Map<Span, String> stars = new HashMap<>();

  /** Whether a join has the column after USING. */
  private boolean joinsOnColumn;

  /** The table that the current statement defines or changes. */
  private String subject;

  private Occurrences(String sql, Rename rename, Catalog catalog) {
    this.words = new Words(sql, ClientTokens.of(sql));
    this.rename = rename;
    this.catalog = catalog;
  }

  static Occurrences in(String sql, Rename rename, Catalog catalog)
      throws StatementException, SQLException {
    Occurrences occurrences = new Occurrences(sql, rename, catalog);
    StatementTree tree = SqlTexts.tryParse(sql, Dialect.EXTENDED);
    occurrences.statement(
        tree != null ? tree : new SqlParser(sql, Dialect.SQLITE).parseStatement());
    return occurrences;
  }

  /** Finds a column, or the table if the column is null. */
  static Occurrences of(String sql, String table, String column, Catalog catalog)
      throws StatementException, SQLException {
    return in(sql, new Rename(table, column, ""), catalog);
  }

  SchemaObjects.Use use() {
    if (!found.isEmpty() || joinsOnColumn) {
      return SchemaObjects.Use.NAME;
    }
    return stars.isEmpty() ? SchemaObjects.Use.NONE : SchemaObjects.Use.STAR;
  }

  /** Returns the definition with an alias for each result that takes its name from the column. */
  String withLabels() {
    EditedText edited = new EditedText(words.sql());
    stars.forEach(edited::replace);
    for (int index : found) {
      if (labels.contains(index)) {
        Span name = new Span(words.tokens().get(index).start(), words.tokens().get(index).end());
        edited.replace(name, edited.original(name) + " AS " + edited.original(name));
      }
    }
    return edited.current();
  }

  /**
   * Returns the definition with the new name.
   *
   * @param keepsLabels whether result columns get the old name as an alias
   */
  String replaced(boolean keepsLabels) {
    return words.replaceEach(i -> found.contains(i) ? replacement(i, keepsLabels) : null);
  }

  private String replacement(int index, boolean keepsLabels) {
    SqlToken token = words.tokens().get(index);
    String alias =
        keepsLabels && labels.contains(index) ? " AS " + words.text(index, index + 1) : "";
    return gapAt(token.start() - 1) + rename.spelling() + alias + gapAt(token.end());
  }

  /** A quoted name may touch a word, but its replacement must not. */
  private String gapAt(int offset) {
    return offset < words.sql().length() && Character.isLetter(words.sql().charAt(offset))
        ? " "
        : "";
  }

  @Override
  public void statement(StatementTree tree) throws SQLException {
    List<Source> scope = new ArrayList<>();
    if (tree instanceof Definition.CreateTable table) {
      scope.add(enter(table.head().name(), null, false));
    } else if (tree instanceof Definition.CreateIndex index) {
      scope.add(enter(index.table(), null, false));
    } else if (tree instanceof Definition.CreateTrigger trigger) {
      scope.add(enter(trigger.table(), "new", true));
      scope.add(new Source(subject, "old", true));
      noteColumns(
          subject,
          firstToken(trigger.table().span()) - 2 * trigger.columns().size(),
          trigger.columns());
    } else if (tree instanceof StatementTree.Insert insert) {
      scope.add(enter(insert.target().name(), aliasOf(insert.target()), false));
      scope.add(new Source(subject, "excluded", true));
      noteColumns(subject, lastToken(insert.target().span()) + 2, insert.columns());
    } else if (tree instanceof StatementTree.SearchedChange change) {
      scope.add(enter(change.target().name(), aliasOf(change.target()), false));
      scope.addAll(sourcesOf(change.from()));
    }
    scopes.push(scope);
    super.statement(tree);
    scopes.pop();
  }

  private Source enter(ObjectName table, String alias, boolean needsQualifier) {
    subject = table.name();
    noteTable(lastToken(table.span()));
    return new Source(subject, alias, needsQualifier);
  }

  private static String aliasOf(StatementTree.Target target) {
    return target.alias().equals(target.table()) ? null : target.alias();
  }

  @Override
  public void query(QueryTree query) throws SQLException {
    query.with().forEach(table -> commonTables.push(SqlNames.lower(table.name())));
    for (QueryTree.CommonTable table : query.with()) {
      query(table.query());
    }
    for (int i = 0; i < query.selects().size(); i++) {
      QueryTree.Select select = query.selects().get(i);
      scopes.push(sourcesOf(select.from()));
      select(select);
      for (Expression key : i == 0 ? query.orderBy() : List.<Expression>of()) {
        if (!isAlias(key.operand(0).bare(), select)) {
          expression(key);
        }
      }
      scopes.pop();
    }
    for (Expression limit : query.limits()) {
      expression(limit);
    }
    query.with().forEach(table -> commonTables.pop());
  }

  private static boolean isAlias(Expression key, QueryTree.Select select) {
    return key.form() == Form.COLUMN
        && key.qualifier() == null
        && select.outputs().stream().anyMatch(output -> SqlNames.same(key.name(), output.alias()));
  }

  private List<Source> sourcesOf(List<QueryTree.Join> joins) {
    List<Source> sources = new ArrayList<>();
    for (QueryTree.Join join : joins) {
      if (join.source() instanceof QueryTree.Nested nested) {
        sources.addAll(sourcesOf(nested.joins()));
      } else if (join.source() instanceof QueryTree.Named named) {
        sources.add(
            isCommonTable(named)
                ? new Source(null, Objects.requireNonNullElse(join.alias(), named.name()), false)
                : new Source(named.name(), join.alias(), false));
      } else {
        sources.add(new Source(null, join.alias(), false));
      }
    }
    return sources;
  }

  private boolean isCommonTable(QueryTree.Named named) {
    return named.schema() == null && commonTables.contains(SqlNames.lower(named.name()));
  }

  @Override
  protected void join(QueryTree.Join join) throws SQLException {
    if (join.source() instanceof QueryTree.Named named && !isCommonTable(named)) {
      int first = firstToken(join.span());
      noteTable(first + (words.are(first, "TABLE") ? 1 : 0) + (named.schema() == null ? 0 : 2));
    }
    joinsOnColumn |=
        join.using().stream().anyMatch(name -> SqlNames.same(name, rename.column()))
            && scopes.peek().stream().anyMatch(source -> isRenamed(source.table()));
    super.join(join);
  }

  @Override
  protected void select(QueryTree.Select select) throws SQLException {
    boolean mergesColumns =
        select.from().stream()
            .anyMatch(
                join ->
                    join.natural()
                        || !join.using().isEmpty()
                        || !join.columns().isEmpty()
                        || !(join.source() instanceof QueryTree.Named));
    for (QueryTree.Output output : select.outputs()) {
      if (output.expression().form() == Form.STAR && rename.column() != null) {
        String qualifier = output.expression().qualifier();
        List<Source> sources =
            scopes.peek().stream()
                .filter(source -> qualifier == null || SqlNames.same(qualifier, source.name()))
                .toList();
        if (sources.stream().anyMatch(source -> isRenamed(source.table()))) {
          boolean isKnown =
              (qualifier != null || !mergesColumns)
                  && sources.stream().allMatch(source -> source.table() != null);
          stars.put(output.span(), isKnown ? columnsOf(sources) : output.span().in(words.sql()));
        }
      }
    }
    super.select(select);
  }

  private String columnsOf(List<Source> sources) throws SQLException {
    List<String> columns = new ArrayList<>();
    for (Source source : sources) {
      for (CatalogTable.Column column : catalog.columnsOf(source.table())) {
        String name = SqlNames.quoted(column.name());
        if (!column.hidden()) {
          columns.add(
              SqlNames.quoted(source.name())
                  + "."
                  + name
                  + (SqlNames.same(column.name(), rename.column()) ? " AS " + name : ""));
        }
      }
    }
    return String.join(", ", columns);
  }

  @Override
  protected void output(QueryTree.Output output) throws SQLException {
    if (output.alias() == null && output.expression().form() == Form.COLUMN) {
      labels.add(lastToken(output.span()));
    }
    super.output(output);
  }

  @Override
  public void expression(Expression node) throws SQLException {
    int last = lastToken(node.span());
    boolean isRenamedColumn =
        node.form() == Form.COLUMN && SqlNames.same(node.name(), rename.column());
    if (isRenamedColumn || node.qualifier() != null) {
      Source source = resolve(node);
      if (source != null && isRenamed(source.table())) {
        if (isRenamedColumn) {
          found.add(last);
        } else if (source.alias() == null) {
          noteTable(last - 2);
        }
      }
    }
    super.expression(node);
  }

  /** Returns the source of a column, or null if it is unknown. */
  private Source resolve(Expression column) throws SQLException {
    for (List<Source> scope : scopes) {
      Source match = null;
      for (Source source : scope) {
        boolean matches =
            column.qualifier() == null
                ? !source.needsQualifier() && mayHaveColumn(source)
                : SqlNames.same(column.qualifier(), source.name());
        if (matches && (match == null || isRenamed(source.table()))) {
          match = source;
        }
      }
      if (match != null) {
        return match;
      }
    }
    return null;
  }

  private boolean mayHaveColumn(Source source) throws SQLException {
    if (source.table() == null || isRenamed(source.table())) {
      return true;
    }
    CatalogTable table = catalog.table(source.table());
    return table != null && table.column(rename.column()) != null;
  }

  @Override
  protected void assignment(StatementTree.Assignment assignment) throws SQLException {
    int first = firstToken(assignment.span()) + (assignment.qualifier() == null ? 0 : 2);
    noteColumns(subject, words.isSymbol(first, '(') ? first + 1 : first, assignment.columns());
    super.assignment(assignment);
  }

  @Override
  protected void column(Definition.Column column) throws SQLException {
    noteColumns(subject, firstToken(column.span()), List.of(column.name()));
    super.column(column);
  }

  @Override
  protected void constraint(Constraint constraint) throws SQLException {
    if (constraint.rule() instanceof Constraint.ForeignKey key) {
      Span parent = key.parent().span();
      noteColumns(subject, firstToken(parent) - 1 - 2 * key.columns().size(), key.columns());
      noteTable(lastToken(parent));
      noteColumns(key.parent().name(), lastToken(parent) + 2, key.parentColumns());
    } else if (!(constraint.rule() instanceof Constraint.Default)) {
      // A name after DEFAULT is a string, not a column.
      super.constraint(constraint);
    }
  }

  private void noteTable(int token) {
    if (rename.column() == null && isRenamed(words.unquoted(token))) {
      found.add(token);
    }
  }

  /** Looks at a comma-separated list of a table's columns, which begins at the given token. */
  private void noteColumns(String table, int first, List<String> columns) {
    for (int i = 0; i < columns.size(); i++) {
      if (isRenamed(table) && SqlNames.same(columns.get(i), rename.column())) {
        found.add(first + 2 * i);
      }
    }
  }

  private boolean isRenamed(String table) {
    return SqlNames.same(rename.table(), table);
  }

  private int firstToken(Span span) {
    return span.firstToken(words.tokens());
  }

  private int lastToken(Span span) {
    return span.endToken(words.tokens()) - 1;
  }
}
