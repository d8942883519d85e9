package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.StatementShape;

/**
 * A text that SQLite is about to compile. Its tree is parsed at most once, and only on demand. Not
 * thread-safe.
 */
public final class SqliteText {
  private final StatementShape shape;
  private StatementTree tree;
  private boolean isParsed;

  public SqliteText(StatementShape shape) {
    this.shape = shape;
  }

  /** Reuses the tree of a statement in which nothing is left to translate. */
  public SqliteText(ParsedStatement statement) {
    this(StatementShape.of(statement.sql()));
    tree = statement.tree();
    isParsed = true;
  }

  public StatementShape shape() {
    return shape;
  }

  /** Returns the tree, or null if the text does not begin with a statement. */
  public StatementTree tree() {
    if (!isParsed) {
      tree = SqlParser.tryParse(shape.sql());
      isParsed = true;
    }
    return tree;
  }
}
