package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.IndexKey;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The keys of an index, and the condition of a partial one, in SQLite's dialect. */
public final class IndexTerms {
  private final String sql;
  private final IndexKey key;

  IndexTerms(String sql, IndexKey key) {
    this.sql = sql;
    this.key = key;
  }

  /** Returns null if an index cannot have these terms. */
  public static @Nullable IndexTerms of(List<String> keys, @Nullable String condition) {
    String where = condition == null ? "" : " WHERE " + condition;
    try {
      String sql = "CREATE UNIQUE INDEX i ON t (" + String.join(", ", keys) + ")" + where;
      return ofUnique(ParsedStatement.of(sql, Dialect.SQLITE));
    } catch (StatementException e) {
      return null;
    }
  }

  public static List<IndexTerms> ofUniqueIndexes(Catalog catalog, String table)
      throws SQLException {
    return catalog.indexesOf(table).stream()
        .flatMap(index -> Stream.ofNullable(ofUnique(index.parsedStored())))
        .toList();
  }

  /** Returns the stored terms of a unique index whose author has written these. */
  public static Optional<IndexTerms> ofUniqueIndexWrittenAs(
      IndexKey key, Catalog catalog, String table) throws SQLException {
    IndexTerms target = new IndexTerms("", key);
    for (SchemaObject index : catalog.indexesOf(table)) {
      IndexTerms written = ofUnique(index.parsedWritten());
      if (written != null && written.isFoundBy(target, cast -> false)) {
        return Optional.ofNullable(ofUnique(index.parsedStored()));
      }
    }
    return Optional.empty();
  }

  private static @Nullable IndexTerms ofUnique(@Nullable ParsedStatement definition) {
    return definition != null
            && definition.tree() instanceof Definition.CreateIndex index
            && index.unique()
        ? new IndexTerms(definition.sql(), index.key())
        : null;
  }

  /** Returns the SQL of the keys, followed by that of the condition. */
  public List<String> texts() {
    return key.expressions().stream().map(term -> term.span().in(sql)).toList();
  }

  /**
   * Whether the terms of ON CONFLICT mean this index. Their keys may have any order.
   *
   * @param isIgnored tells which casts do not count
   */
  public boolean isFoundBy(IndexTerms target, Predicate<Expression> isIgnored) {
    return keys(isIgnored).equals(target.keys(isIgnored))
        && (key.where() == null
            || (target.key.where() != null
                && shape(key.where(), isIgnored).equals(shape(target.key.where(), isIgnored))));
  }

  /** Returns the columns that a key reads, in lower case. */
  Set<String> columns(int position) {
    return namesIn(key.sortKeys().get(position));
  }

  Set<String> conditionColumns() {
    return key.where() == null ? Set.of() : namesIn(key.where());
  }

  private static Set<String> namesIn(Expression term) {
    return columnsIn(term)
        .map(column -> SqlNames.lower(column.name()))
        .filter(name -> !name.equals("true") && !name.equals("false"))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Stream<Expression> columnsIn(Expression term) {
    return term.form() == Form.COLUMN
        ? Stream.of(term)
        : term.operands().stream().flatMap(IndexTerms::columnsIn);
  }

  /** Whether the first key is like that of {@code other}. */
  public boolean beginsLike(IndexTerms other) {
    return shape(first(), cast -> false).equals(shape(other.first(), cast -> false));
  }

  /** Returns the column if the first key is one, apart from ignored casts. Otherwise null. */
  public @Nullable String column(Predicate<Expression> isIgnored) {
    Expression value = first();
    while (value.form() == Form.GROUP || (value.form() == Form.CAST && isIgnored.test(value))) {
      value = value.operand(0);
    }
    return value.form() == Form.COLUMN ? value.span().in(sql) : null;
  }

  /**
   * Returns the SQL of the key that is like the first of {@code other}, or null.
   *
   * @param columns the SQL to write for each column, by its name in lower case
   */
  public @Nullable String keyLike(
      IndexTerms other, Predicate<Expression> isIgnored, Map<String, String> columns) {
    Stream<Expression> values =
        key.sortKeys().stream()
            .map(each -> each.operand(0))
            .map(value -> value.form() == Form.COLLATE ? value.operand(0) : value);
    return like(values, other, isIgnored, columns);
  }

  /** Like {@link #keyLike}, for the parts that AND joins in the condition. */
  public @Nullable String conditionLike(
      IndexTerms other, Predicate<Expression> isIgnored, Map<String, String> columns) {
    return like(
        Stream.ofNullable(key.where()).flatMap(IndexTerms::conjuncts), other, isIgnored, columns);
  }

  /**
   * Whether this partial index has a target's keys, and the target's condition has all the terms of
   * its own. PostgreSQL then takes the index for that target.
   */
  public boolean isImpliedBy(IndexTerms target, Predicate<Expression> isIgnored) {
    return keys(isIgnored).equals(target.keys(isIgnored))
        && key.where() != null
        && target.key.where() != null
        && tests(target.key.where(), isIgnored).containsAll(tests(key.where(), isIgnored));
  }

  private static List<String> tests(Expression condition, Predicate<Expression> isIgnored) {
    return conjuncts(condition).map(term -> test(term, true, isIgnored)).toList();
  }

  /** Returns one shape for {@code live} and {@code live = true}, and one for their negations. */
  private static String test(Expression term, boolean holds, Predicate<Expression> isIgnored) {
    Expression node = term.ungrouped();
    if (node.form() == Form.PREDICATE && node.name().equals("NOT")) {
      return test(node.operand(0), !holds, isIgnored);
    } else if (node.form() == Form.COMPARISON
        && node.name().equals("=")
        && (node.operand(1).isWord("TRUE") || node.operand(1).isWord("FALSE"))) {
      return test(node.operand(0), holds == node.operand(1).isWord("TRUE"), isIgnored);
    }
    return holds + shape(node, isIgnored);
  }

  private static Stream<Expression> conjuncts(Expression condition) {
    Expression node = condition.ungrouped();
    return node.form() == Form.PREDICATE && node.name().equals("AND")
        ? node.operands().stream().flatMap(IndexTerms::conjuncts)
        : Stream.of(node);
  }

  private @Nullable String like(
      Stream<Expression> terms,
      IndexTerms other,
      Predicate<Expression> isIgnored,
      Map<String, String> columns) {
    String wanted = shape(other.first(), isIgnored);
    Expression term =
        terms.filter(each -> shape(each, isIgnored).equals(wanted)).findFirst().orElse(null);
    if (term == null) {
      return null;
    }
    EditedText text = new EditedText(sql);
    columnsIn(term)
        .filter(column -> columns.containsKey(SqlNames.lower(column.name())))
        .forEach(column -> text.replace(column.span(), columns.get(SqlNames.lower(column.name()))));
    return "(" + text.current(term.span()) + ")";
  }

  private Expression first() {
    return key.sortKeys().get(0).operand(0);
  }

  private List<String> keys(Predicate<Expression> isIgnored) {
    return key.sortKeys().stream().map(each -> shape(each.operand(0), isIgnored)).sorted().toList();
  }

  /** Whether two expressions over the columns of one row differ only in their spelling. */
  public static boolean areAlike(Expression one, Expression other) {
    return shape(one, cast -> false).equals(shape(other, cast -> false));
  }

  /** Returns a text that is the same for all spellings of an expression. */
  private static String shape(Expression node, Predicate<Expression> isIgnored) {
    if (node.form() == Form.GROUP
        || (node.form() == Form.COLLATE && !Collations.isOfSqlite(node.name()))
        || (node.form() == Form.CAST && isIgnored.test(node))) {
      return shape(node.operand(0), isIgnored);
    }
    return node.form()
        + Words.string(node.form() == Form.STRING ? node.name() : SqlNames.lower(node.name()))
        + (node.form() == Form.COLUMN ? "" : node.detail())
        + Stream.concat(node.operands().stream(), node.clauses().stream())
            .map(part -> shape(part, isIgnored))
            .toList();
  }
}
