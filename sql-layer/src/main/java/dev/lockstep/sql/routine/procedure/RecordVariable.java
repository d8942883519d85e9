package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;

/**
 * A variable with fields. One of the type {@code record} takes the shape of whatever is assigned.
 * Its uses are translated for the nearest assignment above them, and check that at run time.
 */
final class RecordVariable {

  /**
   * The registers for one list of fields.
   *
   * @param isCurrent the register that tells whether the record has this shape now
   */
  record Shape(List<Field> fields, List<Slot> slots, int isCurrent) {}

  /** Whether it is a trigger's OLD or NEW, and the event has no such row. */
  boolean isAbsent;

  private final String name;
  private final Assembler code;
  private final List<Shape> shapes = new ArrayList<>();
  private final boolean isFixed;
  private Shape latest;

  /** Creates a variable of a table's row type, or without fields one of the type record. */
  RecordVariable(String name, List<Field> fields, Assembler code) {
    this.name = name;
    this.code = code;
    this.isFixed = !fields.isEmpty();
    this.latest = isFixed ? new Shape(fields, code.slots(fields), Op.NONE) : null;
  }

  /** Returns the slots that take a row. Call {@link #markAssigned} once they have it. */
  List<Slot> slotsFor(List<Field> row) {
    if (!isFixed) {
      latest = shapes.stream().filter(shape -> shape.fields().equals(row)).findFirst().orElse(null);
      if (latest == null) {
        latest = new Shape(row, code.slots(row), code.register());
        shapes.add(latest);
      }
    }
    return latest.slots();
  }

  void markAssigned(Scope scope) {
    scope.noteAssigned(this);
    setCurrent(latest.isCurrent());
  }

  void clear() {
    if (isFixed) {
      latest.slots().forEach(slot -> code.load(null, slot.register()));
    }
    setCurrent(Op.NONE);
  }

  private void setCurrent(int flag) {
    code.postpone(() ->
        shapes.forEach(each -> code.load(each.isCurrent() == flag ? 1L : 0L, each.isCurrent())));
  }

  /** Returns the shape that a use sees, and writes the check for it. */
  Shape read(Scope scope) throws StatementException {
    String unassigned = "record \"" + name + "\" is not assigned yet";
    if (latest == null) {
      throw scope.isInLoop()
          ? Refusal.unsupported(unassigned + " in the lines above; declare it with %ROWTYPE")
          : Refusal.of(SqlState.NOT_IN_PREREQUISITE_STATE, unassigned);
    }
    Shape shape = latest;
    boolean isCertain = isFixed || scope.isAssigned(this);
    code.postpone(() -> {
      if (!isCertain || shapes.size() > 1) {
        check(shape, unassigned);
      }
    });
    scope.noteAssigned(this);
    return shape;
  }

  private void check(Shape expected, String unassigned) {
    Assembler.Label fine = new Assembler.Label();
    code.jumpIf(expected.isCurrent(), fine);
    if (shapes.size() == 1) {
      code.raise(SqlState.NOT_IN_PREREQUISITE_STATE.code(), unassigned);
    } else {
      code.raise(
          Refusal.UNSUPPORTED,
          "record \"" + name + "\" lacks the columns of the assignment above; use two records");
    }
    code.place(fine);
  }

  Slot field(String field, Scope scope) throws StatementException {
    Shape shape = read(scope);
    for (int i = 0; i < shape.fields().size(); i++) {
      if (SqlNames.same(field, shape.fields().get(i).name())) {
        return shape.slots().get(i);
      }
    }
    throw Refusal.of(
        SqlState.UNDEFINED_COLUMN, "record \"" + name + "\" has no field \"" + field + "\"");
  }
}
