package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.PlStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Where a row goes. An instruction stores it in {@code received}, and {@link #complete} converts
 * it. Without conversions, it is received by the targets themselves.
 *
 * @param record null unless the targets are its fields
 */
record Destination(Unit unit, List<Slot> received, List<Slot> targets, RecordVariable record) {

  static Destination of(List<PlStatement.Target> names, List<Field> row, Unit unit, Scope scope)
      throws StatementException {
    RecordVariable record = names.size() == 1 ? scope.record(names.get(0).path()) : null;
    if (record != null) {
      return of(record.slotsFor(row), record, row, unit);
    }
    List<Slot> targets = new ArrayList<>();
    for (PlStatement.Target name : names) {
      if (name.subscript() != null) {
        throw Refusal.of(Refusal.SYNTAX, "syntax error: only := can assign an array's element");
      }
      targets.add(scope.target(name));
    }
    return of(targets, null, row, unit);
  }

  static Destination of(List<Slot> targets, RecordVariable record, List<Field> row, Unit unit) {
    boolean isDirect =
        targets.size() <= row.size()
            && IntStream.range(0, targets.size())
                .allMatch(i -> targets.get(i).accepts(row.get(i).type()));
    return new Destination(unit, isDirect ? targets : unit.code.slots(row), targets, record);
  }

  void complete(Scope scope) throws StatementException, SQLException {
    if (!received.equals(targets)) {
      unit.values.assign(received, targets);
    }
    if (record != null) {
      record.markAssigned(scope);
    }
  }
}
