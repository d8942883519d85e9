package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.TriggerKind;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The views about the triggers that execute a function. */
final class TriggerViews {
  private record Firing(FunctionTrigger trigger, Event event, int order) {}

  /** The bits of {@code tgtype}. */
  private static final int ROW = 1;

  private static final int BEFORE = 2;
  private static final int TRUNCATE = 32;
  private static final int INSTEAD = 64;
  private static final Map<Event, Integer> EVENTS =
      Map.of(Event.INSERT, 4, Event.DELETE, 8, Event.UPDATE, 16);

  private TriggerViews() {}

  static Oid oidOf(FunctionTrigger trigger, DescribedSchema schema) {
    return new Oid(
        schema.catalog().routines().objectOf(trigger.table(), trigger.name()).oid(),
        schema.oidOf(trigger.table()).name() + "." + Sequence.spelled(trigger.name()));
  }

  static View<?> pgTrigger(DescribedSchema schema) throws SQLException {
    Routines routines = schema.catalog().routines();
    DescribedRoutines functions = schema.routines();
    return new View<>(routines.triggers())
        .oid("oid", trigger -> oidOf(trigger, schema))
        .oid("tgrelid", trigger -> schema.oidOf(trigger.table()))
        .text("tgname", FunctionTrigger::name)
        .oid("tgfoid", trigger -> functions.oidOf(routines.withoutInputs(trigger.function())))
        .text("tgenabled", trigger -> trigger.isEnabled() ? "O" : "D")
        .always(false, "tgisinternal")
        .bool("tgdeferrable", trigger -> trigger.kind().isDeferrable())
        .bool("tginitdeferred", trigger -> trigger.kind().isInitiallyDeferred())
        .number("tgtype", TriggerViews::type)
        .text("tgattr", trigger -> Vectors.of(positions(trigger, schema)))
        .sql("tgqual", trigger -> trigger.when() == null ? null : "(" + trigger.when() + ")")
        .number("tgnargs", trigger -> trigger.arguments().size())
        .noOids("tgparentid", "tgconstrrelid", "tgconstrindid", "tgconstraint")
        .text("tgoldtable", trigger -> trigger.kind().oldTable())
        .text("tgnewtable", trigger -> trigger.kind().newTable());
  }

  private static int type(FunctionTrigger trigger) {
    return (trigger.kind().isForEachRow() ? ROW : 0)
        + (trigger.kind().timing() == Definition.Timing.BEFORE ? BEFORE : 0)
        + (trigger.kind().onTruncate() ? TRUNCATE : 0)
        + (trigger.isInsteadOf() ? INSTEAD : 0)
        + trigger.events().stream().mapToInt(EVENTS::get).sum();
  }

  private static Stream<Integer> positions(FunctionTrigger trigger, DescribedSchema schema) {
    DescribedTable table = schema.table(trigger.table());
    return table == null ? Stream.empty() : table.positions(trigger.columns()).stream();
  }

  /** Returns a trigger as {@code pg_get_triggerdef} spells it. */
  static String definition(FunctionTrigger trigger, DescribedSchema schema) {
    DescribedTable table = schema.table(trigger.table());
    if (table == null) {
      return null;
    }
    Naming naming = schema.naming();
    return trigger.head(
            Sequence.spelled(trigger.name()),
            Stream.of("INSERT", "DELETE", "UPDATE", TriggerKind.TRUNCATE)
                .filter(trigger.operations()::contains)
                .toList(),
            table.spelled(trigger.columns()),
            naming.qualified(table.name()))
        + (trigger.when() == null ? "" : "WHEN ((" + naming.inSql(trigger.when()) + ")) ")
        + naming.inSql(trigger.action());
  }

  static View<?> triggers(DescribedSchema schema) {
    List<Firing> all = new ArrayList<>();
    Map<List<Object>, Integer> counts = new HashMap<>();
    for (FunctionTrigger trigger : schema.catalog().routines().triggers()) {
      for (Event event : trigger.events()) {
        List<Object> moment =
            List.of(trigger.table(), trigger.kind().timing(), trigger.kind().level(), event);
        all.add(new Firing(trigger, event, counts.merge(moment, 1, Integer::sum)));
      }
    }
    return new View<>(all)
        .seenBy(Visibility.WRITERS, each -> AclObjects.ofTable(each.trigger().table()))
        .database("trigger_catalog", each -> each)
        .schemaOf("trigger_schema", each -> each.trigger().table())
        .text("trigger_name", each -> each.trigger().name())
        .text("event_manipulation", each -> each.event().name())
        .database("event_object_catalog", each -> each)
        .schemaOf("event_object_schema", each -> each.trigger().table())
        .localName("event_object_table", each -> each.trigger().table())
        .number("action_order", Firing::order)
        .privateSql("action_condition", each -> each.trigger().when())
        .sql("action_statement", each -> each.trigger().action())
        .text("action_orientation", each -> each.trigger().kind().level())
        .text("action_timing", each -> each.trigger().kind().when())
        .text("action_reference_old_table", each -> each.trigger().kind().oldTable())
        .text("action_reference_new_table", each -> each.trigger().kind().newTable());
  }
}
