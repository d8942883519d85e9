package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ForeignKey;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.Collection;

/**
 * Refuses a write for which SQLite itself would run a folded body that does not suit the writer's
 * search path: in a trigger, a check, an index or a generated column.
 */
public record PathRestrictions(Catalog catalog, Translator translator) {

  /** Takes the tables that the write's bytecode changes, and the triggers that it has. */
  public void check(StatementTree write, Collection<String> tables, Collection<String> triggers)
      throws StatementException, SQLException {
    StatementTree.Target target = ChangedRows.target(write);
    if (target == null) {
      return;
    }
    StoredForms forms = new StoredForms(catalog, translator);
    boolean hasFurtherWrites = false;
    for (String name : triggers) {
      SchemaObject trigger = catalog.schema().object(ObjectId.ofTrigger(name));
      if (trigger != null) {
        checkTrigger(trigger, forms);
        hasFurtherWrites |= trigger.kind() == Kind.TRIGGER;
      }
    }
    SchemaObject view = catalog.schema().relation(target.table());
    if (view != null
        && view.kind() == Kind.VIEW
        && write instanceof StatementTree.SearchedChange
        && !forms.suits(view, catalog.namespace())) {
      throw StoredForms.refusal(view.stored().label(), view.name());
    }
    for (String name : tables) {
      SchemaObject table = catalog.schema().relation(name);
      if (table == null || table.kind() != Kind.TABLE) {
        continue;
      }
      if (hasFurtherWrites
          || !(write instanceof StatementTree.Delete)
          || table.foreignKeys().stream().anyMatch(key -> key.onDelete().startsWith("SET"))) {
        checkClauses(table);
      }
      // The statement itself has the defaults of its own table.
      if (!SqlNames.same(name, target.table())
          && (hasFurtherWrites
              || table.foreignKeys().stream().anyMatch(PathRestrictions::setsDefault))) {
        checkDefaults(table);
      }
    }
  }

  private static boolean setsDefault(ForeignKey key) {
    return key.onDelete().equals("SET DEFAULT") || key.onUpdate().equals("SET DEFAULT");
  }

  private void checkTrigger(SchemaObject trigger, StoredForms forms)
      throws StatementException, SQLException {
    String table = trigger.stored().table();
    if (trigger.kind() == Kind.TRIGGER && !forms.suits(trigger, catalog.namespace())) {
      throw StoredForms.refusal(trigger.stored().label(), table);
    } else if (trigger.name().startsWith(InternalTables.DERIVED_PREFIX)
        && !catalog.suits(
            trigger.id(),
            catalog.namespace(),
            () -> DerivedTriggers.suitsSession(trigger, new TriggerFolding(catalog, translator)))) {
      throw StoredForms.refusal("a BEFORE trigger that this change of " + table + " fires", table);
    }
  }

  private void checkClauses(SchemaObject table) throws StatementException, SQLException {
    checkClauses(table, table.name());
    for (SchemaObject index : catalog.indexesOf(table.name())) {
      checkClauses(index, table.name());
    }
  }

  private void checkClauses(SchemaObject object, String table)
      throws StatementException, SQLException {
    DefinitionFolding folding = DefinitionFolding.of(object, catalog, translator);
    String clause = folding == null ? null : folding.unsuitableClause();
    if (clause != null) {
      throw StoredForms.refusal(clause + " of " + table, table);
    }
  }

  private void checkDefaults(SchemaObject table) throws StatementException, SQLException {
    DefinitionFolding folding = DefinitionFolding.of(table, catalog, translator);
    if (folding != null && !folding.unsuitableDefaults().isEmpty()) {
      throw StoredForms.refusal("a default of " + table.name(), table.name());
    }
  }
}
