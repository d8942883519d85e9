package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The routines and function triggers of one {@link Schema}. Names are compared without case. */
public final class Routines {

  /** U+2223 stands between the schemas of a {@link #jointName}. Like ∷, it is a letter to SQL. */
  private static final String OR = "∣";

  /** The routines of each name in lower case. */
  private final Map<String, List<SchemaObject>> overloads = new TreeMap<>();

  private final List<SchemaObject> triggerObjects = new ArrayList<>();

  private final Supplier<List<FunctionTrigger>> triggers =
      Lazy.of(() ->
          triggerObjects.stream()
              .map(SchemaObject::functionTrigger)
              .sorted(Comparator.comparing(FunctionTrigger::name))
              .toList());

  Routines(List<SchemaObject> objects) {
    for (SchemaObject object :
        objects.stream().sorted(Comparator.comparing(each -> each.stored().name())).toList()) {
      if (object.kind() == SchemaObject.Kind.FUNCTION_TRIGGER) {
        triggerObjects.add(object);
      } else {
        overloads.computeIfAbsent(object.name(), name -> new ArrayList<>()).add(object);
      }
    }
  }

  /** Whether there is no routine and no function trigger. */
  public boolean isEmpty() {
    return overloads.isEmpty() && triggerObjects.isEmpty();
  }

  public boolean has(String name) {
    return !objects(name).isEmpty();
  }

  public boolean isOverloaded(String name) {
    return objects(name).size() > 1;
  }

  /** Returns the functions and procedures of a name. */
  public List<Routine> named(String name) {
    return objects(name).stream().map(SchemaObject::routine).toList();
  }

  /** Returns the routine of a name that has no inputs, as a trigger calls it; or null. */
  public Routine withoutInputs(String name) {
    return named(name).stream().filter(each -> each.inputs().isEmpty()).findFirst().orElse(null);
  }

  public List<Routine> all() {
    return overloads.values().stream().flatMap(List::stream).map(SchemaObject::routine).toList();
  }

  /** Returns the objects of the routines of a name. */
  public List<SchemaObject> objects(String name) {
    List<SchemaObject> plain = overloads.get(SqlNames.lower(name));
    return plain != null ? List.copyOf(plain) : isJoint(name) ? visible(partsOf(name)) : List.of();
  }

  /**
   * Returns one name for all routines that a plain name means on a path, or null if there is none.
   * That is a stored name if they are in one schema, and else one like {@code billing∣public∷f}.
   */
  String jointName(List<String> path, String name) {
    List<String> found =
        path.stream()
            .map(each -> new QualifiedName(each, name).stored())
            .filter(this::has)
            .toList();
    if (found.size() < 2) {
      return found.isEmpty() ? null : found.getFirst();
    }
    List<SchemaObject> visible = visible(found);
    String schemas =
        path.stream()
            .filter(
                schema -> visible.stream().anyMatch(each -> SqlNames.same(each.schema(), schema)))
            .collect(Collectors.joining(OR));
    return new QualifiedName(schemas, name).stored();
  }

  /** Whether a name stands for the routines of several schemas. */
  public static boolean isJoint(String name) {
    return name.contains(OR) && QualifiedName.ofStored(name).schema().contains(OR);
  }

  /** Returns the stored names that a name joins, in the order of the path. */
  public static List<String> partsOf(String name) {
    QualifiedName joint = QualifiedName.ofStored(name);
    return Stream.of(joint.schema().split(OR, -1))
        .map(schema -> new QualifiedName(schema, joint.name()).stored())
        .toList();
  }

  /**
   * Leaves out each routine whose inputs are spelled like an earlier one's. Other spellings of the
   * same types are left to the choice of an overload.
   */
  private List<SchemaObject> visible(List<String> names) {
    Set<List<String>> signatures = new HashSet<>();
    List<SchemaObject> visible = new ArrayList<>();
    for (String name : names) {
      for (SchemaObject object : overloads.getOrDefault(SqlNames.lower(name), List.of())) {
        List<Routine.Parameter> inputs = object.routine().inputs();
        if (signatures.add(
            inputs.stream().map(each -> SqlNames.lower(each.type().text())).toList())) {
          visible.add(object);
        }
      }
    }
    return List.copyOf(visible);
  }

  /** Whether another schema has a routine with the same plain name. */
  public boolean hasNamesake(String name) {
    String plain = SqlNames.lower(QualifiedName.localPart(name));
    return overloads.keySet().stream()
        .anyMatch(
            each -> !SqlNames.same(each, name) && QualifiedName.localPart(each).equals(plain));
  }

  /** Returns the object of a stored routine. */
  public SchemaObject objectOf(Routine routine) {
    return objects(routine.name()).stream()
        .filter(object -> object.routine().sql().equals(routine.sql()))
        .findAny()
        .orElseThrow();
  }

  /** Returns a name that no other routine has. */
  public String specificName(Routine routine) {
    return objectOf(routine).specificName();
  }

  /** Returns the object of a function trigger, or null. */
  public SchemaObject objectOf(String table, String trigger) {
    return triggerObjects.stream()
        .filter(object -> ObjectId.ofRelation(table).equals(object.owner()))
        .filter(object -> SqlNames.same(trigger, object.name()))
        .findAny()
        .orElse(null);
  }

  /**
   * Returns the triggers of a table that fire, in that order. A tool that drops all views may have
   * dropped a function before its triggers, which then do not count.
   */
  public List<FunctionTrigger> triggersOf(String table) {
    return triggers().stream()
        .filter(each -> SqlNames.same(table, each.table()))
        .filter(each -> each.isEnabled() && withoutInputs(each.function()) != null)
        .toList();
  }

  /** Returns the triggers of all tables by name, including the disabled ones. */
  public List<FunctionTrigger> triggers() {
    return triggers.get();
  }

  public static boolean isDerivedTrigger(String name) {
    return name.startsWith(InternalTables.DERIVED_PREFIX)
        || name.startsWith(InternalTables.EXCLUSION_PREFIX)
        || name.startsWith(SequenceUpdate.LIMIT_PREFIX);
  }
}
