package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineType;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Describes the signatures of the user's routines. */
final class DescribedRoutines {
  private final DescribedSchema schema;
  private final Routines routines;
  private final Map<RoutineType, DescribedType> baseTypes = new HashMap<>();
  private final Map<RoutineType, TypeList.Type> types = new LinkedHashMap<>();

  DescribedRoutines(DescribedSchema schema) throws SQLException {
    this.schema = schema;
    this.routines = schema.catalog().routines();
    for (Routine routine : routines.all()) {
      describe(routine.returns());
      for (Routine.Parameter each : routine.parameters()) {
        describe(each.type());
      }
    }
  }

  private void describe(RoutineType type) throws SQLException {
    if (types.containsKey(type)) {
      return;
    }
    DescribedColumn column = columnOf(type);
    DescribedType base =
        column == null ? DescribedType.ofRoutine(declared(type), schema.catalog()) : column.type();
    Domain domain = domainOf(type);
    baseTypes.put(type, base);
    types.put(
        type, domain == null ? schema.types().of(base) : schema.types().ofUser(domain.name()));
  }

  /** Returns the column in {@code item.price%TYPE}, or null. */
  private DescribedColumn columnOf(RoutineType type) throws SQLException {
    List<String> path = type.path();
    DescribedTable table =
        type.kind() == RoutineType.Kind.TYPE_OF && path.size() > 1
            ? schema.table(path.get(path.size() - 2))
            : null;
    return table == null || !table.isOrdinary()
        ? null
        : schema.columnsOf(table).stream()
            .filter(column -> SqlNames.same(column.name(), type.name()))
            .findAny()
            .orElse(null);
  }

  private Domain domainOf(RoutineType type) {
    return type.text().endsWith("]") || type.kind() == RoutineType.Kind.TYPE_OF
        ? null
        : schema.catalog().types().domain(type.name());
  }

  /** Returns a type as written, or the base type of a domain. */
  String declared(RoutineType type) {
    Domain domain = domainOf(type);
    return domain == null ? type.text() : domain.baseType();
  }

  /** Describes a type, or the base type of a domain. */
  DescribedType baseOf(RoutineType type) {
    return baseTypes.get(type);
  }

  /** Returns the types of all signatures. */
  List<TypeList.Type> types() {
    return List.copyOf(types.values());
  }

  Oid oidOf(RoutineType type) {
    return types.get(type).oid();
  }

  /** Takes null too. */
  Oid oidOf(Routine routine) {
    return routine == null
        ? Oid.NONE
        : schema
            .naming()
            .oid(Space.ROUTINE, routines.objectOf(routine).oid(), routines.specificName(routine));
  }

  List<Long> numbersOf(List<Routine.Parameter> parameters) {
    return parameters.stream().map(each -> oidOf(each.type()).number()).toList();
  }

  /** Returns the value of {@code proargtypes}. */
  String inputNumbers(Routine routine) {
    return Vectors.of(numbersOf(routine.inputs()).stream());
  }

  String inputTypes(Routine routine, String separator) {
    return routine.inputs().stream()
        .map(each -> oidOf(each.type()).name())
        .collect(Collectors.joining(separator));
  }

  /** Returns the name and the types of the inputs, as a {@code regprocedure} shows them. */
  String signature(Routine routine) {
    return schema.naming().spelled(Space.ROUTINE, routine.name())
        + "("
        + inputTypes(routine, ",")
        + ")";
  }

  /** Returns a statement that replaces the routine under any search path, as editors expect. */
  String definition(Routine routine) {
    Words words = Words.of(schema.naming().inSqlForAnyPath(routine.sql()));
    int name = words.are(1, "OR", "REPLACE") ? 4 : 2;
    String head = "CREATE OR REPLACE " + routine.kind() + " ";
    return words.replace(
        new Words.Range(0, words.afterName(name)),
        head + schema.naming().qualified(routine.name()));
  }

  /** Returns the parameters as {@code pg_get_function_arguments} spells them. */
  String arguments(Routine routine, boolean withDefaults) {
    return routine.parameters().stream()
        .filter(each -> each.mode() != Routine.Mode.TABLE)
        .map(each ->
            (each.mode() == Routine.Mode.IN && routine.kind() == Routine.Kind.FUNCTION
                    ? ""
                    : each.mode() + " ")
                + nameAndType(each)
                + (withDefaults && each.defaultValue() != null
                    ? " DEFAULT " + schema.naming().inSql(each.defaultValue())
                    : ""))
        .collect(Collectors.joining(", "));
  }

  private String nameAndType(Routine.Parameter parameter) {
    return (parameter.name() == null ? "" : Sequence.spelled(parameter.name()) + " ")
        + oidOf(parameter.type()).name();
  }

  /** Returns the text of {@code pg_get_function_result}, which is null for a procedure. */
  String result(Routine routine) {
    List<String> columns =
        routine.parameters().stream()
            .filter(each -> each.mode() == Routine.Mode.TABLE)
            .map(this::nameAndType)
            .toList();
    if (routine.kind() == Routine.Kind.PROCEDURE) {
      return null;
    }
    return columns.isEmpty()
        ? (routine.returnsSet() ? "SETOF " : "") + oidOf(routine.returns()).name()
        : "TABLE(" + String.join(", ", columns) + ")";
  }
}
