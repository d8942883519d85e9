package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Collations;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.Set;

/**
 * Refuses by name the uses of a clause that no translation implements, such as CASCADE in DROP
 * VIEW. {@link UnsupportedDefinitions} has the clauses that are implemented nowhere. Refusals that
 * depend on the schema or on values stand with the translations.
 */
final class UnsupportedClauses extends TreeWalker<UntranslatableException> {

  /** The index methods whose searches a B-tree can serve. */
  private static final Set<String> INDEX_METHODS = Set.of("btree", "hash");

  private final SourceText text;
  private final boolean standard;

  UnsupportedClauses(SourceText text, boolean standard) {
    this.text = text;
    this.standard = standard;
  }

  @Override
  public void statement(StatementTree tree) throws UntranslatableException {
    if (tree instanceof Definition.CreateTable table) {
      table(table);
    } else if (tree instanceof Definition.CreateIndex index) {
      index(index);
    } else if (tree instanceof Definition.CreateView view) {
      refuseIf(view.head().orReplace(), "OR REPLACE together with IF NOT EXISTS");
    } else if (tree instanceof Definition.CreateSequence sequence) {
      refuseIf(sequence.head().temporary(), "a temporary sequence");
    } else if (tree instanceof Definition.CreateTrigger trigger) {
      refuseIf(
          trigger.body().stream().anyMatch(StatementTree.Truncate.class::isInstance),
          "TRUNCATE in a trigger; use DELETE");
    } else if (tree instanceof Definition.Drop drop) {
      drop(drop);
    }
    super.statement(tree);
  }

  /** Leaves expressions to the stages that translate them. */
  @Override
  public void expression(Expression node) {}

  private void table(Definition.CreateTable table) throws UntranslatableException {
    requireUnqualifiedParents(table.constraints());
    for (Definition.Column column : table.columns()) {

      refuseIf(
          !table.constraints().isEmpty()
              && table.constraints().get(0).span().start() < column.span().start(),
          "a column after a constraint of the table; list the columns first");
    }
  }

  private static void index(Definition.CreateIndex index) throws UntranslatableException {
    refuseIf(
        index.method() != null && !INDEX_METHODS.contains(SqlNames.lower(index.method())),
        "the index method " + index.method() + "; every index is a B-tree");
    refuseIf(
        index.head().ifNotExists() && index.head().name() == null,
        "IF NOT EXISTS for an index without a name");
  }

  private static void drop(Definition.Drop drop) throws UntranslatableException {
    boolean isImplemented =
        drop.behavior() == null
            || drop.kind() == Definition.ObjectKind.TABLE
            || (drop.kind() == Definition.ObjectKind.SEQUENCE
                && drop.behavior() == Definition.DropBehavior.RESTRICT);
    refuseIf(
        !isImplemented,
        "%1$s in DROP %2$s; leave out %1$s".formatted(drop.behavior(), drop.kind()));
  }

  @Override
  protected void alteration(Alteration action) throws UntranslatableException {
    if (action instanceof Alteration.AddColumn add
        && IdentityColumn.isIdentity(text, add.column(), standard)) {
      throw new InvalidStatementException(
          Refusal.UNSUPPORTED,
          "a numbered column cannot be added; create a sequence, and use nextval() as the default");
    } else if (action instanceof Alteration.AddConstraint add) {
      addedKey(add.constraint().rule());
    } else if (action instanceof Alteration.DropColumn drop) {
      refuseIf(
          drop.behavior() != null,
          "%1$s in DROP COLUMN; leave out %1$s".formatted(drop.behavior()));
    } else if (action instanceof Alteration.SetType set) {

      afterType(set.constraints());
      refuseIf(
          set.using() != null && set.using().contains(UnsupportedClauses::hasSelect),
          "USING takes one expression without a subquery; use UPDATE for more");
    } else if (action instanceof Alteration.Redefine redefine) {
      refuseIf(
          !SqlNames.same(redefine.column(), redefine.definition().name()),
          "another name after TO; use RENAME COLUMN");
      refuseIf(
          IdentityColumn.isIdentity(text, redefine.definition(), false),
          "an identity column after TO; use a sequence as the default");
    }

    super.alteration(action);
  }

  private void afterType(List<Constraint> constraints) throws UntranslatableException {
    for (Constraint constraint : constraints) {
      if (constraint.rule() instanceof Constraint.Collation collation) {
        // Only the stored clauses leave the equality of values as it is, on which keys rely.
        refuseIf(
            Collations.isOfSqlite(collation.name())
                || !constraint.span().in(text.sql()).endsWith(" BINARY"),
            "COLLATE after TYPE; rebuild the table");
      } else if (!IdentityColumn.isTypeWord(text, constraint)) {
        throw new InvalidStatementException(
            Refusal.SYNTAX,
            "more than a type after TYPE; use SET NOT NULL, SET DEFAULT or ADD CONSTRAINT");
      }
    }
  }

  /** Whether the node is a subquery other than VALUES, or the bare name in {@code x IN table}. */
  private static boolean hasSelect(Expression node) {
    QueryTree query = node.query();
    return query != null
        && !query.span().equals(node.span())
        && !query.selects().stream().allMatch(QueryTree.Select::isValues);
  }

  private static void addedKey(Constraint.Rule rule) throws UntranslatableException {
    refuseIf(
        (rule instanceof Constraint.Unique unique && unique.onConflict() != null)
            || (rule instanceof Constraint.PrimaryKey primary && primary.onConflict() != null),
        "ON CONFLICT for an added key; write it in CREATE TABLE or in the INSERT");
    if (rule instanceof Constraint.ForeignKey key) {
      refuseIf(
          IgnoredClauses.ignoresMatch(key),
          "MATCH " + key.match() + "; use a CHECK constraint to limit which columns may be NULL");
      refuseIf(
          key.reactions().stream().anyMatch(each -> each.event() == Definition.Event.INSERT),
          "ON INSERT in a foreign key");
    }
  }

  @Override
  protected void column(Definition.Column column) throws UntranslatableException {
    requireUnqualifiedParents(column.constraints());
    super.column(column);
  }

  private static void requireUnqualifiedParents(List<Constraint> constraints)
      throws UntranslatableException {
    for (Constraint constraint : constraints) {
      refuseIf(
          constraint.rule() instanceof Constraint.ForeignKey key && key.parent().schema() != null,
          "a schema after REFERENCES; name only the table");
    }
  }

  private static void refuseIf(boolean isPresent, String clause) throws UntranslatableException {
    if (isPresent) {
      throw new UntranslatableException(clause);
    }
  }
}
