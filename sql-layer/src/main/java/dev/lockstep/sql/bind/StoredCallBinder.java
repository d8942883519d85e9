package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineType;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.function.ArgumentType;
import dev.lockstep.sql.type.function.StoredCall;
import dev.lockstep.sql.type.function.StoredOverloads;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Binds the calls of stored routines by their signatures, before their bodies are folded in. */
final class StoredCallBinder {
  /** A body can give a NUMERIC the fixed scale that some of its uses need. */
  private static final SqlType SOME_DECIMAL = SqlType.of(ColumnType.decimal(9, 2));

  private final ExpressionBinder expressions;
  private final Catalog catalog;

  /** The calls of overloaded names, by their offsets in the text. */
  private final Map<Integer, StoredCall> choices = new TreeMap<>();

  StoredCallBinder(ExpressionBinder expressions) {
    this.expressions = expressions;
    this.catalog = expressions.site().catalog();
  }

  List<StoredCall> choices() {
    return List.copyOf(choices.values());
  }

  boolean binds(Expression node) {
    return !expressions.inliner().isInlining() && StoredCall.isCall(node, catalog.routines());
  }

  boolean binds(QueryTree.Named source) {
    return !expressions.inliner().isInlining()
        && catalog.routines().has(source.name())
        && Words.of(expressions.source().substring(source.span().end())).isSymbol(0, '(');
  }

  Bound value(Expression node, Scope scope) throws StatementException, SQLException {
    List<Bound> arguments = arguments(node.operands(), scope);
    StoredCall call = resolve(node.name(), node.span(), node.operands(), arguments);
    return new Bound(
        node, expressions.source(), typeOf(call.routine().returns()), arguments, List.of(), call);
  }

  /** Returns the columns of a function in FROM. */
  Relation rows(QueryTree.Named source, String alias, Scope scope)
      throws StatementException, SQLException {
    List<Bound> arguments = arguments(source.arguments(), scope);
    Routine function =
        resolve(source.name(), source.span(), source.arguments(), arguments).routine();
    List<Relation.Column> columns = new ArrayList<>();
    for (Routine.Parameter output : function.outputs()) {
      String name = Objects.requireNonNullElse(output.name(), "column" + (columns.size() + 1));
      columns.add(new Relation.Column(name, typeOf(output.type())));
    }
    if (columns.isEmpty()) {
      RoutineType type = function.returns();
      CatalogTable table =
          type.kind() == RoutineType.Kind.NAMED ? catalog.table(type.name()) : null;
      if (table != null && typeOf(type).is(Kind.DYNAMIC)) {
        return expressions.queries().tables().relation(table);
      }
      columns.add(new Relation.Column(alias, typeOf(type)));
    }
    return new Relation(columns, true);
  }

  private List<Bound> arguments(List<Expression> nodes, Scope scope)
      throws StatementException, SQLException {
    List<Bound> values = new ArrayList<>();
    for (Expression node : nodes) {
      values.add(expressions.value(isNamed(node) ? node.operand(1) : node, scope));
    }
    return values;
  }

  private StoredCall resolve(String name, Span place, List<Expression> nodes, List<Bound> values)
      throws StatementException, SQLException {
    List<String> names =
        nodes.stream()
            .filter(StoredCallBinder::isNamed)
            .map(node -> node.operand(0).name())
            .toList();
    try {
      StoredCall call = StoredOverloads.resolve(name, values, names, catalog);
      if (catalog.routines().isOverloaded(name)) {
        choices.put(place.start(), call);
      }
      return call;
    } catch (StatementException e) {
      throw expressions.located(e, place);
    }
  }

  private static boolean isNamed(Expression argument) {
    return argument.isCallOf(StoredCall.NAMED) && argument.operands().size() == 2;
  }

  private SqlType typeOf(RoutineType type) throws StatementException, SQLException {
    return asValue(ArgumentType.resolve(type, catalog));
  }

  /** Returns the type of a result or a variable whose value is not known yet. */
  static SqlType asValue(SqlType declared) {
    return declared.is(Kind.DECIMAL) ? SOME_DECIMAL : declared;
  }
}
