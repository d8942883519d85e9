package dev.lockstep.sql.routine.block;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.resolve.NameResolution;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.routine.variable.Variables;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.RoutineType;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The variables in scope while a block is unrolled, and what the translator knows of them. */
final class BlockVariables implements Variables {
  static final String FOUND = "found";

  enum State {
    /** The translator knows the value. */
    KNOWN,

    /** The program that is being collected will compute the value. */
    DEFERRED,

    /** An earlier program has computed the value, and has ended. */
    LOST
  }

  /** A variable. */
  static final class Slot {
    final PlStatement.Variable declaration;

    /** Null for a record. */
    final VariableType type;

    State state = State.KNOWN;

    /** A known scalar's value as SQL. */
    String value = "NULL";

    /** A known record's values as SQL. Null until it is assigned. */
    Map<String, String> fields;

    Slot(PlStatement.Variable declaration, VariableType type) {
      this.declaration = declaration;
      this.type = type;
    }

    String name() {
      return SqlNames.lower(declaration.name());
    }
  }

  /** The innermost variable comes last. */
  private final List<Slot> slots = new ArrayList<>();

  BlockVariables() {
    declare(FOUND, VariableType.BOOLEAN, "FALSE");
  }

  /** Declares a variable that the language provides. */
  Slot declare(String name, VariableType type, String value) {
    Slot slot = new Slot(new PlStatement.Variable(0, name, named(type), false, false, null), type);
    slot.value = value;
    slots.add(slot);
    return slot;
  }

  Slot declare(PlStatement.Variable variable, Catalog catalog)
      throws StatementException, SQLException {
    Slot slot =
        new Slot(
            variable,
            typeOf(NameResolution.ofVariable(variable.type(), catalog.namespace()), catalog));
    slots.add(slot);
    return slot;
  }

  private VariableType typeOf(RoutineType type, Catalog catalog)
      throws StatementException, SQLException {
    if (type.kind() == RoutineType.Kind.RECORD) {
      return null;
    } else if (type.kind() == RoutineType.Kind.NAMED) {
      return Set.of("oid", "regclass", "regtype").contains(SqlNames.lower(type.text()))
          ? VariableType.TEXT
          : VariableType.of(type.text(), catalog);
    } else if (type.kind() == RoutineType.Kind.TYPE_OF && type.path().size() > 1) {
      CatalogTable table = catalog.table(type.path().get(type.path().size() - 2));
      if (table != null && table.column(type.name()) != null) {
        return VariableType.ofColumn(table, table.column(type.name()));
      }
    }
    throw Refusal.unsupported(
        "a DO block with DDL cannot declare " + type.text() + "; name the type, or use record");
  }

  static RoutineType named(VariableType type) {
    String name = type.domain() != null ? type.domain() : Objects.toString(type.name(), "BLOB");
    return new RoutineType(RoutineType.Kind.NAMED, name, List.of(name));
  }

  int count() {
    return slots.size();
  }

  /** Ends the scope of all but the first variables. */
  void keep(int count) {
    slots.subList(count, slots.size()).clear();
  }

  /** Returns the innermost variable of a name, or null. */
  Slot find(String name) {
    for (int i = slots.size() - 1; i >= 0; i--) {
      if (SqlNames.same(slots.get(i).name(), name)) {
        return slots.get(i);
      }
    }
    return null;
  }

  Slot found() {
    return slots.get(0);
  }

  /** Whether the SQL mentions no variable whose value the translator lacks. */
  boolean areKnownIn(String sql) {
    return StatementParts.namesIn(sql).stream()
        .map(this::find)
        .allMatch(slot -> slot == null || slot.state == State.KNOWN);
  }

  @Override
  public String value(String qualifier, String name) {
    Slot slot = find(qualifier == null ? name : qualifier);
    if (slot == null) {
      return null;
    } else if (qualifier != null) {
      return slot.fields == null ? null : slot.fields.get(name);
    }
    return slot.type == null ? null : slot.type.typed(slot.value);
  }

  @Override
  public Map<String, String> fields(String record) {
    Slot slot = find(record);
    return slot == null ? null : slot.fields;
  }
}
