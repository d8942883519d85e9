package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Results;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.paraphrase.Name;
import dev.lockstep.sql.type.paraphrase.Paraphrases;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives a name without a qualifier PostgreSQL's meaning where SQLite would give it another. Such a
 * name is bound as the SQL that leaves SQLite no choice, such as {@code budget.amount}. A name to
 * which PostgreSQL gives no meaning keeps SQLite's, as an alias in WHERE does.
 */
final class StandardNames {
  private final ExpressionBinder expressions;

  /** The keys of GROUP BY that name a result, which comes before a column of an outer query. */
  private final Set<Expression> resultKeys = Collections.newSetFromMap(new IdentityHashMap<>());

  /** The paraphrases of the keys of GROUP BY and ORDER BY that SQLite would not understand. */
  private final Map<Expression, Template> respelledKeys = new IdentityHashMap<>();

  StandardNames(ExpressionBinder expressions) {
    this.expressions = expressions;
  }

  /**
   * Whether PostgreSQL's rules apply to the present text. Stored definitions and those of built-in
   * functions are written for SQLite's.
   */
  boolean apply() {
    return !expressions.site().isStored() && !expressions.inliner().isInlining();
  }

  private boolean applyTo(Expression node) {
    return apply()
        && node.form() == Form.COLUMN
        && node.qualifier() == null
        && !node.name().startsWith("lockstep_")
        && !(node.detail() instanceof Detail.Column name && name.quote().equals("["));
  }

  /**
   * Notes the keys of GROUP BY that name no column of FROM, but a result or a whole row.
   *
   * @param areInSet whether they stand in ROLLUP or the like, where Calcite knows no alias
   */
  void noteGroupKeys(List<Expression> keys, boolean areInSet, Results results, Scope scope)
      throws StatementException {
    for (Expression written : keys) {
      Expression key = written.ungrouped();
      if (key.form() == Form.GROUPING || key.form() == Form.ROW) {
        noteGroupKeys(key.operands(), true, results, scope);
      } else if (key.form() == Form.STAR) {
        respelledKeys.put(key, WholeRows.asGroupKeys(expressions.rows().sourceOf(key, scope)));
      } else if (applyTo(key) && scope.slot(null, key.name()) == null && scope.isComplete(null)) {
        noteGroupKey(key, areInSet, results, scope);
      }
    }
  }

  private void noteGroupKey(Expression key, boolean isInSet, Results results, Scope scope)
      throws StatementException {
    Relation.Column labelled = results.relation().column(key.name());
    int implied = Scope.isRowid(key.name()) ? -1 : ImpliedNames.indexOf(key, results);
    if (labelled != null && (isInSet || Scope.isRowid(key.name()))) {
      int index = results.relation().columns().indexOf(labelled);
      respelledKeys.put(key, Paraphrases.position(index));
    } else if (labelled != null) {
      resultKeys.add(key);
    } else if (implied >= 0) {
      respelledKeys.put(key, Paraphrases.position(implied));
    } else if (WholeRows.isNamedBy(key, scope)) {
      respelledKeys.put(key, WholeRows.asGroupKeys(expressions.rows().sourceOf(key, scope)));
    }
  }

  /**
   * Whether {@code ORDER BY name COLLATE "C"} sorts by a column, although a result has that alias.
   * To PostgreSQL such a key is an expression, whereas SQLite looks past the collation.
   */
  boolean sortsByColumn(Expression key, Scope scope) throws StatementException {
    Expression name = key.bare();
    Reference column =
        key.ungrouped().form() == Form.COLLATE
                && !SqlNames.lower(key.ungrouped().name()).matches("nocase|rtrim")
                && applyTo(name)
                && scope.hasAlias(name.name())
            ? scope.column(name.name())
            : null;
    Template qualified = column == null ? null : qualified(name, column, scope);
    if (qualified != null) {
      respelledKeys.put(name, qualified);
    }
    return qualified != null;
  }

  /** Returns null if the name is left to SQLite's rules. */
  @Nullable Bound bind(Expression node, Scope scope) throws StatementException, SQLException {
    NameBinder names = expressions.queries().names();
    Template key = respelledKeys.get(node);
    if (key != null) {
      return names.inlined(key, node, scope);
    } else if ((node.isWord("TRUE") || node.isWord("FALSE")) && !expressions.site().isStored()) {
      return scope.hasOnlyAlias(node.name())
          ? names.inlined(Paraphrases.truth(node.isWord("TRUE")), node, scope)
          : null;
    } else if (!applyTo(node) || resultKeys.contains(node)) {
      return null;
    }
    Reference column = scope.column(node.name());
    if (column == null) {
      return scope.hasOnlyAlias(node.name()) ? names.withoutColumn(node, scope) : null;
    } else if (column.isOuter() && showsRowid(column.column())) {
      return null;
    }
    Template qualified = scope.mayHide(column) ? qualified(node, column, scope) : null;
    return qualified == null ? names.column(node, column) : names.inlined(qualified, node, scope);
  }

  /** A query that selects {@code rowid} is written for SQLite, and so are its subqueries. */
  private static boolean showsRowid(Relation.Column column) {
    List<Bound> values = column.lineage().values();
    return Scope.isRowid(column.name())
        && !values.isEmpty()
        && values.get(0).meaning() instanceof Reference name
        && Scope.isRowid(name.column().name())
        && (name.source().relation().column(name.column().name()) == null
            || showsRowid(name.column()));
  }

  /** Returns a column with its table, or null if that is neither possible nor necessary. */
  private @Nullable Template qualified(Expression node, Reference column, Scope scope)
      throws StatementException {
    List<Name> sides = new ArrayList<>();
    for (Source source : column.source().sides()) {
      String table = source.alias();
      if (table == null
          || !scope.findsQualified(new Reference(source, column.column(), false, false))) {
        refuseIfHidden(node, column, scope);
        return null;
      }
      sides.add(Name.of(table, node.name()));
    }
    return Paraphrases.firstNotNull(sides);
  }

  private void refuseIfHidden(Expression node, Reference column, Scope scope)
      throws StatementException {
    Reference found = scope.resolve(null, node.name());
    // While stored functions are chosen, no SQL is written.
    if (expressions.storedCalls() == null && found != null && found.source() != column.source()) {
      throw expressions.located(
          Refusal.unsupported(
              "something else named %s hides the outer column; give its table an alias of its own"
                  .formatted(node.name())),
          node.span());
    }
  }
}
