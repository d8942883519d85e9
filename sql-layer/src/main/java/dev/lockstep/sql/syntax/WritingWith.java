package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A statement whose WITH clause changes rows, cut into pieces that can each run as a statement.
 *
 * @param tables the common tables, in the order of the text
 */
public record WritingWith(boolean isRecursive, List<Table> tables, Piece main) {
  private static final Set<String> VERBS = Set.of("INSERT", "UPDATE", "DELETE");

  /**
   * A query or a change of rows.
   *
   * @param hasWith whether it begins with a WITH clause of its own
   * @param sources the lower-case names in its FROM clauses, at any depth, that could mean a common
   *     table
   * @param relations the same, and the names that have a schema
   */
  public record Piece(
      Span span, StatementTree tree, boolean hasWith, Set<String> sources, Set<String> relations) {
    public boolean writes() {
      return !(tree instanceof StatementTree.Read);
    }

    /** Whether this is a query with a clause such as FOR UPDATE. */
    public boolean locks() {
      return tree instanceof StatementTree.Read read && !read.query().locks().isEmpty();
    }

    /** Returns a query with the columns of this piece of a text, or null if it has none. */
    public String queryOfColumns(String sql) {
      if (tree instanceof StatementTree.Insert insert) {
        return select(insert.returning(), insert.target(), sql);
      } else if (tree instanceof StatementTree.SearchedChange change) {
        return select(change.returning(), change.target(), sql);
      }
      return writes() ? null : span.in(sql);
    }

    private static String select(
        List<QueryTree.Output> returning, StatementTree.Target target, String sql) {
      return returning.isEmpty()
          ? null
          : "SELECT %s FROM %s"
              .formatted(
                  String.join(", ", returning.stream().map(each -> each.span().in(sql)).toList()),
                  SqlNames.quoted(target.table()));
    }
  }

  /**
   * A common table.
   *
   * @param span its whole entry in the WITH clause
   * @param head its name and the list of its columns
   */
  public record Table(String name, Span span, Span head, Piece body) {}

  /** Whether a statement begins with a WITH clause in which a common table changes rows. */
  public static boolean isMeantBy(StatementShape shape) {
    if (!shape.word(0).equals("WITH")) {
      return false;
    }
    int[] ends = shape.endsOfParentheses();
    for (int i = 1; i < (shape.verb() > 0 ? shape.verb() : ends.length); i++) {
      if (shape.isSymbol(i, '(')) {
        if (Set.of("AS", "MATERIALIZED").contains(shape.word(i - 1)) && writes(shape, i, ends)) {
          return true;
        }
        i = ends[i];
      }
    }
    return false;
  }

  private static boolean writes(StatementShape shape, int open, int[] ends) {
    if (!shape.word(open + 1).equals("WITH")) {
      return VERBS.contains(shape.word(open + 1));
    }
    String body =
        shape
            .sql()
            .substring(shape.tokens().get(open).end(), shape.tokens().get(ends[open]).start());
    return StatementShape.of(body).kind() == StatementKind.DML;
  }

  public static WritingWith parse(String sql) throws StatementException {
    TokenCursor tokens = new TokenCursor(sql, Dialect.EXTENDED);
    QueryParser queries = new QueryParser(tokens);
    tokens.expect("WITH");
    boolean isRecursive = tokens.accept("RECURSIVE");
    List<Table> tables = tokens.list(() -> table(tokens, queries));
    tokens.require(!tokens.at("WITH"));
    Piece main = piece(tokens, queries);
    tokens.expectEnd();
    return new WritingWith(isRecursive, tables, main);
  }

  private static Table table(TokenCursor tokens, QueryParser queries) throws StatementException {
    int start = tokens.start();
    String name = queries.names.name();
    queries.names.list();
    Span head = tokens.since(start);
    tokens.expect("AS");
    tokens.acceptOneOf(QueryTree.Materialization.values());
    Piece body = tokens.inParentheses(() -> piece(tokens, queries));
    return new Table(name, tokens.since(start), head, body);
  }

  private static Piece piece(TokenCursor tokens, QueryParser queries) throws StatementException {
    int start = tokens.start();
    boolean hasWith = tokens.at("WITH");
    tokens.require(!tokens.at("TRUNCATE"));
    StatementTree tree = new ChangeParser(tokens, queries).queryOrChange();
    Sources sources = new Sources();
    sources.statement(tree);
    return new Piece(tokens.since(start), tree, hasWith, sources.names, sources.relations);
  }

  /** Returns the SELECTs with a FROM clause that the main statement combines, as by UNION. */
  public List<Piece> combinedSelects() {
    List<Piece> pieces = new ArrayList<>();
    if (main.tree instanceof StatementTree.Read read && read.query().selects().size() > 1) {
      for (QueryTree.Select select : read.query().selects()) {
        Sources sources = new Sources();
        sources.select(select);
        if (!select.from().isEmpty()) {
          pieces.add(new Piece(select.span(), read, false, sources.names, sources.relations));
        }
      }
    }
    return pieces;
  }

  private static final class Sources extends TreeWalker<RuntimeException> {
    final Set<String> names = new HashSet<>();
    final Set<String> relations = new HashSet<>();

    @Override
    protected void join(QueryTree.Join join) {
      if (join.source() instanceof QueryTree.Named named) {
        relations.add(SqlNames.lower(named.name()));
        if (named.schema() == null) {
          names.add(SqlNames.lower(named.name()));
        }
      }
      super.join(join);
    }
  }
}
