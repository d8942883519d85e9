package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.SetConstraints;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Translates SET CONSTRAINTS, which is also the step that fires deferred triggers at a commit. */
public record DeferredFiring(Catalog catalog, StatementTranslator translator) {
  private static final String FOREIGN_KEYS =
      "SET CONSTRAINTS is not supported for keys; use PRAGMA defer_foreign_keys = ON, or name only"
          + " triggers";

  static String keyOf(FunctionTrigger trigger) {
    return RoutineView.nameOf(trigger.table(), trigger.name());
  }

  /** Returns what must stay the same from the queuing of an event to its firing. */
  static String formOf(String operation, List<Field> fields) {
    return operation
        + " "
        + fields.stream()
            .map(field -> field.name() + " " + field.type().name())
            .toList()
            .hashCode();
  }

  /** Returns the program, or null if the statement concerns no trigger. */
  public AnalyzedStatement of(SetConstraints command) throws StatementException, SQLException {
    List<FunctionTrigger> triggers =
        triggersOf(command).stream()
            .filter(each ->
                each.kind().isDeferrable()
                    && catalog.routines().triggersOf(each.table()).contains(each))
            .toList();
    if (triggers.isEmpty() && !command.endsTransaction()) {
      return null;
    }
    ProgramCompiler program = new ProgramCompiler(catalog, translator, 0);
    if (!command.endsTransaction()) {
      for (String key :
          command.names().isEmpty()
              ? List.of("")
              : triggers.stream().map(DeferredFiring::keyOf).toList()) {
        program.main.code.add(line -> new Op.SetDeferred(line, key, command.defers()));
      }
    }
    if (!command.defers()) {
      fire(triggers, command.endsTransaction(), program);
    }
    AnalyzedStatement statement =
        program
            .build(List.of())
            .withDeferred(command.defers() ? Map.of() : apart(triggers))
            .toStatement();
    return statement.withMode(
        program.main.bound.effects(SetConstraints.AT_COMMIT, List.of()), List.of());
  }

  /** Compiles each trigger as its caller would run it, for the check of rights. */
  private Map<String, AnalyzedStatement> apart(List<FunctionTrigger> triggers)
      throws StatementException, SQLException {
    Map<String, AnalyzedStatement> byKey = new HashMap<>();
    for (FunctionTrigger trigger : triggers) {
      ProgramCompiler program = new ProgramCompiler(catalog, translator, 0);
      trigger.operations().forEach(each -> program.addTrigger(trigger, each, program.main));
      byKey.put(keyOf(trigger), program.build(List.of()).toStatement());
    }
    return byKey;
  }

  private static void fire(List<FunctionTrigger> triggers, boolean isFinal, ProgramCompiler program)
      throws StatementException, SQLException {
    Unit main = program.main;
    List<Op.Receiver> receivers = new ArrayList<>();
    for (FunctionTrigger trigger : triggers) {
      List<Field> fields = TriggerUnit.fieldsOf(trigger.table(), main);
      for (String operation : trigger.operations()) {
        receivers.add(
            new Op.Receiver(
                keyOf(trigger),
                formOf(operation, fields),
                program.addTrigger(trigger, operation, main, TriggerUnit.Origin.QUEUE)));
      }
    }
    main.code.add(line -> new Op.FireDeferred(line, receivers, isFinal));
    // A step sees the earlier writes to the tables that it may read. These queries never run, but
    // they bring in all writes that can have queued an event.
    main.code.leave(List.of());
    for (String table : triggers.stream().map(FunctionTrigger::table).distinct().toList()) {
      main.compute("SELECT * FROM " + Words.name(table), List.of(), List.of());
    }
  }

  private List<FunctionTrigger> triggersOf(SetConstraints command)
      throws StatementException, SQLException {
    if (command.names().isEmpty()) {
      if (!command.endsTransaction() && concernsForeignKey(command.defers())) {
        throw Refusal.unsupported(FOREIGN_KEYS);
      }
      return catalog.routines().triggers();
    }
    List<FunctionTrigger> all = new ArrayList<>();
    for (List<String> path : command.names()) {
      List<FunctionTrigger> named = named(path);
      if (command.defers() && !named.stream().allMatch(each -> each.kind().isDeferrable())) {
        throw Refusal.of(
            SqlState.WRONG_OBJECT_TYPE,
            "the constraint " + String.join(".", path) + " is not deferrable");
      }
      all.addAll(named);
    }
    return all;
  }

  /** Returns the constraint triggers of a name in the first schema that has any. */
  private List<FunctionTrigger> named(List<String> path) throws StatementException, SQLException {
    String name = path.get(path.size() - 1);
    for (String schema :
        path.size() > 1 ? List.of(path.get(path.size() - 2)) : catalog.namespace().path()) {
      if (catalog.tableWithConstraint(new QualifiedName(schema, name).stored()) != null) {
        throw Refusal.unsupported(FOREIGN_KEYS);
      }
      List<FunctionTrigger> found =
          catalog.routines().triggers().stream()
              .filter(each -> each.kind().deferral() != null && SqlNames.same(each.name(), name))
              .filter(each -> SqlNames.same(QualifiedName.ofStored(each.table()).schema(), schema))
              .toList();
      if (!found.isEmpty()) {
        return found;
      }
    }
    throw Refusal.of(SqlState.UNDEFINED_OBJECT, "no such constraint: " + name);
  }

  /** Whether ALL would change when a foreign key is checked. */
  private boolean concernsForeignKey(boolean defers) throws SQLException {
    for (String name : catalog.tableNames()) {
      CatalogTable table = catalog.table(name);
      Words words = Words.of(table == null ? "" : Objects.toString(table.createTable(), ""));
      for (int i = 1; i < words.size(); i++) {
        if (words.are(i, "DEFERRABLE")
            && !words.are(i - 1, "NOT")
            && defers != words.are(i + 1, "INITIALLY", "DEFERRED")) {
          return true;
        }
      }
    }
    return false;
  }
}
