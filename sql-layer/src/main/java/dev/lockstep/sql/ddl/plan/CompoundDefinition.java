package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SqliteGrouping;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits DDL that SQLite cannot run as one statement: CREATE OR REPLACE VIEW, and ALTER TABLE with
 * several actions. Each resulting statement must be analysed against the schema as the previous
 * statement has changed it.
 */
public final class CompoundDefinition {
  /**
   * The maximum number of actions in one ALTER TABLE. Analysing an action takes time proportional
   * to the size of the schema, and cannot be cancelled.
   */
  private static final int ACTIONS_MAX = 200;

  private CompoundDefinition() {}

  /** Whether the statement must be {@linkplain #split split} before it is planned. */
  public static boolean isCompound(StatementTree tree) {
    return (tree instanceof Definition.AlterTable alter && alter.actions().size() > 1)
        || (tree instanceof Definition.CreateView view
            && view.head().orReplace()
            && !view.head().ifNotExists());
  }

  /** Splits a compound statement into simple statements. */
  public static List<String> split(ParsedStatement compound, Catalog catalog)
      throws StatementException, SQLException {
    SourceText text = new SourceText(compound.sql());
    return compound.tree() instanceof Definition.CreateView view
        ? replacedView(text, view.head().name(), catalog)
        : actions(text, (Definition.AlterTable) compound.tree());
  }

  private static List<String> replacedView(SourceText text, ObjectName name, Catalog catalog)
      throws SQLException {
    String view = text.of(name.span());
    String probe = Words.name(catalog.scratchName(name.name() + "_check"));
    List<String> parts = new ArrayList<>();
    parts.add("DROP VIEW IF EXISTS " + view);
    String create = "CREATE " + text.from(text.tokenBefore(name.span()));
    CatalogTable old = CommentOn.usableView(name.name(), catalog);
    parts.add(old == null ? create : ViewComments.inherited(create, old.view()));
    // Query the new view to validate it. Otherwise SQLite would let a view with unknown names
    // replace a working view.
    parts.add("CREATE TABLE " + probe + " AS SELECT 1 FROM " + view + " LIMIT 0");
    parts.add("DROP TABLE " + probe);
    for (SchemaObject trigger : catalog.triggers(name.name())) {
      parts.add(
          catalog.convertsValues()
              ? SqliteGrouping.explicit(trigger.stored().sql())
              : trigger.stored().sql());
    }
    return parts;
  }

  /** Splits {@code ALTER TABLE t ADD a INT, DROP b} into one statement per action. */
  private static List<String> actions(SourceText text, Definition.AlterTable alter)
      throws StatementException {
    if (alter.actions().size() > ACTIONS_MAX) {
      throw Refusal.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED, "ALTER TABLE takes at most " + ACTIONS_MAX + " actions");
    }
    String head = text.through(alter.name().span());
    return alter.actionSpans().stream().map(action -> head + " " + text.of(action)).toList();
  }
}
