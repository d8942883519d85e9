package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.IndexTerms;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.UncheckedSqlException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the expressions that an index holds. They have been computed for every row of their table,
 * so they cannot fail, and a search can use them.
 */
final class IndexedValues {
  private final Catalog catalog;
  private final Map<String, List<Expression>> byTable = new HashMap<>();

  IndexedValues(Catalog catalog) {
    this.catalog = catalog;
  }

  /** Takes an expression that reads one source of its scope. */
  boolean hold(Expression node, Scope scope) {
    List<Expression> names = new ArrayList<>();
    if (!collectNames(node, names) || names.isEmpty()) {
      return false;
    }
    List<Rows.Origin> origins = new ArrayList<>();
    for (Expression name : names) {
      Rows.Origin origin = scope.originOf(name);
      if (origin == null || !(origins.isEmpty() || origin.table().equals(origins.get(0).table()))) {
        return false;
      }
      origins.add(origin);
    }
    // In a join, two columns of a table may come from different rows.
    if (scope.effectsOf(names.getFirst()).reads().iterator().next().rows.isJoin()
        && names.stream().anyMatch(name -> !SqlNames.same(name.name(), names.getFirst().name()))) {
      return false;
    }
    List<Expression> held = byTable.computeIfAbsent(origins.getFirst().table().name(), this::read);
    return held.stream().anyMatch(each -> IndexTerms.areAlike(each, overTable(node, scope)));
  }

  /** Returns false if the expression has a subquery. */
  private static boolean collectNames(Expression node, List<Expression> names) {
    if (node.form() == Form.COLUMN && !node.isWord("TRUE") && !node.isWord("FALSE")) {
      names.add(node);
    }
    return node.query() == null
        && node.operands().stream().allMatch(operand -> collectNames(operand, names));
  }

  /** Returns the expression with the names that its columns have in their table. */
  private static Expression overTable(Expression node, Scope scope) {
    Rows.Origin origin = node.form() == Form.COLUMN ? scope.originOf(node) : null;
    return new Expression(
        node.form(),
        node.span(),
        origin == null ? node.name() : origin.column().name(),
        null,
        node.operands().stream().map(operand -> overTable(operand, scope)).toList(),
        node.clauses(),
        null,
        node.detail());
  }

  /** A partial index has computed only its condition for every row. */
  private List<Expression> read(String table) {
    List<Expression> held = new ArrayList<>();
    try {
      for (SchemaObject object : catalog.indexesOf(table)) {
        ParsedStatement stored = object.parsedStored();
        if (stored != null && stored.tree() instanceof Definition.CreateIndex index) {
          if (index.key().where() == null) {
            index.key().sortKeys().forEach(key -> held.add(key.operand(0).bare()));
          } else {
            held.add(index.key().where().ungrouped());
          }
        }
      }
    } catch (SQLException e) {
      throw new UncheckedSqlException(e);
    }
    return held;
  }
}
