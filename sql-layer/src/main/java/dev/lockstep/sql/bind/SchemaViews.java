package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.function.SetFunction;
import dev.lockstep.sql.type.paraphrase.Name;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Defines the views of {@code information_schema} and {@code pg_catalog}, and the lookups in them.
 */
public interface SchemaViews {
  /** For a statement that uses neither. */
  SchemaViews NONE = new SchemaViews() {};

  /**
   * Returns the query of a view in parentheses, or null for any other name.
   *
   * @param columns other names for the view's columns, or none
   */
  default @Nullable Template queryOf(QueryTree.Named name, List<Name> columns)
      throws StatementException, SQLException {
    return null;
  }

  /**
   * Returns the function that a call in FROM means for columns of a view, or null for the usual.
   */
  default @Nullable SetFunction functionOf(QueryTree.Named call) {
    return null;
  }

  /** Whether a node is a lookup such as {@code 't'::regclass}. */
  default boolean defines(Expression node) {
    return false;
  }

  /** Returns the definition of a node that this {@link #defines}. */
  default Template definitionOf(Expression node, List<Bound> operands)
      throws StatementException, SQLException {
    throw new IllegalArgumentException(node.name());
  }

  /**
   * One of some values that are compared.
   *
   * @param origins the value, or the expressions that yield a subquery's column
   * @param isFixed whether the value cannot be converted, as the elements of an array cannot
   */
  record Compared(SqlType type, List<Bound> origins, boolean isFixed) {}

  /**
   * Makes an OID's number comparable with its name. Returns the definitions that convert values, by
   * their indexes.
   */
  default Map<Integer, Template> conversionsOf(List<Compared> values)
      throws StatementException, SQLException {
    return Map.of();
  }
}
