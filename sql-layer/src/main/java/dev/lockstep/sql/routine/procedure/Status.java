package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Keeps FOUND and ROW_COUNT up to date, if the routine mentions them. */
final class Status {

  private final Unit unit;
  private final boolean usesFound;
  private final boolean usesCount;
  final Slot found;
  final Slot rowCount;

  Status(Unit unit, Routine routine) {
    this.unit = unit;
    String source = routine.source();
    Set<String> words =
        ClientTokens.of(source).stream()
            .filter(SqlToken::isName)
            .map(token -> SqlNames.lower(token.unquoted(source)))
            .collect(Collectors.toSet());
    usesFound = words.contains("found");
    usesCount = words.contains("row_count");
    found = unit.code.slot(VariableType.BOOLEAN);
    rowCount = unit.code.slot(VariableType.BIGINT);
    resetCount();
    setFound(Op.NONE);
  }

  /** Returns the register for a statement's number of rows. */
  int count() {
    return isUsed() ? rowCount.register() : Op.NONE;
  }

  void resetCount() {
    if (isUsed()) {
      unit.code.load(0L, count());
    }
  }

  /** Adds a row to the count. For FOUND, it is enough to know that there is one. */
  void countRow() {
    if (usesCount) {
      unit.compute("SELECT ? + 1", List.of(count()), List.of(count()));
    } else if (usesFound) {
      unit.code.load(1L, count());
    }
  }

  /** Whether the routine mentions either. */
  boolean isUsed() {
    return usesFound || usesCount;
  }

  /** Compiles a statement so that a handler sees its status, if it had too few or too many rows. */
  void alsoOnWrongCount(Step statement) throws StatementException, SQLException {
    if (!isUsed()) {
      statement.compile();
      return;
    }
    Assembler code = unit.code;
    Assembler.Label none = new Assembler.Label();
    Assembler.Label many = new Assembler.Label();
    Assembler.Label end = new Assembler.Label();
    int error = code.register();
    code.add(line ->
        new Op.Try(
            line,
            List.of(
                new Op.Handler("P0002", none.address()), new Op.Handler("P0003", many.address())),
            error,
            Op.NONE,
            Op.NONE));
    statement.compile();
    code.add(Op.EndTry::new);
    code.jump(end);
    for (long rows : List.of(0L, 2L)) {
      code.place(rows == 0 ? none : many);
      code.load(rows, count());
      setFound(count());
      code.add(line -> new Op.Reraise(line, error));
    }
    code.place(end);
  }

  /** Sets FOUND to whether a register holds a number other than 0. */
  void setFound(int register) {
    if (usesFound) {
      Assembler.Label end = new Assembler.Label();
      unit.code.load(0L, found.register());
      unit.code.jumpUnless(register, end);
      unit.code.load(1L, found.register());
      unit.code.place(end);
    }
  }
}
