package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.resolve.NameResolution;
import dev.lockstep.sql.routine.procedure.Field;
import dev.lockstep.sql.routine.procedure.Stepwise;
import dev.lockstep.sql.routine.variable.RoutineCall;
import dev.lockstep.sql.routine.variable.VariableResolver;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.routine.variable.Variables;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.WritingWith;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the queries, changes and expressions of one routine, or of the client's statement. SQL is
 * <em>resolved</em> once it has stored names, and constants in place of variables.
 *
 * @param routine null for the client's statement, whose parameters are numbered
 */
record Evaluator(Session session, Routine routine) {

  /** Resolves a query or a change of rows. */
  String resolveStatement(String sql, Variables variables) throws StatementException {
    return session.lookUp((catalog, translator) ->
        resolveStatement(NameResolution.ofBody(sql, catalog.namespace()), variables, catalog));
  }

  private String resolveStatement(String sql, Variables variables, Catalog catalog)
      throws StatementException, SQLException {
    String positional = RoutineCall.withPositionalArguments(sql, catalog.routines());
    if (routine == null) {
      return positional;
    }
    return WritingWith.isMeantBy(StatementShape.of(positional))
        ? VariableResolver.inWritingWith(positional, catalog, variables, routine.variableConflict())
        : VariableResolver.inStatement(positional, catalog, variables, routine.variableConflict());
  }

  String resolve(String expression, Variables variables) throws StatementException {
    return session.lookUp((catalog, translator) -> {
      String named = NameResolution.ofExpression(expression, catalog.namespace());
      String sql = RoutineCall.withPositionalArguments(named, catalog.routines());
      return routine == null
          ? sql
          : VariableResolver.inExpression(sql, catalog, variables, routine.variableConflict());
    });
  }

  /** Runs a resolved statement, after the calls in it that need steps of their own. */
  Table run(String resolved) throws StatementException {
    return session.run(step(new Hoisting(this).inStatement(resolved)));
  }

  /** Returns the step for resolved SQL, with the client's values that it mentions. */
  StepClient.Step step(String resolved) throws StatementException {
    List<Integer> parameters = new ArrayList<>();
    Words words = new Words(resolved, ClientTokens.of(resolved));
    String sql =
        words.replaceEach(i -> {
          if (routine != null || !words.is(i, SqlToken.Type.VARIABLE)) {
            return null;
          }
          parameters.add(Integer.parseInt(words.unquoted(i).substring(1)) - 1);
          return "?";
        });
    boolean wouldBeMisread =
        session.lookUp((catalog, translator) ->
            !catalog.namespace().isPublicOnly()
                && !NameResolution.ofBody(sql, catalog.namespace()).equals(sql));
    return session.step(wouldBeMisread ? NameResolution.markedAsResolved(sql) : sql, parameters);
  }

  /** Computes a resolved expression. */
  Value value(String resolved) throws StatementException {
    Table result = run("SELECT " + resolved);
    if (result.rows().size() > 1) {
      throw Refusal.of("21000", "query returned more than one row");
    }
    return result.firstOrNulls().get(0);
  }

  /** Computes a resolved expression, and converts it as an assignment does. */
  Value value(String resolved, VariableType type) throws StatementException {
    // Only a statement that is nothing but the call can take a sequence's number in all dialects.
    return Words.of(resolved).isOneOf(0, "NEXTVAL", "SETVAL")
        ? converted(value(resolved), type)
        : new Value(type, value(type.assigned(resolved)).stored());
  }

  Value converted(Value value, VariableType type) throws StatementException {
    return type.domain() == null
            && (value.stored() == null || value.type().column().equals(type.column()))
        ? new Value(type, value.stored())
        : value(value.sql(), type);
  }

  Value value(String expression, VariableType type, Scope scope) throws StatementException {
    return value(resolve(expression, scope), type);
  }

  /** Computes a value that must not be NULL, as SQLite has it. */
  Object required(String what, String expression, VariableType type, Scope scope)
      throws StatementException {
    Object stored = value(expression, type, scope).stored();
    if (stored == null) {
      throw Refusal.of(SqlState.NULL_VALUE_NOT_ALLOWED, what + " cannot be null");
    }
    return stored;
  }

  /** Whether a condition is true or absent. */
  boolean holds(String condition, Scope scope) throws StatementException {
    return condition == null || value(condition, VariableType.BOOLEAN, scope).isTrue();
  }

  /** Runs a query or a change of rows. It may be given as {@code EXECUTE text [USING values]}. */
  Table rows(String sql, Scope scope) throws StatementException {
    return Words.of(sql).are(0, "EXECUTE")
        ? new DynamicSql(this).execute(sql, scope)
        : statement(sql, scope);
  }

  /** Runs any one statement. As in PostgreSQL, most definitions see no variables. */
  Table statement(String sql, Scope scope) throws StatementException {
    Words words = Words.of(sql);
    if (words.are(0, "CALL")) {
      return new Calls(this).procedure(sql, scope);
    } else if (words.are(0, "DO")) {
      return new Calls(this).block(sql);
    } else if (Stepwise.isQueryOrChange(SqlNames.upper(words.text(0, 1)))) {
      return changing(resolveStatement(sql, scope));
    } else if (words.isOneOf(0, "SET", "RESET") && session.set(Settings.Change.of(sql))) {
      return Table.EMPTY;
    }
    refuseIfNotVolatile();
    return session.run(withVariablesInQuery(words, scope));
  }

  private Table changing(String resolved) throws StatementException {
    StatementShape shape = StatementShape.of(resolved);
    if (shape.kind() == StatementKind.DML || WritingWith.isMeantBy(shape)) {
      refuseIfNotVolatile();
    }
    return run(resolved);
  }

  private void refuseIfNotVolatile() throws StatementException {
    if (routine != null && routine.volatility() != Routine.Volatility.VOLATILE) {
      throw Refusal.unsupported(
          "a function that is " + routine.volatility() + " cannot write; declare it VOLATILE");
    }
  }

  /** Replaces the variables in the query of a CREATE TABLE … AS. */
  private String withVariablesInQuery(Words words, Scope scope) throws StatementException {
    int table = words.isOneOf(1, "TEMP", "TEMPORARY", "UNLOGGED") ? 2 : 1;
    int begin = indexOf(words, "AS") + 1;
    int end = words.size();
    if (begin < end - 2 && words.are(end - 1, "DATA") && words.isOneOf(end - 2, "WITH", "NO")) {
      end -= words.are(end - 2, "NO") ? 3 : 2;
    }
    if (!words.are(0, "CREATE") || !words.are(table, "TABLE") || begin >= end) {
      return words.sql();
    }
    Words.Range query = new Words.Range(begin, end);
    String stored =
        session.lookUp(
            (catalog, translator) -> NameResolution.ofBody(words.text(query), catalog.namespace()));
    String resolved = resolveStatement(words.text(query), scope);
    return resolved.equals(stored) ? words.sql() : words.replace(query, resolved);
  }

  /** Returns the position of a keyword outside parentheses, or else the number of words. */
  static int indexOf(Words words, String keyword) {
    int at = 0;
    while (at < words.size() && !words.are(at, keyword)) {
      at = (words.isSymbol(at, '(') ? Math.max(at, words.close(at)) : at) + 1;
    }
    return at;
  }

  /** Computes an expression whose value is a record: a variable, a call or a row constructor. */
  Table row(String expression, Scope scope) throws StatementException {
    Words words = Words.of(expression);
    int open = words.are(0, "ROW") ? 1 : 0;
    if (words.size() == 1 && words.are(0, "NULL")) {
      return Table.EMPTY;
    } else if (scope.namedBy(expression) instanceof Variable.Row record) {
      return new Table(
          record.fields.stream().map(field -> new Field(field.name, field.type)).toList(),
          List.of(record.fields.stream().map(field -> field.value).toList()));
    } else if (words.isSymbol(open, '(') && words.close(open) == words.size() - 1) {
      String inner = words.text(open + 1, words.size() - 1);
      return rows(words.isOneOf(open + 1, "SELECT", "WITH") ? inner : "SELECT " + inner, scope);
    }
    return rows("SELECT * FROM " + expression, scope);
  }
}
