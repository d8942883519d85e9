package dev.lockstep.cli.dump;

import dev.lockstep.importer.shared.ListedRights;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Reports the triggers and views that run a function with all rights on tables, because both are
 * older than owners. No statement gives that mark, so a copy runs it with its caller's rights.
 */
final class LentRights {
  private LentRights() {}

  static void report(ListedRights listed, DumpedSchema schema, DumpReport report) {
    for (DumpedObject function : schema.all(Kind.ROUTINE)) {
      Routine routine = function.routineView().routine();
      if (!listed.keepsAllRights(function.id())
          || routine.isSecurityDefiner()
          || !usesObjects(routine, schema)) {
        continue;
      }
      List<String> callers = new ArrayList<>();
      for (DumpedObject object : schema.all(Kind.FUNCTION_TRIGGER)) {
        FunctionTrigger trigger = object.routineView().trigger();
        if (listed.keepsAllRights(object.id())
            && SqlNames.same(trigger.function(), routine.name())) {
          callers.add("trigger " + trigger.name() + " on " + trigger.table());
        }
      }
      for (DumpedObject view : schema.all(Kind.VIEW)) {
        if (listed.ownerOf(view.id()).equals(ListedRights.BUILT_IN_OWNER)
            && !routine.isTriggerFunction()
            && namesIn(view.query().written()).contains(localName(routine.name()))) {
          callers.add("view " + view.name());
        }
      }
      if (!callers.isEmpty()) {
        report.changedInEveryCopy(
            ("%s will run %s with the rights of its user, and no longer with all; grant those, or"
                    + " make the function SECURITY DEFINER")
                .formatted(String.join(", ", callers), routine.name()));
      }
    }
  }

  /** Compares words, and so errs on the side of reporting. */
  private static boolean usesObjects(Routine routine, DumpedSchema schema) {
    Set<String> names = namesIn(routine.source());
    return names.contains("execute")
        || schema
            .all(Kind.TABLE, Kind.VIEW, Kind.VIRTUAL_TABLE, Kind.FEED, Kind.SEQUENCE, Kind.ROUTINE)
            .stream()
            .map(each ->
                each.kind() == Kind.ROUTINE ? each.routineView().routineName() : each.name())
            .anyMatch(name -> names.contains(localName(name)));
  }

  private static Set<String> namesIn(String sql) {
    Words words = Words.of(sql);
    Set<String> names = new HashSet<>();
    for (int i = 0; i < words.size(); i++) {
      names.add(localName(words.unquoted(i)));
    }
    return names;
  }

  private static String localName(String stored) {
    return SqlNames.lower(QualifiedName.localPart(stored));
  }
}
