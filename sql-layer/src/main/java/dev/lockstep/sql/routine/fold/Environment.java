package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.routine.variable.Variables;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.routine.RoutineType;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.TypeNames;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The variables of one block, each with the SQL for its current value. */
final class Environment implements Variables {

  /** A scalar variable, or a field of a record. */
  static final class Slot {
    final VariableType type;

    /** The name of a binding, or a constant. */
    String value;

    boolean isNotNull;

    Slot(VariableType type, String value) {
      this.type = type;
      this.value = value;
    }

    Slot(VariableType type) {
      this(type, type.typed("NULL"));
    }
  }

  /** A record. One that is declared as RECORD gets its fields from a query. */
  record Row(Map<String, Slot> fields, boolean hasFixedShape) {}

  private final Environment outer;
  private final String label;
  private Row absent;

  /** Holds a {@link Slot} or a {@link Row} for each name. */
  private final Map<String, Object> variables = new TreeMap<>(SqlNames.ORDER);

  Environment(Environment outer, String label) {
    this.outer = outer;
    this.label = label;
  }

  void declare(String name, Object slotOrRow) {
    variables.put(name, slotOrRow);
  }

  /** Returns the slot or row for a name, {@code label.name} or {@code record.field}; or null. */
  Object find(List<String> path) throws StatementException {
    String first = path.get(0);
    Object found = variables.get(first);
    if (path.size() == 1 && found != null) {
      return found;
    } else if (path.size() == 2 && found instanceof Row row) {
      for (Map.Entry<String, Slot> field : row.fields().entrySet()) {
        if (SqlNames.same(field.getKey(), path.get(1))) {
          return field.getValue();
        }
      }
      throw Refusal.of(
          SqlState.UNDEFINED_COLUMN,
          "record \"%s\" has no field \"%s\"".formatted(first, path.get(1)));
    } else if (path.size() > 1
        && SqlNames.same(first, label)
        && variables.containsKey(path.get(1))) {
      return find(path.subList(1, path.size()));
    }
    return outer == null ? null : outer.find(path);
  }

  /** Returns a new slot or row of a declared type, which holds NULL. */
  Object instantiate(RoutineType type, Catalog catalog) throws StatementException, SQLException {
    if (type.kind() == RoutineType.Kind.RECORD) {
      return new Row(new LinkedHashMap<>(), false);
    } else if (type.kind() == RoutineType.Kind.TYPE_OF) {
      return new Slot(typeOf(type, catalog));
    }
    CatalogTable table = catalog.table(type.name());
    if (table == null
        || (type.kind() == RoutineType.Kind.NAMED
            && !TypeNames.resolve(type.text(), catalog).equals(ColumnType.ANY))) {
      return new Slot(VariableType.of(type.text(), catalog));
    }
    Map<String, Slot> fields = new LinkedHashMap<>();
    table.columns().forEach(c -> fields.put(c.name(), new Slot(VariableType.ofColumn(table, c))));
    return new Row(fields, true);
  }

  private VariableType typeOf(RoutineType type, Catalog catalog)
      throws StatementException, SQLException {
    List<String> path = type.path();
    if (find(path) instanceof Slot slot) {
      return slot.type;
    }
    CatalogTable table = path.size() < 2 ? null : catalog.table(path.get(path.size() - 2));
    if (table == null || table.column(type.name()) == null) {
      throw Refusal.of(SqlState.UNDEFINED_OBJECT, "no such type: " + type.text());
    }
    return VariableType.ofColumn(table, table.column(type.name()));
  }

  @Override
  public String value(String qualifier, String name) throws StatementException {
    List<String> path = qualifier == null ? List.of(name) : List.of(qualifier, name);
    // A bare name would get a blank before a following subscript, which then reads as an alias.
    return find(path) instanceof Slot slot ? "(" + slot.value + ")" : null;
  }

  /** Returns the types of the bindings that the visible variables hold. */
  Map<String, SqlType> types() {
    Map<String, SqlType> types = outer == null ? new HashMap<>() : outer.types();
    for (Object variable : variables.values()) {
      if (variable instanceof Slot slot) {
        types.put(slot.value, slot.type.sqlType());
      } else if (variable instanceof Row row) {
        row.fields().values().forEach(each -> types.put(each.value, each.type.sqlType()));
      }
    }
    return types;
  }

  /** Notes the row that a trigger's event lacks. */
  void setAbsent(Row row) {
    absent = row;
  }

  @Override
  public boolean isAbsent(String record) {
    return variables.containsKey(record)
        ? variables.get(record).equals(absent)
        : outer != null && outer.isAbsent(record);
  }

  @Override
  public Map<String, String> fields(String record) throws StatementException {
    if (!(find(List.of(record)) instanceof Row row)) {
      return null;
    }
    Map<String, String> values = new LinkedHashMap<>();
    row.fields().forEach((name, slot) -> values.put(name, slot.value));
    return values;
  }
}
