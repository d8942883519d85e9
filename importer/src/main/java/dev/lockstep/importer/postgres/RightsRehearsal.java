package dev.lockstep.importer.postgres;

import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dumpformat.RightsStatement;
import dev.lockstep.importer.rights.ImportedRights;
import dev.lockstep.importer.rights.ReplacedObjects;
import dev.lockstep.importer.rights.TargetRights;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Adds owners and rights to the plan of a {@link Rehearsal}. */
final class RightsRehearsal {
  private final Rehearsal rehearsal;
  private final Connection connection;
  private final TargetRights target;
  private final ReplacedObjects replaced;

  RightsRehearsal(Rehearsal rehearsal, TargetRights target) throws SQLException {
    this.rehearsal = rehearsal;
    this.connection = rehearsal.trial.connection();
    this.target = target;
    this.replaced = new ReplacedObjects(target, connection, rehearsal.report);
  }

  /** Call this after the DROP statements of the dump, and after its CREATE statements. */
  void followReplacements() throws SQLException {
    rehearsal.trial.forgetSavepoint();
    rehearsal.plan.add(replaced.update());
  }

  /** Adds the dump's own statements. A continued import has created all that it finds. */
  void apply(DumpOutline outline, boolean isContinued) throws SQLException {
    followReplacements();
    if (outline.rights.isEmpty()) {
      return;
    }
    Set<String> kept = isContinued ? Set.of() : replaced.untouched();
    ImportedRights rights = new ImportedRights(target, kept, rehearsal.report);
    Stream.concat(rehearsal.plan.beforeRows.stream(), rehearsal.plan.afterRows.stream())
        .forEach(rights::noteDefinition);
    for (DumpName name : outline.tablesWithRowSecurity) {
      DumpedTable table = outline.tables.get(name);
      rights.noteRowSecurity(rehearsal.names.of(table == null ? name : table.root().name));
    }
    outline.rights.stream()
        .map(statement -> RightsStatement.of(Words.of(rehearsal.names.sql(statement))))
        .filter(Objects::nonNull)
        .forEach(rights::add);
    rehearsal.plan.add(rights.apply(connection));
  }
}
