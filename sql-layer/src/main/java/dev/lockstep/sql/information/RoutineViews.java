package dev.lockstep.sql.information;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.catalog.UserTypes;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The views about routines, their parameters, and function triggers. */
final class RoutineViews {
  private record Parameter(Routine routine, int position, Routine.Parameter declared) {}

  private record Firing(FunctionTrigger trigger, Definition.Event event, int order) {}

  private final Routines routines;
  private final Map<RoutineType, DescribedType> types = new HashMap<>();
  private final UserTypes userTypes;

  RoutineViews(Catalog catalog) throws SQLException {
    routines = catalog.routines();
    userTypes = catalog.types();
    for (Routine routine : routines.all()) {
      types.put(routine.returns(), DescribedType.ofRoutine(declared(routine.returns()), catalog));
      for (Routine.Parameter each : routine.parameters()) {
        types.put(each.type(), DescribedType.ofRoutine(declared(each.type()), catalog));
      }
    }
  }

  /** Returns a type as written, or the base type of a domain. */
  private String declared(RoutineType type) {
    Domain domain = type.text().endsWith("]") ? null : userTypes.domain(type.name());
    return domain == null ? type.text() : domain.baseType();
  }

  View<?> routines() {
    return new View<>(routines.all())
        .name("specific", routines::specificName)
        .name("routine", Routine::name)
        .text("routine_type", routine -> routine.kind().name())
        .text("data_type", ofResult(DescribedType::name))
        .text("type_udt_catalog", ofResult(type -> View.CATALOG))
        .text("type_udt_schema", ofResult(DescribedType::schema))
        .text("type_udt_name", ofResult(DescribedType::internalName))
        .text(
            "routine_body",
            routine -> routine.language() == Routine.Language.SQL ? "SQL" : "EXTERNAL")
        .text("routine_definition", Routine::source)
        .text("external_language", routine -> routine.language().name())
        .flag("is_deterministic", routine -> routine.volatility() == Routine.Volatility.IMMUTABLE)
        .text(
            "is_null_call",
            routine ->
                routine.kind() != Routine.Kind.FUNCTION ? null : routine.isStrict() ? "YES" : "NO")
        .text("security_type", routine -> routine.isSecurityDefiner() ? "DEFINER" : "INVOKER")
        .text(
            "declared_data_type",
            routine ->
                routine.outputs().isEmpty() && routine.returns().kind() == RoutineType.Kind.NAMED
                    ? declared(routine.returns())
                    : null)
        .flag("returns_set", Routine::returnsSet)
        .text("remarks", routine -> routines.view(routine).comment());
  }

  private Function<Routine, String> ofResult(Function<DescribedType, String> part) {
    return routine ->
        routine.kind() == Routine.Kind.FUNCTION ? part.apply(types.get(routine.returns())) : null;
  }

  View<?> parameters() {
    List<Parameter> all = new ArrayList<>();
    for (Routine routine : routines.all()) {
      for (int i = 0; i < routine.parameters().size(); i++) {
        all.add(new Parameter(routine, i + 1, routine.parameters().get(i)));
      }
    }
    return new View<>(all)
        .name("specific", each -> routines.specificName(each.routine()))
        .number("ordinal_position", Parameter::position)
        .text(
            "parameter_mode",
            each -> each.declared().isInput() ? each.declared().mode().name() : "OUT")
        .text("parameter_name", each -> each.declared().name())
        .text("data_type", each -> types.get(each.declared().type()).name())
        .text("udt_catalog", each -> View.CATALOG)
        .text("udt_schema", each -> types.get(each.declared().type()).schema())
        .text("udt_name", each -> types.get(each.declared().type()).internalName())
        .text("parameter_default", each -> each.declared().defaultValue())
        .text("declared_data_type", each -> declared(each.declared().type()));
  }

  View<?> triggers() {
    List<Firing> all = new ArrayList<>();
    Map<List<Object>, Integer> counts = new HashMap<>();
    for (FunctionTrigger trigger : routines.triggers()) {
      for (Definition.Event event : trigger.events()) {
        List<Object> moment = List.of(trigger.table(), trigger.isBefore(), event);
        all.add(new Firing(trigger, event, counts.merge(moment, 1, Integer::sum)));
      }
    }
    return new View<>(all)
        .name("trigger", each -> each.trigger().name())
        .text("event_manipulation", each -> each.event().name())
        .text("event_object_catalog", each -> View.CATALOG)
        .text("event_object_schema", each -> View.SCHEMA)
        .text("event_object_table", each -> each.trigger().table())
        .number("action_order", Firing::order)
        .text("action_condition", each -> each.trigger().when())
        .text("action_statement", each -> each.trigger().action())
        .text("action_orientation", each -> "ROW")
        .text("action_timing", each -> each.trigger().isBefore() ? "BEFORE" : "AFTER");
  }
}
