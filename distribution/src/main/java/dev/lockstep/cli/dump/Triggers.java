package dev.lockstep.cli.dump;

import dev.lockstep.importer.dumpformat.Audience;
import dev.lockstep.importer.dumpformat.DumpWriter;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.io.IOException;

/** Writes the triggers of a database in the standard mode. */
final class Triggers {
  private Triggers() {}

  static void write(DumpedSchema schema, ViewsAndRoutines views, DumpWriter out, DumpReport report)
      throws IOException {
    out.gap();
    // SQLite's triggers fire by the order of their creation.
    for (DumpedObject trigger : schema.inOrderOfCreation(Kind.TRIGGER)) {
      DumpedObject target = schema.relation(trigger.table());
      if (target.kind() == Kind.VIEW && views.audienceOf(target) == null) {
        report.leftOut("trigger " + trigger.name() + " of view " + target.name());
      } else {
        out.statement(Audience.LOCKSTEP, trigger.written());
        report.onlyLockstep("trigger " + trigger.name() + ", which has SQLite's syntax");
      }
    }
    for (DumpedObject object : schema.all(Kind.FUNCTION_TRIGGER)) {
      RoutineView view = object.routineView();
      FunctionTrigger trigger = view.trigger();
      DumpedObject function = schema.relation(RoutineView.nameOf(trigger.function()));
      Audience audience = function == null ? Audience.BOTH : views.audienceOf(function);
      DumpedObject target = schema.relation(trigger.table());
      Audience ofTarget = target.kind() == Kind.VIEW ? views.audienceOf(target) : Audience.BOTH;
      if (ofTarget == null) {
        report.leftOut("trigger " + trigger.name() + " of view " + target.name());
        continue;
      } else if (ofTarget != Audience.BOTH) {
        audience = ofTarget;
        report.onlyLockstep("trigger " + trigger.name() + " of view " + target.name());
      } else if (audience != Audience.BOTH) {
        report.onlyLockstep("trigger " + trigger.name() + ", which uses " + trigger.function());
      }
      write(view, target.postgresName(), audience, out);
    }
  }

  private static void write(RoutineView view, String table, Audience audience, DumpWriter out)
      throws IOException {
    FunctionTrigger trigger = view.trigger().withTable(table);
    String name = SqlNames.quoted(trigger.name());
    String quotedTable = SqlNames.quoted(table);
    out.statement(audience, trigger.sql());
    if (!trigger.isEnabled()) {
      out.statement(audience, "ALTER TABLE " + quotedTable + " DISABLE TRIGGER " + name);
    }
    if (view.comment() != null) {
      out.statement(
          audience,
          "COMMENT ON TRIGGER %s ON %s IS %s"
              .formatted(name, quotedTable, Words.string(view.comment())));
    }
  }
}
