package dev.lockstep.server.write;

import com.google.common.collect.ObjectArrays;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.keys.RowidAllocator;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.facts.rows.FlooredInsert;
import dev.lockstep.sql.facts.rows.KeyedInsert;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ProgramFacts;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps autocommit writes from generating the primary keys that open transactions have drawn. Each
 * INSERT into a table with such keys becomes a {@link FlooredInsert}. Thread-safe.
 */
final class KeyFloors {
  private static final Logger LOG = LoggerFactory.getLogger(KeyFloors.class);

  /**
   * An INSERT that needs a floor.
   *
   * @param index the statement's position in its write
   * @param keys how many keys to reserve, so that transactions draw greater ones until the INSERT
   *     is applied
   * @param part the INSERT's text if the statement is a program, otherwise null
   */
  record Insert(int index, FlooredInsert floored, long keys, String part) {

    /** Returns the statement's text and values with the floor. */
    StatementCall withFloor(StatementCall call, long floor) {
      if (part == null) {
        FlooredInsert.Call rewritten = floored.call(call.parameterRows(), floor);
        return new StatementCall(rewritten.sql(), rewritten.parameterRows());
      }
      int operand = Op.boundValue(call.parameterCount());
      RoutineProgram program =
          RoutineProgram.parse(call.sql())
              .mapSql(
                  sql -> sql.text().equals(part) ? floored.inProgram(sql, operand, floor) : sql);
      return new StatementCall(
          program.text(),
          call.parameterRows().stream()
              .map(row -> ObjectArrays.<Object>concat(row, floor))
              .toList());
    }

    /** Returns a command that yields one row for each key that this INSERT … SELECT generates. */
    ExecuteCommand keylessRows(ExecuteCommand write) {
      StatementCommand insert = write.statements().get(index);
      return write.withStatements(
          List.of(
              new StatementCommand(
                      new StatementCall(floored.keylessRows(), insert.call().parameterRows()),
                      StatementCommand.Kind.QUERY,
                      StatementCommand.Rows.RESULT,
                      0,
                      insert.session())
                  .withPlain(insert.plain())));
    }
  }

  private final ServedDatabase database;
  private final RowidAllocator keys;

  KeyFloors(ServedDatabase database) {
    this.database = database;
    this.keys = database.transactions().keys();
  }

  /** Whether {@link #find} can do without blocking, because all analyses are cached. */
  boolean areKnown(Plan plan) {
    return keys.isEmpty()
        || plan.statements().stream()
            .flatMap(each -> partsOf(each.analyzed()).stream())
            .allMatch(each -> !mayNeedFloor(each) || database.analyzer().knowsFloored(each));
  }

  private static List<AnalyzedStatement> partsOf(AnalyzedStatement statement) {
    return statement.program() == null
        ? List.of(statement)
        : statement.program().parts().stream().map(ProgramFacts.Part::statement).toList();
  }

  private boolean mayNeedFloor(AnalyzedStatement analyzed) {
    // The analysis names the table of every INSERT except one with RETURNING.
    return analyzed.insertTarget() != null
        ? keys.has(SqlNames.lower(analyzed.insertTarget().table()))
        : analyzed.kind() == StatementKind.DML && analyzed.returnsRows();
  }

  /**
   * Returns the plan's INSERTs that need a floor. Those after DDL are left out, because they will
   * run under another schema.
   *
   * @param mayBlock false on an event loop
   */
  List<Insert> find(Plan plan, boolean mayBlock) {
    if (keys.isEmpty()) {
      return List.of();
    }
    List<Insert> inserts = new ArrayList<>();
    for (int i = 0; i < plan.statements().size(); i++) {
      Plan.Statement statement = plan.statements().get(i);
      if (statement.analyzed().kind() == StatementKind.DDL) {
        break;
      }
      for (AnalyzedStatement part : partsOf(statement.analyzed())) {
        FlooredInsert floored = mayNeedFloor(part) ? analyze(part, mayBlock) : null;
        if (floored == null || !keys.has(floored.table())) {
          continue;
        }
        boolean isPart = statement.analyzed().program() != null;
        long count =
            isPart
                ? keysOfPart(statement.call(), part, floored)
                : floored.keysFor(statement.call().parameterRows());
        if (count > 0) {
          inserts.add(new Insert(i, floored, count, isPart ? part.sql() : null));
        }
      }
    }
    return inserts;
  }

  /**
   * Counts the keys of a program's INSERT as if each call ran it once; 0 if it can get no floor.
   */
  private static long keysOfPart(
      StatementCall call, AnalyzedStatement part, FlooredInsert floored) {
    int calls = call.parameterRows().size();
    return floored.keylessRows() != null
            || calls > KeyedInsert.ROWS_MAX
            || call.parameterCount() > Limits.PARAMETERS_MAX / 2
        ? 0
        : calls * floored.keysFor(List.<Object[]>of(new Object[part.parameterCount()]));
  }

  private FlooredInsert analyze(AnalyzedStatement statement, boolean mayBlock) {
    try {
      return database.analyzer().floored(statement, mayBlock);
    } catch (SQLException e) {
      LOG.warn("Cannot analyse an INSERT, which may now take the key of an open transaction", e);
      return null;
    }
  }

  /**
   * Reserves keys for the INSERTs, and returns the write with their floors. Returns the write
   * unchanged if the floors would make it too large for the log. Call {@link #settle} when the
   * write has ended.
   */
  ExecuteCommand apply(List<Insert> inserts, ExecuteCommand write) {
    if (inserts.isEmpty()) {
      return write;
    }
    List<StatementCommand> statements = new ArrayList<>(write.statements());
    for (Insert insert : inserts) {
      long floor = keys.draw(insert.floored().table(), insert.keys());
      if (floor > 0) {
        StatementCommand statement =
            statements.get(insert.index()).withTableDigest(insert.floored().keyDigest());

        statements.set(
            insert.index(), statement.withCall(insert.withFloor(statement.call(), floor)));
      }
    }
    ExecuteCommand floored = write.withStatements(statements);
    return fits(floored) ? floored : write;
  }

  void settle(List<Insert> inserts) {
    inserts.forEach(insert -> keys.settle(insert.floored().table(), insert.keys()));
  }

  /**
   * Returns a long write with its floors. Its keys need not be counted, because no transaction
   * writes until it is applied. Blocks.
   */
  ExecuteCommand applyToLongWrite(Plan plan, ExecuteCommand write) {
    List<Insert> inserts = find(plan, true);
    try {
      return apply(inserts, write);
    } finally {
      settle(inserts);
    }
  }

  private boolean fits(ExecuteCommand write) {
    try {
      // A trial run adds a budget to the entry, so measure the entry with the largest budget.
      int bytes = write.withOperationsMax(Long.MAX_VALUE).encode().length;
      return bytes <= database.limits().writeBytesMax();
    } catch (ProtocolException | OutOfMemoryError tooLarge) {
      return false;
    }
  }
}
