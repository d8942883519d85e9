package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Removes the prefix {@code public.}, or that of the only schema's second name, and the {@code
 * pg_catalog.} of built-in functions and types. This precedes parsing, so it holds for every kind
 * of statement.
 */
public final class DefaultSchema {
  private static final String PUBLIC = "public";
  private static final Pattern MENTION = Pattern.compile("(?i)public|pg_catalog|_pg_");

  /** Leaves out operators such as + and =, whose precedence differs inside OPERATOR(…). */
  private static final Pattern OPERATOR =
      Pattern.compile("(?i)operator\\s*\\(pg_catalog\\.(\\|\\||!?~\\*?)\\)");

  private final Words words;

  /** The schema's second name, or {@code public} if it has none. */
  private final String name;

  /** The lower-case names that the statement may give to common tables. */
  private final Set<String> commonTables = new HashSet<>();

  /** The offsets at which {@code public} is the table of a column. */
  private final Set<Integer> qualifiers = new HashSet<>();

  private DefaultSchema(String sql, String name) {
    this.name = name;
    words = new Words(sql, ClientTokens.of(sql));
    if (IntStream.range(0, words.size()).anyMatch(this::isOwnPrefix)
        && IntStream.range(0, words.size()).anyMatch(this::mayHideName)) {
      findLocalNames();
    }
  }

  public static String withoutPrefixes(String sql) {
    return withoutPrefixes(sql, PUBLIC);
  }

  /** Like {@link #withoutPrefixes(String)}, for a schema that also has this name. */
  public static String withoutPrefixes(String sql, String name) {
    boolean mentionsSchema =
        MENTION.matcher(sql).find()
            || (!name.equals(PUBLIC) && SqlNames.lower(sql).contains(SqlNames.lower(name)));
    return mentionsSchema ? new DefaultSchema(withPlainOperators(sql), name).edited() : sql;
  }

  /** Replaces {@code OPERATOR(pg_catalog.||)} with {@code ||}. */
  private static String withPlainOperators(String sql) {
    Matcher operator = OPERATOR.matcher(sql);
    if (!operator.find()) {
      return sql;
    }
    Set<Integer> starts = new HashSet<>();
    ClientTokens.of(sql).forEach(token -> starts.add(token.start()));
    return operator.replaceAll(match -> starts.contains(match.start()) ? " $1 " : "$0");
  }

  private String edited() {
    return words.replaceEach(
        i -> {
          String schema = replacement(i);
          if (schema != null) {
            return schema;
          } else if (i > 0 && "".equals(replacement(i - 1))) {
            return "";
          }
          return name.equals(PUBLIC) ? null : new SchemaMentions(words, name).respelled(i);
        });
  }

  /** Returns what replaces the schema at an index, or null if the token stays. */
  private String replacement(int index) {
    if (isOwnPrefix(index) && !qualifiers.contains(words.tokens().get(index).start())) {
      return commonTables.contains(SqlNames.lower(words.unquoted(index + 2))) ? "main" : "";
    }
    if (isPrefix(index, "information_schema") && words.isSymbol(index + 3, '(')) {
      return "";
    }
    // The tables of PostgreSQL's catalog keep their schema.
    return isPrefix(index, "pg_catalog")
            && (words.isSymbol(index + 3, '(')
                || !SqlNames.lower(words.unquoted(index + 2)).startsWith("pg_"))
        ? ""
        : null;
  }

  private boolean isOwnPrefix(int index) {
    return isPrefix(index, PUBLIC) || isPrefix(index, name);
  }

  private boolean isPrefix(int index, String schema) {
    return words.afterName(index) == index + 3
        && SqlNames.same(words.unquoted(index), schema)
        && (index == 0 || !words.isSymbol(index - 1, '.'));
  }

  private boolean mayHideName(int index) {
    return words.are(index, "WITH")
        || (words.afterName(index) == index + 1
            && (SqlNames.same(words.unquoted(index), PUBLIC)
                || SqlNames.same(words.unquoted(index), name)));
  }

  private void findLocalNames() {
    // Functions and types have no schema in the grammar, so their prefixes become blanks.
    StringBuilder parsable = new StringBuilder(words.sql());
    for (int i = 1; i < words.size(); i++) {
      if ((isOwnPrefix(i) || isPrefix(i, "pg_catalog"))
          && (words.isSymbol(i + 3, '(') || words.isSymbol(i - 1, ':') || words.are(i - 1, "AS"))) {
        for (int at = words.tokens().get(i).start(); at < words.tokens().get(i + 1).end(); at++) {
          parsable.setCharAt(at, ' ');
        }
      }
    }
    try {
      new LocalNames().collect(parsable.toString());
    } catch (StatementException | StackOverflowError reportedByTheCompiler) {
      qualifiers.clear();
    }
  }

  private final class LocalNames extends TreeWalker<RuntimeException> {
    void collect(String sql) throws StatementException {
      if (!WritingWith.isMeantBy(StatementShape.of(sql))) {
        statement(ParsedStatement.of(sql, Dialect.EXTENDED).tree());
        return;
      }
      WritingWith with = WritingWith.parse(sql);
      for (WritingWith.Table table : with.tables()) {
        commonTables.add(SqlNames.lower(table.name()));
        statement(table.body().tree());
      }
      statement(with.main().tree());
    }

    @Override
    protected void commonTable(CommonTable table) {
      commonTables.add(SqlNames.lower(table.name()));
      super.commonTable(table);
    }

    @Override
    public void expression(Expression node) {
      if (node.detail() instanceof Detail.Column column && column.schema() == null) {
        qualifiers.add(node.span().start());
      }
      super.expression(node);
    }
  }
}
