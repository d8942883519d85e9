package dev.lockstep.sql.syntax;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.StatementTree.Assignment;
import dev.lockstep.sql.syntax.StatementTree.Target;
import dev.lockstep.sql.syntax.StatementTree.Upsert;
import dev.lockstep.sql.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Parses one statement or expression in SQLite's dialect. The tree has only the parts needed for
 * name resolution and type inference. SQLite must already have checked the syntax.
 */
public final class SqliteParser {
  private final TokenCursor tokens;
  private final QueryParser queries;
  private final ExpressionParser expressions;

  public SqliteParser(String sql) {
    this(sql, true);
  }

  private SqliteParser(String sql, boolean standard) {
    tokens = new TokenCursor(sql);
    queries = new QueryParser(tokens, standard);
    expressions = queries.expressions;
  }

  /**
   * Parses the statement, skipping any EXPLAIN prefix. Returns null if {@link StatementTree} has no
   * type for the statement.
   */
  public StatementTree parseStatement() throws StatementException {
    StatementTree statement = statement();
    if (statement != null) {
      expectEnd();
    }
    return statement;
  }

  /**
   * Parses a statement of either SQL mode that SQLite has not checked yet. Returns null if it
   * cannot be read or has no tree. Ignores what follows a complete statement: SQLite compiles that
   * statement before it reports the syntax error.
   */
  public static StatementTree tryParse(String sql) {
    try {
      return new SqliteParser(sql, false).statement();
    } catch (StatementException | NumberFormatException e) {
      return null;
    }
  }

  /** Reads the whole text as one expression. */
  public Expression parseExpression() throws StatementException {
    Expression expression = expressions.expression();
    expectEnd();
    return expression;
  }

  /** Returns the lower-case table names in all FROM clauses parsed so far. */
  public Set<String> sources() {
    return queries.sources();
  }

  private void expectEnd() throws StatementException {
    if (!tokens.atEnd() && !tokens.at(";")) {
      throw tokens.unexpected();
    }
  }

  private StatementTree statement() throws StatementException {
    tokens.accept("EXPLAIN");
    tokens.accept("QUERY", "PLAN");
    return tokens.accept("CREATE") ? definition() : queryOrChange();
  }

  private StatementTree queryOrChange() throws StatementException {
    int start = tokens.start();
    List<QueryTree.CommonTable> with = queries.with();
    if (tokens.acceptAny("INSERT", "REPLACE")) {
      return insert(target(with));
    } else if (tokens.acceptAny("UPDATE", "DELETE")) {
      return update(target(with));
    }
    return queries.atQuery() ? new StatementTree.Read(queries.query(start, with)) : null;
  }

  private Target target(List<QueryTree.CommonTable> with) throws StatementException {
    boolean orIgnore = tokens.at("OR", "IGNORE");
    tokens.skip(tokens.at("OR") ? 2 : 0);
    tokens.acceptAny("INTO", "FROM");
    String table = tokens.objectName();
    String alias = tokens.accept("AS") ? tokens.next() : table;
    queries.skipIndexHint();
    return new Target(with, table, alias, orIgnore);
  }

  private StatementTree insert(Target target) throws StatementException {
    List<String> columns = tokens.names();
    QueryTree rows = tokens.accept("DEFAULT", "VALUES") ? null : queries.query();
    List<Upsert> upserts = new ArrayList<>();
    while (tokens.accept("ON", "CONFLICT")) {
      List<Expression> index = tokens.at("(") ? indexExpressions() : List.of();
      tokens.expect("DO");
      tokens.acceptAny("NOTHING", "UPDATE");
      upserts.add(new Upsert(index, assignments(), expressions.conditionAfter("WHERE")));
    }
    return new StatementTree.Insert(target, columns, rows, upserts, returning());
  }

  private StatementTree update(Target target) throws StatementException {
    List<Assignment> assignments = assignments();
    List<QueryTree.Join> from = queries.from();
    List<Expression> clauses = new ArrayList<>(expressions.conditionAfter("WHERE"));
    List<QueryTree.Output> returning = returning();
    clauses.addAll(expressions.orderBy());
    List<Expression> limits = queries.limits();
    clauses.addAll(limits);
    return new StatementTree.Update(
        target, assignments, from, clauses, returning, !limits.isEmpty());
  }

  private List<Assignment> assignments() throws StatementException {
    List<Assignment> assignments = new ArrayList<>();
    if (tokens.accept("SET")) {
      do {
        List<String> columns = tokens.at("(") ? tokens.names() : List.of(tokens.next());
        tokens.expect("=");
        tokens.accept("=");
        assignments.add(new Assignment(columns, expressions.expression()));
      } while (tokens.accept(","));
    }
    return assignments;
  }

  private List<QueryTree.Output> returning() throws StatementException {
    return tokens.accept("RETURNING") ? queries.outputs() : List.of();
  }

  private List<Expression> indexExpressions() throws StatementException {
    List<Expression> all = new ArrayList<>(expressions.arguments());
    all.addAll(expressions.conditionAfter("WHERE"));
    return all;
  }

  private StatementTree definition() throws StatementException {
    tokens.acceptAny("TEMP", "TEMPORARY", "UNIQUE");
    String object = SqlNames.upper(tokens.next());
    tokens.accept("IF", "NOT", "EXISTS");
    String name = tokens.objectName();
    return switch (object) {
      case "TABLE" ->
          tokens.accept("AS") ? new StatementTree.CreateTableAs(name, queries.query()) : null;
      case "VIEW" -> {
        List<String> columns = tokens.names();
        tokens.expect("AS");
        yield new StatementTree.CreateView(name, columns, queries.query());
      }
      case "INDEX" -> {
        tokens.expect("ON");
        yield new StatementTree.CreateIndex(tokens.next(), indexExpressions());
      }
      case "TRIGGER" -> trigger();
      default -> null;
    };
  }

  private StatementTree trigger() throws StatementException {
    while (!tokens.accept("ON")) {
      tokens.next();
    }
    String table = tokens.objectName();
    tokens.accept("FOR", "EACH", "ROW");
    Expression when = tokens.accept("WHEN") ? expressions.condition() : null;
    tokens.expect("BEGIN");
    List<StatementTree> body = new ArrayList<>();
    while (!tokens.accept("END")) {
      body.add(queryOrChange());
      tokens.expect(";");
    }
    return new StatementTree.CreateTrigger(table, when, body);
  }
}
