package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.information.DescribedType;
import dev.lockstep.sql.ddl.hint.MissingFeatures;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineText;
import dev.lockstep.sql.syntax.routine.RoutineType;
import dev.lockstep.sql.type.TypeNames;
import dev.lockstep.sql.type.function.ArgumentType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resolves and compares the types of parameters and results. */
record Signatures(Catalog catalog) {
  /** The types that a column may have although Lockstep does not check their values. */
  private static final Pattern UNCHECKED =
      Pattern.compile(
          "blob|inet|cidr|macaddr8?|xml|timetz|time with time zone|oid|name|regclass|regtype");

  /** Returns a routine's definition with each %TYPE replaced, as PostgreSQL does at creation. */
  String resolved(Routine routine, String name) throws StatementException, SQLException {
    Map<RoutineType, String> types = new HashMap<>();
    for (RoutineType type : typesOf(routine)) {
      if (type.kind() == RoutineType.Kind.NAMED && !exists(type.name())) {
        throw MissingFeatures.explain(
            routine.sql(),
            Refusal.of(
                SqlState.UNDEFINED_OBJECT, "no such type: " + type.name() + " (in " + name + ")"));
      }
      types.put(type, resolved(type));
    }
    if (routine.kind() == Routine.Kind.FUNCTION
        && routine.outputs().size() == 1
        && !identity(routine.returns()).equals(identity(routine.outputs().get(0).type()))) {
      throw Refusal.of(
          SqlState.INVALID_FUNCTION_DEFINITION,
          name + " must return the type of its OUT parameter");
    }
    return new RoutineText(routine, types::get).definition(name);
  }

  private String resolved(RoutineType type) throws StatementException, SQLException {
    if (type.kind() == RoutineType.Kind.ROW_OF
        || (type.kind() == RoutineType.Kind.TYPE_OF && type.path().size() != 2)) {
      throw Refusal.of(
          Refusal.SYNTAX,
          type.text() + " is only for variables; write table, or table.column%TYPE");
    } else if (type.kind() != RoutineType.Kind.TYPE_OF) {
      return type.text();
    }
    CatalogTable table = TriggerChanges.existingTable(type.path().get(0), catalog);
    CatalogTable.Column column = TriggerChanges.existingColumn(type.name(), table);
    ColumnType declared =
        ColumnType.ofColumn(column.declaration(), column.rowid() || table.strict());
    return declared.kind() == ColumnType.Kind.INTEGER
        ? declared.name()
        : StoredTypeName.shown(column.declaration());
  }

  static List<RoutineType> typesOf(Routine routine) {
    return Stream.concat(
            routine.parameters().stream().map(Routine.Parameter::type),
            Stream.of(routine.returns()))
        .toList();
  }

  private boolean exists(String type) throws StatementException, SQLException {
    return catalog.types().contains(type)
        || UNCHECKED.matcher(type).matches()
        || catalog.table(type) != null
        || !TypeNames.resolve(type, catalog).equals(ColumnType.ANY);
  }

  /**
   * Whether a list of parameters identifies a routine. A procedure's outputs may be listed without
   * OUT.
   */
  boolean identifies(List<Routine.Parameter> listed, Routine routine)
      throws StatementException, SQLException {
    return areSame(listed.stream().filter(Routine.Parameter::isInput).toList(), routine.inputs())
        || (routine.kind() == Routine.Kind.PROCEDURE && areSame(listed, routine.parameters()));
  }

  /** Returns the stored routine of a name that has the same inputs as another, or null. */
  Routine twinOf(Routine routine, String name) throws StatementException, SQLException {
    for (Routine other : catalog.routines().named(name)) {
      if (areSame(other.inputs(), routine.inputs())) {
        return other;
      }
    }
    return null;
  }

  /** Names the view for a further routine of a name. Refuses one that no call could single out. */
  String viewOfOverload(Routine routine, String name) throws StatementException, SQLException {
    List<ArgumentType> types = ArgumentType.of(routine.inputs(), catalog);
    for (Routine other : catalog.routines().named(name)) {
      if (types.equals(ArgumentType.of(other.inputs(), catalog))) {
        throw Refusal.unsupported(
            "calls could not tell this routine from %s(%s); drop that, or choose another name"
                .formatted(name, new RoutineText(other).parameters()));
      }
    }
    List<String> names = new ArrayList<>(types.stream().map(ArgumentType::name).toList());
    // A view keeps its name when a type is renamed, so the name may be taken.
    while (catalog.isUsed(RoutineView.nameOfOverload(name, names))) {
      names.add("_");
    }
    return RoutineView.nameOfOverload(name, names);
  }

  private boolean areSame(List<Routine.Parameter> some, List<Routine.Parameter> others)
      throws StatementException, SQLException {
    boolean same = some.size() == others.size();
    for (int i = 0; same && i < some.size(); i++) {
      same = identity(some.get(i).type()).equals(identity(others.get(i).type()));
    }
    return same;
  }

  private String identity(RoutineType type) throws StatementException, SQLException {
    return DescribedType.ofRoutine(resolved(type), catalog).internalName();
  }

  /** Refuses a replacement that could break the routine's callers. */
  void checkReplacement(Routine old, Routine now) throws StatementException, SQLException {
    if (old.kind() != now.kind()) {
      throw Refusal.of(
          SqlState.WRONG_OBJECT_TYPE,
          "cannot change the kind of " + old.name() + "; drop it first");
    }
    boolean sameColumns =
        old.returns().kind() != RoutineType.Kind.RECORD
            || (areSame(old.outputs(), now.outputs()) && outputNames(old).equals(outputNames(now)));
    require(
        sameColumns
            && old.returnsSet() == now.returnsSet()
            && identity(old.returns()).equals(identity(now.returns())),
        "change the result type",
        old);
    for (int i = 0; i < old.inputs().size(); i++) {
      Routine.Parameter before = old.inputs().get(i);
      Routine.Parameter after = now.inputs().get(i);
      require(
          before.name() == null || before.name().equals(after.name()), "rename a parameter", old);
      require(
          before.defaultValue() == null || after.defaultValue() != null, "remove a default", old);
    }
  }

  private static List<String> outputNames(Routine routine) {
    return routine.outputs().stream().map(Routine.Parameter::name).toList();
  }

  private static void require(boolean condition, String change, Routine routine)
      throws StatementException {
    if (!condition) {
      throw Refusal.of(
          SqlState.INVALID_FUNCTION_DEFINITION,
          "cannot " + change + " of " + routine.name() + "; drop it first");
    }
  }
}
