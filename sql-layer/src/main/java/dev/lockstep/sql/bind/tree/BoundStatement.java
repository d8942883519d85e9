package dev.lockstep.sql.bind.tree;

import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.type.Site;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A statement whose names are resolved. */
public sealed interface BoundStatement
    permits BoundStatement.Read,
        BoundStatement.View,
        BoundStatement.Index,
        BoundStatement.Trigger,
        BoundStatement.Other,
        BoundChange {
  StatementTree tree();

  /** Returns the text to which the spans of the tree refer. */
  String source();

  Site site();

  /** Returns the columns of the statement's rows. */
  default Relation result() {
    return Relation.UNKNOWN;
  }

  /** A query, or CREATE TABLE AS. */
  record Read(StatementTree tree, String source, Site site, BoundQuery query)
      implements BoundStatement {
    @Override
    public Relation result() {
      return query.result();
    }
  }

  /** CREATE VIEW. */
  record View(StatementTree tree, String source, Site site, BoundQuery query)
      implements BoundStatement {}

  /** CREATE INDEX, with its keys and its condition. */
  record Index(StatementTree tree, String source, Site site, List<Bound> expressions)
      implements BoundStatement {}

  /** CREATE TRIGGER. */
  record Trigger(
      StatementTree tree,
      String source,
      Site site,
      @Nullable Bound when,
      List<BoundStatement> steps)
      implements BoundStatement {}

  /** A statement that has nothing to bind. */
  record Other(StatementTree tree, String source, Site site) implements BoundStatement {}
}
