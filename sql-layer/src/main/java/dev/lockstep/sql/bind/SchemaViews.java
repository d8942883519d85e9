package dev.lockstep.sql.bind;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.type.function.SetFunction;
import dev.lockstep.sql.type.paraphrase.Name;
import java.sql.SQLException;
import java.util.List;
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

  /**
   * Returns the definition of a lookup such as {@code 't'::regclass}, or null for any other node.
   */
  default @Nullable Template definitionOf(Expression node) throws StatementException, SQLException {
    return null;
  }
}
