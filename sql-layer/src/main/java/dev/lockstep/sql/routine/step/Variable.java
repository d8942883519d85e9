package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.routine.procedure.Field;
import dev.lockstep.sql.routine.variable.VariableType;
import java.util.List;

/** What a name in a routine stands for. */
sealed interface Variable permits Variable.Scalar, Variable.Row, Cursor {

  final class Scalar implements Variable {
    final String name;
    final VariableType type;
    Value value;
    boolean isConstant;
    boolean isNotNull;

    Scalar(String name, Value value) {
      this.name = name;
      this.type = value.type();
      this.value = value;
    }
  }

  /** A record. One without a row type takes the fields of whatever is assigned. */
  final class Row implements Variable {
    final boolean hasRowType;

    /** Empty until a record without a row type is assigned. */
    List<Scalar> fields;

    Row(List<Field> rowType) {
      this.hasRowType = !rowType.isEmpty();
      reshape(rowType);
    }

    void reshape(List<Field> columns) {
      fields =
          columns.stream()
              .map(column -> new Scalar(column.name(), new Value(column.type(), null)))
              .toList();
    }
  }
}
