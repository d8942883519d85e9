package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;

/** Evaluates {@code IF EXISTS} and {@code IF NOT EXISTS} in ALTER against the current schema. */
final class AlterConditions {
  private AlterConditions() {}

  /**
   * Returns an ALTER statement without its conditions and without ONLY, or a statement that does
   * nothing if a condition fails. Returns any other statement unchanged.
   */
  static String decided(SourceText text, StatementTree tree, Catalog catalog)
      throws InvalidStatementException, SQLException {
    if (tree instanceof Definition.AlterSequence alter && alter.ifExists()) {
      String sequence = alter.name().name();
      return catalog.isUsed(sequence)
              || (catalog.convertsValues() && catalog.sequences().find(sequence) != null)
          ? "ALTER SEQUENCE " + text.from(alter.name().span())
          : nothing(sequence);
    }
    return tree instanceof Definition.AlterTable alter ? ofTable(text, alter, catalog) : text.sql();
  }

  private static String ofTable(SourceText text, Definition.AlterTable alter, Catalog catalog)
      throws InvalidStatementException, SQLException {
    String table = alter.name().name();
    if (alter.ifExists() && !catalog.isUsed(table)) {
      return nothing(table);
    }
    SchemaNames.check(alter.name());
    Span name = alter.name().span();
    String head = head(text, alter);
    Alteration action = alter.actions().get(0);
    Span condition;
    boolean holds;
    if (action instanceof Alteration.AddColumn add && add.ifNotExists()) {
      condition =
          text.token(add.column().span(), -3).through(text.tokenBefore(add.column().span()));
      holds = !catalog.isTable(table) || catalog.table(table).column(add.column().name()) == null;
    } else if (action instanceof Alteration.DropColumn drop && drop.ifExists()) {
      Span last = text.lastToken(alter.actionSpans().get(0));
      Span column = drop.behavior() == null ? last : text.tokenBefore(last);
      condition = text.token(column, -2).through(text.tokenBefore(column));
      holds = !catalog.isTable(table) || catalog.table(table).column(drop.column()) != null;
    } else {
      return head + text.sql().substring(name.start());
    }
    return holds
        ? head
            + text.of(name.through(text.tokenBefore(condition)))
            + " "
            + text.from(text.tokenAfter(condition))
        : nothing(table);
  }

  /** Returns what stands before the table's name, without IF EXISTS and ONLY. */
  private static String head(SourceText text, Definition.AlterTable alter) {
    int name = alter.name().span().start();
    boolean hasOnly = text.token(alter.ifExists() ? 4 : 2).start() < name;
    if (hasOnly) {
      return "ALTER TABLE ";
    }
    return alter.ifExists() ? text.through(text.token(1)) + " " : text.sql().substring(0, name);
  }

  /**
   * Returns a DDL statement that has no effect: DROP INDEX IF EXISTS for an index that does not
   * exist.
   *
   * @param table the index name to use. It must be unused or the name of a table, which no index
   *     can share
   */
  static String nothing(String table) {
    return "DROP INDEX IF EXISTS " + Words.name(table);
  }
}
