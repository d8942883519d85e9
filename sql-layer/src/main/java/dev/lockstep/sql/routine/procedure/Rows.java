package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.routine.procedure.Assembler.Label;
import dev.lockstep.sql.routine.variable.RoutineCall;
import dev.lockstep.sql.routine.variable.VariableResolver;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.type.function.StoredCall;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

/** The rows of a statement, which come from SQLite or from a function of the program. */
sealed interface Rows {

  List<Field> columns();

  /** Writes what {@link Op.Run} does. */
  void first(Op.Expect expect, List<Slot> into, int count) throws StatementException, SQLException;

  /**
   * Writes the head of a loop over the rows, which goes to {@code exit} after the last one.
   *
   * @return the label that takes the next row
   */
  Label loop(List<Slot> into, Label exit) throws StatementException, SQLException;

  /**
   * Prepares a resolved statement. The routines that it calls run at once.
   *
   * @param spreadsRecord whether {@code SELECT f()} may give a column for each field of a record
   */
  static Rows of(String sql, Unit unit, boolean spreadsRecord)
      throws StatementException, SQLException {
    ParsedStatement statement = VariableResolver.parse(sql);
    FunctionSource source = FunctionSource.of(statement, unit.catalog.routines());
    if (ViewWrite.isMeantBy(statement, unit.catalog.routines())) {
      return ViewWrite.inRoutine(
          VariableResolver.parse(CallHoisting.inStatement(statement, unit)), unit);
    } else if (source == null) {
      return new OfStatement(unit, unit.translate(CallHoisting.inStatement(statement, unit)));
    }
    List<String> arguments = CallHoisting.inArguments(statement.sql(), source.arguments(), unit);
    StoredCall choice = unit.calls.choose(source.name(), arguments);
    Routine function = choice.routine();
    int cursor = function.returnsSet() ? unit.code.register() : Op.NONE;
    List<Slot> results =
        unit.calls.function(function, RoutineCall.arranged(choice, arguments), cursor);
    boolean returnsRow = Signature.of(function, unit.catalog).returnsRow();
    if (returnsRow && source.join() == null && !spreadsRecord) {
      throw Calls.onlyInFrom(function);
    }
    List<Field> fields = unit.calls.resultsOf(function);
    return new OfFunction(
        unit,
        source.select(function, fields, returnsRow),
        function.returnsSet() ? unit.code.slots(fields) : results,
        cursor);
  }

  record OfStatement(Unit unit, Unit.Translated translated) implements Rows {

    @Override
    public List<Field> columns() {
      return Field.of(translated.statement());
    }

    @Override
    public void first(Op.Expect expect, List<Slot> into, int count)
        throws StatementException, SQLException {
      unit.run(translated, expect, Slot.registers(into), count);
    }

    @Override
    public Label loop(List<Slot> into, Label exit) throws StatementException, SQLException {
      int cursor = unit.open(translated);
      Label next = unit.code.here();
      unit.code.next(cursor, Slot.registers(into), exit);
      return next;
    }
  }

  /** Rows that only give the count of a write without RETURNING. */
  record Counted(Rows rows) implements Rows {
    @Override
    public List<Field> columns() {
      return List.of();
    }

    @Override
    public void first(Op.Expect expect, List<Slot> into, int count)
        throws StatementException, SQLException {
      rows.first(expect, into, count);
    }

    @Override
    public Label loop(List<Slot> into, Label exit) throws StatementException {
      throw Refusal.of(Refusal.SYNTAX, "a loop needs rows; add RETURNING");
    }
  }

  /** A function's rows. Without a cursor, it has returned one, which is in {@code row}. */
  record OfFunction(Unit unit, List<FunctionSource.Selected> selected, List<Slot> row, int cursor)
      implements Rows {

    @Override
    public List<Field> columns() {
      return selected.stream().map(FunctionSource.Selected::field).toList();
    }

    @Override
    public void first(Op.Expect expect, List<Slot> into, int count) {
      Assembler code = unit.code;
      if (cursor == Op.NONE) {
        copyTo(into);
        code.load(1L, count);
        return;
      }
      Label none = new Label();
      Label end = new Label();
      code.next(cursor, Slot.registers(row), none);
      code.load(1L, count);
      if (expect == Op.Expect.ONE) {
        code.next(cursor, List.of(), end);
        code.raise("P0003", "query returned more than one row");
      } else if (expect == Op.Expect.ANY && count != Op.NONE) {
        Label next = code.here();
        code.next(cursor, List.of(), end);
        unit.compute("SELECT ? + 1", List.of(count), List.of(count));
        code.jump(next);
      }
      code.jump(end);
      code.place(none);
      if (expect == Op.Expect.ONE) {
        code.raise("P0002", "query returned no rows");
      }
      row.forEach(slot -> code.load(null, slot.register()));
      code.load(0L, count);
      code.place(end);
      copyTo(into);
    }

    @Override
    public Label loop(List<Slot> into, Label exit) {
      if (cursor == Op.NONE) {
        copyTo(into);
        return exit;
      }
      Label next = unit.code.here();
      boolean isWhole =
          selected.size() == row.size()
              && IntStream.range(0, row.size()).allMatch(i -> selected.get(i).position() == i);
      unit.code.next(cursor, Slot.registers(isWhole ? into : row), exit);
      copyTo(isWhole ? List.of() : into);
      return next;
    }

    private void copyTo(List<Slot> into) {
      for (int i = 0; i < into.size(); i++) {
        unit.code.copy(row.get(selected.get(i).position()).register(), into.get(i).register());
      }
    }
  }
}
