package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.QueryTree.IndexHint;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.StatementTree.Assignment;
import dev.lockstep.sql.syntax.StatementTree.Target;
import dev.lockstep.sql.syntax.StatementTree.Upsert;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Parses the statements that change rows. */
final class ChangeParser {
  private final TokenCursor tokens;
  private final QueryParser queries;
  private final ExpressionParser expressions;

  ChangeParser(TokenCursor tokens, QueryParser queries) {
    this.tokens = tokens;
    this.queries = queries;
    this.expressions = queries.expressions;
  }

  /** Also parses queries, since a WITH clause can begin either. */
  StatementTree queryOrChange() throws StatementException {
    if (tokens.acceptExtended("TRUNCATE")) {
      return truncate();
    }
    int start = tokens.start();
    List<CommonTable> with = queries.with();
    if (tokens.atAny("INSERT", "REPLACE")) {
      return insert(target(with, "INTO"));
    } else if (tokens.at("UPDATE")) {
      return update(target(with));
    } else if (tokens.at("DELETE")) {
      return delete(target(with, "FROM"));
    } else if (tokens.isExtended() && tokens.at("MERGE")) {
      return merge(target(with, "INTO"));
    }
    QueryTree query = queries.query(start, with);
    return new StatementTree.Read(
        query, queries.endings.atWait() ? queries.endings.waiting() : null);
  }

  private Target target(List<CommonTable> with, String... beforeTable) throws StatementException {
    int start = tokens.start();
    Resolution resolution =
        switch (SqlNames.upper(tokens.next())) {
          case "REPLACE" -> Resolution.REPLACE;
          case "INSERT", "UPDATE" ->
              tokens.accept("OR") ? tokens.expectOneOf(Resolution.values()) : null;
          default -> null;
        };
    tokens.expect(beforeTable);
    queries.from.only();
    ObjectName table = tokens.objectName(queries.names::name);
    String alias = targetAlias();
    IndexHint hint = queries.from.indexHint();
    return new Target(
        tokens.since(start), with, resolution, table, alias == null ? table.name() : alias, hint);
  }

  private String targetAlias() throws StatementException {
    if (tokens.at("AS")) {
      return queries.alias();
    } else if (!tokens.isExtended()
        || tokens.at("WITH")
        || tokens.at("VALUE", "(")
        || (tokens.at("OVERRIDING") && tokens.peek(2).equals("VALUE"))) {
      return null;
    }
    int start = tokens.start();
    String alias = queries.alias();
    if (alias != null) {
      tokens.respell(start, "AS " + SqlNames.quoted(alias));
    }
    return alias;
  }

  private StatementTree insert(Target target) throws StatementException {
    // A column may be named "with".
    boolean atRows =
        tokens.isExtended() && queries.atSubquery() && !Set.of(",", ")").contains(tokens.peek(2));
    List<String> columns = atRows ? List.of() : queries.names.list();
    // An identity column always takes a given value.
    queries.acceptSynonym("", "OVERRIDING", "SYSTEM", "VALUE");
    if (tokens.isStandardMode() && tokens.at("OVERRIDING", "USER")) {
      throw Refusal.unsupported("OVERRIDING USER VALUE is not supported; leave the column out");
    }
    int start = tokens.start();
    QueryTree rows = tokens.accept("DEFAULT", "VALUES") ? null : queries.query();
    Span source = tokens.since(start);
    List<Upsert> upserts = new ArrayList<>();
    // SQLite ends the list after DEFAULT VALUES, and after a clause that names no key.
    boolean takesUpsert = rows != null;
    while ((takesUpsert || tokens.isExtended()) && tokens.at("ON", "CONFLICT")) {
      Upsert upsert = upsert();
      upserts.add(upsert);
      takesUpsert = upsert.key() != null;
    }
    return new StatementTree.Insert(target, columns, source, rows, upserts, returning());
  }

  private Upsert upsert() throws StatementException {
    int start = tokens.start();
    tokens.expect("ON", "CONFLICT");
    IndexKey key = tokens.at("(") ? expressions.indexKey() : null;
    ObjectName constraint = key == null ? conflictConstraint() : null;
    tokens.expect("DO");
    if (tokens.accept("NOTHING")) {
      return new Upsert(tokens.since(start), key, constraint, List.of(), null);
    }
    tokens.expect("UPDATE");
    var assignments = assignments();
    Expression where = expressions.conditionAfter("WHERE");
    return new Upsert(tokens.since(start), key, constraint, assignments, where);
  }

  private ObjectName conflictConstraint() throws StatementException {
    int start = tokens.start();
    if (!tokens.isStandardMode() || !tokens.accept("ON", "CONSTRAINT")) {
      return null;
    }
    String name = tokens.name();
    return new ObjectName(tokens.since(start), null, name);
  }

  private StatementTree update(Target target) throws StatementException {
    return new StatementTree.Update(
        target,
        assignments(),
        queries.from.clause(),
        expressions.conditionAfter("WHERE"),
        returning(),
        expressions.orderBy(),
        queries.endings.limit());
  }

  private StatementTree delete(Target target) throws StatementException {
    return new StatementTree.Delete(
        target,
        tokens.isStandardMode() && tokens.accept("USING") ? queries.from.joins() : List.of(),
        expressions.conditionAfter("WHERE"),
        returning(),
        expressions.orderBy(),
        queries.endings.limit());
  }

  private StatementTree merge(Target target) throws StatementException {
    tokens.expect("USING");
    Join source = queries.from.join(Set.of());
    tokens.require(source.on() != null && tokens.at("WHEN"));
    List<Assignment> assignments = List.of();
    List<String> columns = List.of();
    QueryTree values = null;
    StatementTree.Deletion deletion = null;
    while (tokens.accept("WHEN")) {
      if (tokens.isStandardMode()
          && (tokens.at("MATCHED", "AND") || tokens.at("MATCHED", "THEN", "DELETE"))) {
        deletion = deletion(assignments.isEmpty() && values == null);
      } else if (assignments.isEmpty() && tokens.accept("MATCHED")) {
        tokens.expect("THEN", "UPDATE");
        assignments = assignments();
      } else {
        tokens.require(values == null);
        tokens.expect("NOT", "MATCHED", "THEN", "INSERT");
        columns = queries.atSubquery() ? List.of() : queries.names.list();
        values = queries.query();
      }
    }
    return new StatementTree.Merge(
        tokens.since(target.span().start()),
        target,
        source,
        assignments,
        deletion,
        columns,
        values,
        returning());
  }

  private StatementTree.Deletion deletion(boolean isFirst) throws StatementException {
    tokens.expect("MATCHED");
    Expression condition = expressions.conditionAfter("AND");
    tokens.expect("THEN");
    if (!isFirst || !tokens.accept("DELETE") || tokens.at("WHEN")) {
      throw Refusal.unsupported(
          "MERGE takes a condition only for DELETE, and DELETE only as its single action; use"
              + " UPDATE … FROM, DELETE … USING and INSERT");
    }
    return new StatementTree.Deletion(condition);
  }

  private StatementTree truncate() throws StatementException {
    tokens.accept("TABLE");
    List<ObjectName> tables = tokens.list(this::truncatedTable);
    // As in 0.2.0, any word but RESTART passes for the CONTINUE of CONTINUE IDENTITY.
    boolean restarts = tokens.at("RESTART", "IDENTITY");
    tokens.skip(tokens.peek(1).equals("IDENTITY") ? 2 : 0);
    boolean cascades = !tokens.accept("RESTRICT") && tokens.accept("CASCADE");
    return new StatementTree.Truncate(tables, restarts, cascades);
  }

  private ObjectName truncatedTable() throws StatementException {
    if (tokens.isName(1)) {
      tokens.accept("ONLY");
    }
    return tokens.objectName(tokens::anyName);
  }

  private List<Assignment> assignments() throws StatementException {
    tokens.expect("SET");
    List<Assignment> assignments = tokens.list(this::assignment);
    Set<String> assigned = new HashSet<>();
    for (Assignment each : assignments) {
      // SQLite would keep only the last assignment.
      if (!assigned.add(SqlNames.lower(each.columns().get(0)))
          && each.value().span().equals(each.span())) {
        throw Refusal.unsupported("SET changes one element of a column; use several statements")
            .at(each.span());
      }
    }
    return assignments;
  }

  private Assignment assignment() throws StatementException {
    int start = tokens.start();
    if (tokens.isStandardMode() && tokens.peek(1).equals("[")) {
      return elementAssignment();
    }
    String qualifier = null;
    if (tokens.isExtended() && tokens.peek(1).equals(".")) {
      qualifier = tokens.name();
      tokens.skip(1);
      tokens.respell(start, " ");
    }
    List<String> columns = tokens.at("(") ? queries.names.list() : List.of(queries.names.name());
    tokens.expect("=");
    tokens.accept("=");
    Expression value = expressions.expression();
    return new Assignment(tokens.since(start), qualifier, columns, value);
  }

  /** Parses {@code a[i] = v} as the operator {@code []=}, which spans the whole assignment. */
  private Assignment elementAssignment() throws StatementException {
    Expression element = expressions.operand();
    if (!element.name().isEmpty() || element.operand(0).form() != Form.COLUMN) {
      throw Refusal.unsupported("SET takes a single subscript; assign the whole value")
          .at(element.span());
    }
    tokens.expect("=");
    Expression array = element.operand(0);
    Expression value =
        expressions.node(
            Form.OPERATOR,
            element.span().start(),
            "[]=",
            array,
            element.operand(1),
            expressions.expression());
    return new Assignment(value.span(), null, List.of(array.name()), value);
  }

  private List<Output> returning() throws StatementException {
    return tokens.accept("RETURNING") ? queries.outputs() : List.of();
  }
}
