package dev.lockstep.importer.meaning;

import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Replaces a star over USING or NATURAL by its columns. SQLite leaves the merged columns where the
 * left table has them, and PostgreSQL puts them first.
 */
public final class MergedStars extends TreeWalker<SQLException> {
  private static final Pattern MERGES = Pattern.compile("(?i)\\b(?:USING|NATURAL)\\b");

  /** A column of a FROM clause. Its table is null if only the name must be written. */
  private record Column(String table, String name) {
    String sql() {
      String quoted = SqlNames.quoted(name);
      return (table == null ? quoted + " AS " : SqlNames.quoted(table) + ".") + quoted;
    }
  }

  private final Words words;
  private final EditedText text;
  private final Connection database;

  /** The common tables in scope, the outermost first. */
  private final List<CommonTable> common = new ArrayList<>();

  /** The SELECTs of EXISTS, whose columns do not matter. */
  private final List<Select> tested = new ArrayList<>();

  private MergedStars(String sql, Connection database) {
    this.words = Words.of(sql);
    this.text = new EditedText(sql);
    this.database = database;
  }

  /** Returns the statement with SQLite's columns in place of such stars. */
  static String expand(String sql, Connection database) throws SQLException {
    StatementTree tree = MERGES.matcher(sql).find() ? SqliteMeaning.parse(sql) : null;
    if (tree == null) {
      return sql;
    }
    MergedStars stars = new MergedStars(sql, database);
    stars.statement(tree);
    return stars.text.current();
  }

  /** Expands the stars of a written text, unless its stored form has given them another order. */
  public static String likeStored(String written, String stored, Connection database)
      throws SQLException {
    return count(stored) < count(written) ? written : expand(written, database);
  }

  /** Returns how many such stars a statement has. */
  public static int count(String sql) {
    StatementTree tree = MERGES.matcher(sql).find() ? SqliteMeaning.parse(sql) : null;
    if (tree == null) {
      return 0;
    }
    List<Output> found = new ArrayList<>();
    new TreeWalker<RuntimeException>() {
      @Override
      protected void select(Select select) {
        super.select(select);
        found.addAll(starsOf(select));
      }
    }.statement(tree);
    return found.size();
  }

  private static List<Output> starsOf(Select select) {
    return select.outputs().stream()
        .filter(output -> output.expression().form() == Expression.Form.STAR)
        .filter(output -> output.expression().qualifier() == null && merges(select.from()))
        .toList();
  }

  private static boolean merges(List<Join> from) {
    return from.stream()
        .anyMatch(join ->
            join.natural()
                || !join.using().isEmpty()
                || (join.source() instanceof QueryTree.Nested nested && merges(nested.joins())));
  }

  @Override
  protected void target(StatementTree.Target target) throws SQLException {
    common.addAll(target.with());
    super.target(target);
  }

  @Override
  public void query(QueryTree query) throws SQLException {
    int outer = common.size();
    super.query(query);
    common.subList(outer, common.size()).clear();
  }

  @Override
  protected void commonTable(CommonTable table) throws SQLException {
    super.commonTable(table);
    common.add(table);
  }

  @Override
  public void expression(Expression node) throws SQLException {
    if (node.form() == Expression.Form.EXISTS && node.query().selects().size() == 1) {
      tested.add(node.query().selects().getFirst());
    }
    super.expression(node);
  }

  @Override
  protected void select(Select select) throws SQLException {
    super.select(select);
    for (Output star : tested.contains(select) ? List.<Output>of() : starsOf(select)) {
      text.replace(
          star.span(),
          columnsOf(select.from()).stream().map(Column::sql).collect(Collectors.joining(", ")));
    }
  }

  private List<Column> columnsOf(List<Join> from) throws SQLException {
    List<Column> all = new ArrayList<>();
    for (Join join : from) {
      int left = all.size();
      for (Column column : columnsOf(join)) {
        int partner = indexOf(column.name(), all.subList(0, left));
        if (partner < 0
            || !(join.natural()
                || join.using().stream().anyMatch(name -> SqlNames.same(name, column.name())))) {
          all.add(column);
        } else if (join.isRightOuter()) {
          // Only the plain name has the value of whichever side has a row.
          all.set(partner, new Column(null, all.get(partner).name()));
        }
      }
    }
    return all;
  }

  private static int indexOf(String name, List<Column> columns) {
    return columns.stream()
        .map(column -> SqlNames.lower(column.name()))
        .toList()
        .indexOf(SqlNames.lower(name));
  }

  private List<Column> columnsOf(Join join) throws SQLException {
    if (join.source() instanceof QueryTree.Nested nested) {
      return columnsOf(nested.joins()).stream()
          .map(column -> join.alias() == null ? column : new Column(join.alias(), column.name()))
          .toList();
    }
    List<String> names =
        switch (join.source()) {
          case QueryTree.Named named -> labelsOf(text.current(withArguments(named.span())));
          case QueryTree.Derived derived ->
              labelsOf("(" + text.current(derived.query().span()) + ") AS derived");
          default -> throw new SQLException("list the columns of the * beside PIVOT or UNPIVOT");
        };
    List<Column> columns = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      columns.add(
          new Column(join.name(), (i < join.columns().size() ? join.columns() : names).get(i)));
    }
    return columns;
  }

  private Span withArguments(Span name) {
    int next = name.endToken(words.tokens());
    return words.isSymbol(next, '(')
        ? new Span(name.start(), words.tokens().get(words.close(next)).end())
        : name;
  }

  /** Asks the database for the columns of a table, view or subquery. */
  private List<String> labelsOf(String source) throws SQLException {
    try (Statement statement = database.createStatement()) {
      statement.setEscapeProcessing(false);
      try (ResultSet none =
          statement.executeQuery(withClause() + "SELECT * FROM " + source + " LIMIT 0")) {
        List<String> labels = new ArrayList<>();
        for (int i = 1; i <= none.getMetaData().getColumnCount(); i++) {
          labels.add(none.getMetaData().getColumnLabel(i));
        }
        return labels;
      }
    }
  }

  private String withClause() {
    Map<String, String> tables = new LinkedHashMap<>();
    for (CommonTable table : common) {
      Span query = table.query().span();
      tables.put(SqlNames.lower(table.name()), text.current(table.nameSpan().through(query)) + ")");
    }
    String with = common.stream().anyMatch(CommonTable::recursive) ? "WITH RECURSIVE " : "WITH ";
    return tables.isEmpty() ? "" : with + String.join(", ", tables.values()) + " ";
  }
}
