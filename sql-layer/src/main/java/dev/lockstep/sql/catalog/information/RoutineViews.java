package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.UserTypes;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineType;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The views about routines, their parameters, and function triggers. */
final class RoutineViews {
  private record Parameter(Routine routine, int position, Routine.Parameter declared) {}

  private record Firing(FunctionTrigger trigger, Definition.Event event, int order) {}

  /** As in PostgreSQL, the types in a signature have no sizes. */
  private static final String[] SIZES = {
    "character_maximum_length", "numeric_precision", "numeric_scale", "datetime_precision"
  };

  private final Routines routines;
  private final Map<RoutineType, DescribedType> types = new HashMap<>();
  private final UserTypes userTypes;
  private final boolean namesEndWithOid;

  RoutineViews(Catalog catalog) throws SQLException {
    routines = catalog.routines();
    userTypes = catalog.types();
    namesEndWithOid = catalog.dialect().isPostgresql();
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

  /** PostgreSQL's tools join {@code pg_proc} by this name, which has the OID at its end. */
  private String specificName(Routine routine) {
    return namesEndWithOid ? routine.name() + "_" + oid(routine) : routines.specificName(routine);
  }

  String oid(Routine routine) {
    return routine == null ? Oids.NONE : Sequence.spelled(routines.specificName(routine));
  }

  /** Returns the parameters as {@code pg_get_function_arguments} spells them. */
  String arguments(Routine routine) {
    return routine.parameters().stream()
        .filter(each -> each.mode() != Routine.Mode.TABLE)
        .map(
            each ->
                (each.mode() == Routine.Mode.IN && routine.kind() == Routine.Kind.FUNCTION
                        ? ""
                        : each.mode() + " ")
                    + (each.name() == null ? "" : Sequence.spelled(each.name()) + " ")
                    + types.get(each.type()).oid()
                    + (each.defaultValue() == null ? "" : " DEFAULT " + each.defaultValue()))
        .collect(Collectors.joining(", "));
  }

  /** Returns the name and the types of the inputs, as a {@code regprocedure} shows them. */
  String signature(Routine routine) {
    return routine.inputs().stream()
        .map(each -> types.get(each.type()).oid())
        .collect(Collectors.joining(",", Sequence.spelled(routine.name()) + "(", ")"));
  }

  View<?> pgProc() {
    return new View<>(routines.all())
        .oid("oid", this::oid)
        .text("proname", Routine::name)
        .oid("pronamespace", routine -> View.SCHEMA)
        .text("prokind", routine -> routine.kind() == Routine.Kind.PROCEDURE ? "p" : "f")
        .bool("prosecdef", Routine::isSecurityDefiner)
        .bool("proretset", Routine::returnsSet)
        .number("pronargs", routine -> routine.inputs().size())
        .number(
            "pronargdefaults",
            routine ->
                (int) routine.inputs().stream().filter(each -> each.defaultValue() != null).count())
        .oid("prorettype", routine -> types.get(routine.returns()).oid())
        .array("proargmodes", "TEXT", RoutineViews::modes)
        .text("prosrc", Routine::source);
  }

  /** Returns PostgreSQL's letters for the modes of the parameters, or null if all are inputs. */
  private static List<String> modes(Routine routine) {
    return routine.outputs().isEmpty()
        ? null
        : routine.parameters().stream()
            .map(
                each ->
                    each.mode() == Routine.Mode.INOUT
                        ? "b"
                        : SqlNames.lower(each.mode().name().substring(0, 1)))
            .toList();
  }

  View<?> pgTrigger(DescribedSchema schema) {
    return new View<>(routines.triggers())
        .oid(
            "oid",
            trigger ->
                Oids.of(schema.table(trigger.table())) + "." + Sequence.spelled(trigger.name()))
        .oid("tgrelid", trigger -> Oids.of(schema.table(trigger.table())))
        .text("tgname", FunctionTrigger::name)
        .oid("tgfoid", trigger -> oid(routines.withoutInputs(trigger.function())))
        .text("tgenabled", trigger -> trigger.isEnabled() ? "O" : "D")
        .bool("tgisinternal", trigger -> false);
  }

  View<?> routines() {
    return new View<>(routines.all())
        .name("specific", this::specificName)
        .name("routine", Routine::name)
        .text("routine_type", routine -> routine.kind().name())
        .text("data_type", ofResult(DescribedType::name))
        .nulls("INTEGER", SIZES)
        .name("udt", routine -> null)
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
        .text("remarks", routine -> routines.objectOf(routine).comment());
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
        .name("specific", each -> specificName(each.routine()))
        .number("ordinal_position", Parameter::position)
        .text(
            "parameter_mode",
            each -> each.declared().isInput() ? each.declared().mode().name() : "OUT")
        .text("parameter_name", each -> each.declared().name())
        .text("data_type", each -> types.get(each.declared().type()).name())
        .nulls("INTEGER", SIZES)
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
