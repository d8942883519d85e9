package dev.lockstep.importer.postgres;

import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.importer.foreign.NotImportable;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Creates a dump's routines in a {@link Rehearsal}: before the rows those that tables and types
 * call, and the others when the tables have their names.
 */
final class RoutineRehearsal {
  private final Rehearsal rehearsal;
  private final Map<DumpName, DumpDefinition> pending;

  /** The routines about which the node has warned that they will fail. */
  private final Set<DumpDefinition> doubtful = new LinkedHashSet<>();

  RoutineRehearsal(Rehearsal rehearsal, DumpOutline outline) {
    this.rehearsal = rehearsal;
    this.pending = new LinkedHashMap<>(outline.routines);
  }

  void createCalledIn(String text) throws SQLException {
    Set<String> called = pending.isEmpty() ? Set.of() : MeaningGuard.calls(text);
    for (DumpName routine : List.copyOf(pending.keySet())) {
      if (called.contains(SqlNames.lower(routine.name()))) {
        create(routine);
      }
    }
  }

  void createRest() throws SQLException {
    for (DumpName routine : List.copyOf(pending.keySet())) {
      create(routine);
    }
  }

  /** Creates the routines of a name, after those that they call. */
  private void create(DumpName name) throws SQLException {
    DumpDefinition routine = pending.remove(name);
    if (routine == null) {
      return;
    }
    createCalledIn(routine.statements().toString());
    List<String> statements = routine.statements().stream().map(rehearsal.names::sql).toList();
    try {
      rehearsal.guard.check(routine);
      for (String warning : rehearsal.trial.run(statements, false)) {
        if (Trial.isFailure(warning)) {
          doubtful.add(routine);
        } else {
          rehearsal.report.changed(warning, routine.description());
        }
      }
    } catch (NotImportable e) {
      rehearsal.report.leftOut(routine.description() + ": " + e.getMessage());
      rehearsal.guard.noteLeftOut(name);
      return;
    }
    rehearsal.plan.add(statements);
    for (DumpTokens statement : routine.statements()) {
      if (statement.isAt("CREATE")) {
        rehearsal.plan.count("routine");
        rehearsal.plan.addUndo("DROP ROUTINE IF EXISTS " + signature(name, statement.copy()));
      }
    }
  }

  private String signature(DumpName name, DumpTokens create) {
    create.until("(");
    String target = TargetNames.sql(rehearsal.names.ofRoutine(name));
    return create.group().items().stream()
        .map(parameter -> rehearsal.names.sql(parameter.until("DEFAULT", "=")))
        .collect(Collectors.joining(", ", target + "(", ")"));
  }

  /** Defines the doubtful routines again, now that all that they name may exist. */
  void reportFailing() throws SQLException {
    for (DumpDefinition routine : doubtful) {
      for (DumpTokens statement : routine.statements()) {
        DumpTokens in = statement.copy();
        if (in.skip("CREATE")) {
          in.skip("OR", "REPLACE");
          try {
            rehearsal.trial.test("CREATE OR REPLACE " + rehearsal.names.sql(in));
          } catch (NotImportable e) {
            rehearsal.report.changed(e.getMessage(), routine.description());
          }
        }
      }
    }
  }
}
