package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineType;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** The views about routines and their parameters. */
final class RoutineViews {
  private record Parameter(Routine routine, int position, Routine.Parameter declared) {}

  /** As in PostgreSQL, the types in a signature have no sizes. */
  private static final String[] SIZES = {
    "character_maximum_length", "numeric_precision", "numeric_scale", "datetime_precision"
  };

  private static final Oid SQL = new Oid(14, "sql");
  private static final Oid PLPGSQL = new Oid(13_563, "plpgsql");

  /** PostgreSQL's defaults for the hints COST and ROWS, which Lockstep does not keep. */
  private static final int COST = 100;

  private static final int ROWS = 1_000;

  private final DescribedSchema schema;
  private final Routines routines;
  private final DescribedRoutines described;

  RoutineViews(DescribedSchema schema) throws SQLException {
    this.schema = schema;
    this.routines = schema.catalog().routines();
    this.described = schema.routines();
  }

  static View<?> languages() {
    return new View<>(List.of(SQL, PLPGSQL))
        .oid("oid", language -> language)
        .text("lanname", Oid::name)
        .always(Oid.OWNER, "lanowner")
        .bool("lanispl", PLPGSQL::equals)
        .always(true, "lanpltrusted")
        .noOids("lanplcallfoid", "laninline", "lanvalidator")
        .nulls("TEXT[]", "lanacl");
  }

  /** PostgreSQL's tools join {@code pg_proc} by this name, which has the OID at its end. */
  String specificName(Routine routine) {
    return routine.name() + "_" + described.oidOf(routine).number();
  }

  View<?> pgProc() {
    return new View<>(routines.all())
        .about(routine -> AclObjects.of(routine, routines))
        .oid("oid", described::oidOf)
        .localName("proname", Routine::name)
        .oid("pronamespace", routine -> schema.naming().namespaceOf(routine.name()))
        .text("prokind", routine -> routine.kind() == Routine.Kind.PROCEDURE ? "p" : "f")
        .bool("prosecdef", Routine::isSecurityDefiner)
        .bool("proretset", Routine::returnsSet)
        .number("pronargs", routine -> routine.inputs().size())
        .number("pronargdefaults", routine -> defaults(routine).size())
        .oid("prorettype", routine -> described.oidOf(routine.returns()))
        .array("proargmodes", "TEXT", RoutineViews::modes)
        .sql("prosrc", Routine::source)
        .owner("proowner", schema)
        .oid("prolang", routine -> routine.language() == Routine.Language.SQL ? SQL : PLPGSQL)
        .always(COST, "procost")
        .number("prorows", routine -> routine.returnsSet() ? ROWS : 0)
        .noOids("provariadic")
        .always(false, "proleakproof")
        .bool("proisstrict", Routine::isStrict)
        .text("provolatile", routine -> letterOf(routine.volatility()))
        .always("u", "proparallel")
        .text("proargtypes", described::inputNumbers)
        .array(
            "proallargtypes",
            "BIGINT",
            routine -> modes(routine) == null ? null : described.numbersOf(routine.parameters()))
        .array("proargnames", "TEXT", RoutineViews::names)
        .sql(
            "proargdefaults",
            routine -> defaults(routine).isEmpty() ? null : String.join(", ", defaults(routine)))
        .nulls("TEXT", "probin", "prosqlbody")
        .nulls("TEXT[]", "proconfig")
        .acl("proacl");
  }

  private static String letterOf(Enum<?> constant) {
    return SqlNames.lower(constant.name().substring(0, 1));
  }

  private static List<String> defaults(Routine routine) {
    return routine.inputs().stream()
        .map(Routine.Parameter::defaultValue)
        .filter(Objects::nonNull)
        .toList();
  }

  /** Returns the names of the parameters, or null if none has one. */
  private static List<String> names(Routine routine) {
    List<String> names =
        routine.parameters().stream().map(each -> Objects.toString(each.name(), "")).toList();
    return names.stream().allMatch(String::isEmpty) ? null : names;
  }

  /** Returns PostgreSQL's letters for the modes of the parameters, or null if all are inputs. */
  private static List<String> modes(Routine routine) {
    return routine.outputs().isEmpty()
        ? null
        : routine.parameters().stream()
            .map(each -> each.mode() == Routine.Mode.INOUT ? "b" : letterOf(each.mode()))
            .toList();
  }

  View<?> routines() {
    return new View<>(routines.all())
        .seenBy(Visibility.ALL_USERS, routine -> AclObjects.of(routine, routines))
        .name("specific", this::specificName)
        .name("routine", Routine::name)
        .text("routine_type", routine -> routine.kind().name())
        .text("data_type", ofResult(DescribedType::name))
        .nulls("INTEGER", SIZES)
        .name("udt", routine -> null)
        .name("type_udt", ofResult(schema.types()::udtName))
        .text(
            "routine_body",
            routine -> routine.language() == Routine.Language.SQL ? "SQL" : "EXTERNAL")
        .privateSql("routine_definition", Routine::source)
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
                    ? described.declared(routine.returns())
                    : null)
        .flag("returns_set", Routine::returnsSet)
        .text("remarks", routine -> routines.objectOf(routine).comment())
        .always("MODIFIES", "sql_data_access");
  }

  private Function<Routine, String> ofResult(Function<DescribedType, String> part) {
    return routine ->
        routine.kind() == Routine.Kind.FUNCTION
            ? part.apply(described.baseOf(routine.returns()))
            : null;
  }

  View<?> parameters() {
    List<Parameter> all = new ArrayList<>();
    for (Routine routine : routines.all()) {
      for (int i = 0; i < routine.parameters().size(); i++) {
        all.add(new Parameter(routine, i + 1, routine.parameters().get(i)));
      }
    }
    return new View<>(all)
        .seenBy(Visibility.ALL_USERS, each -> AclObjects.of(each.routine(), routines))
        .name("specific", each -> specificName(each.routine()))
        .number("ordinal_position", Parameter::position)
        .text(
            "parameter_mode",
            each -> each.declared().isInput() ? each.declared().mode().name() : "OUT")
        .text("parameter_name", each -> each.declared().name())
        .text("data_type", each -> described.baseOf(each.declared().type()).name())
        .nulls("INTEGER", SIZES)
        .name("udt", each -> schema.types().udtName(described.baseOf(each.declared().type())))
        .privateSql("parameter_default", each -> each.declared().defaultValue())
        .text("declared_data_type", each -> described.declared(each.declared().type()));
  }
}
