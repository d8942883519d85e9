package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.UncheckedSqlException;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.SqliteText;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.SQLException;
import java.util.List;

/**
 * Makes every view a security barrier. SQLite merges a view's conditions with those of its reader,
 * and tests them in any order. So an error could show a value that the view hides, or tell that it
 * exists. The result still names the views, and no table that the statement did not name.
 */
public final class Barriers extends TreeWalker<RuntimeException> {
  private final Relations relations;
  private final Edits edits;
  private final QueryWalker queries;

  /** That of the statement, or the step of a trigger, which is being visited. */
  private Scope scope;

  private Barriers(ParsedStatement statement, Catalog catalog) {
    this.relations = new Relations(catalog);
    this.edits = new Edits(statement);
    this.queries = new QueryWalker(relations, edits);
    this.scope = new Scope(null, queries);
  }

  /**
   * Returns a statement with the barriers that it needs. Most need none, and so does a result.
   *
   * @param text a statement that SQLite accepts
   * @throws StatementException if it may read a view, and the parser cannot read it
   */
  public static String addedTo(SqliteText text, Catalog catalog)
      throws StatementException, SQLException {
    StatementShape shape = text.shape();
    if (!mayReadView(shape, catalog)) {
      return shape.sql();
    } else if (text.tree() == null) {
      throw Refusal.unsupported("this syntax in a statement that reads a view");
    }
    return addedTo(new ParsedStatement(shape.sql(), text.tree()), catalog);
  }

  /** Whether the stored form of a view or trigger needs a barrier that it does not have. */
  public static boolean areMissingIn(SchemaObject object, Catalog catalog) throws SQLException {
    Schema schema = catalog.schema();
    boolean namesView =
        object.usedNames().stream()
            .map(schema::relation)
            .anyMatch(
                used -> used != null && used.kind().isQuery() && !used.id().equals(object.id()));
    ParsedStatement stored = namesView ? object.parsedStored() : null;
    return stored != null && !addedTo(stored, catalog).equals(stored.sql());
  }

  private static String addedTo(ParsedStatement statement, Catalog catalog) throws SQLException {
    try {
      Barriers barriers = new Barriers(statement, catalog);
      barriers.statement(statement.tree());
      return barriers.edits.result();
    } catch (UncheckedSqlException e) {
      throw e.failure();
    }
  }

  /** Reads the schema only if need be, since each definition of a long script outdates it. */
  private static boolean mayReadView(StatementShape shape, Catalog catalog) throws SQLException {
    boolean isAfterSource = false;
    for (int i = 0; i < shape.tokens().size(); i++) {
      SqlToken token = shape.tokens().get(i);
      // SQLite takes a string for a name where it expects one.
      if (isAfterSource && (token.isName() || token.type() == SqlToken.Type.STRING)) {
        SchemaObject named = catalog.schema().relation(token.unquoted(shape.sql()));
        if (named != null && named.kind().isQuery()) {
          return true;
        }
      }
      isAfterSource =
          isAfterSource || token.isWord(shape.sql(), "FROM") || token.isWord(shape.sql(), "UPDATE");
    }
    return false;
  }

  @Override
  public void statement(StatementTree tree) {
    switch (tree) {
      case Definition.CreateView view -> queries.query(view.query(), null, /* isSource= */ true);
      case StatementTree.Insert insert -> insert(insert);
      case StatementTree.SearchedChange change -> change(change);
      default -> {
        scope = new Scope(null, queries);
        super.statement(tree);
      }
    }
  }

  private void insert(StatementTree.Insert insert) {
    Scope common = queries.withCommonTables(insert.target().with(), null);
    if (insert.rows() != null) {
      common.rowsOf(insert.rows());
    }
    enter(insert.target(), common, List.of(insert.target().alias(), "excluded"));
    for (StatementTree.Upsert upsert : insert.upserts()) {
      upsert.assignments().forEach(this::assignment);
      scope.effectsOf(upsert.clauses());
    }
    insert.returning().forEach(this::output);
  }

  private void change(StatementTree.SearchedChange change) {
    Scope common = queries.withCommonTables(change.target().with(), null);
    enter(change.target(), common, List.of(change.target().alias()));
    queries.addSources(change.from(), scope, common);
    Block block = Block.of(scope, change.from(), change.where());
    queries.effectsOf(block);
    scope.effectsOf(change.clauses());
    change.assignments().forEach(this::assignment);
    change.returning().forEach(this::output);
    Barrier.inChange(block, change.target(), edits);
  }

  private void enter(StatementTree.Target target, Scope common, List<String> names) {
    scope = new Scope(common, queries);
    scope.sources.add(new Source(null, names, relations.named(target.table()), false));
  }

  @Override
  public void query(QueryTree query) {
    scope.rowsOf(query);
  }

  @Override
  public void expression(Expression node) {
    scope.effectsOf(node);
  }

  @Override
  protected void output(Output output) {
    super.output(output);
    edits.keepLabel(output);
  }
}
