package dev.lockstep.server.transaction.workspace;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.execute.StatementRunner;
import dev.lockstep.server.transaction.script.ExecutedStep;
import dev.lockstep.server.transaction.script.ExecutedSteps;
import dev.lockstep.server.transaction.shared.SnapshotReader;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.facts.rows.Schema;
import dev.lockstep.sql.facts.rows.StatementRanges;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Knows the greatest serial keys of a transaction's own rows, which its further keys must exceed.
 * Confined to the thread that runs the transaction.
 */
public final class TransactionKeys {
  private final TransactionContext context;
  private final ExecutedSteps steps;
  private final WriterSession session;
  private final SequenceReservations numbers;

  /** For each table, the greatest key of the transaction's rows, which no counter shows yet. */
  private final Map<String, Long> greatest = new HashMap<>(0);

  /** For each table, the position of the last step whose keys {@link #greatest} has taken in. */
  private final Map<String, Integer> countedSteps = new HashMap<>(0);

  /** The tables that may have greater keys, which an UPDATE or a trigger has stored. */
  private final Set<String> withUncountedKeys = new HashSet<>(0);

  /** Whether a step may have stored keys in any table. */
  private boolean hasOpaqueWrite;

  /** The tables whose {@link #greatest} key was read after the last such step. */
  private final Set<String> readTables = new HashSet<>(0);

  /** The tables as the transaction sees them since its last DDL, or null. */
  private Schema schema;

  /** The version of the committed schema under which {@link #schema} was read. */
  private int schemaVersion;

  private int stepsSeen;

  public TransactionKeys(
      TransactionContext context,
      ExecutedSteps steps,
      WriterSession session,
      SequenceReservations numbers) {
    this.context = context;
    this.steps = steps;
    this.session = session;
    this.numbers = numbers;
  }

  private void followSteps() {
    for (; stepsSeen < steps.count(); stepsSeen++) {
      ExecutedStep step = steps.list().get(stepsSeen);
      List<StatementCommand> statements = step.step.statements();
      if (ScriptContext.containsDefinition(statements)
          || statements.get(0).kind() == StatementCommand.Kind.SAVEPOINT) {
        schema = null;
      }
      if (step.ranges == null) {
        continue;
      }
      if (step.ranges.writes() && step.ranges.hasHiddenEffects()) {
        hasOpaqueWrite = true;
        boolean isPlain = statements.size() == 1 && !statements.get(0).isProgram();
        readTables.removeIf(table -> !isPlain || !isCounted(step, table));
      }
      for (int i = 0; i < step.ranges.ranges().size(); i++) {
        StatementRanges ranges = step.ranges.ranges().get(i);
        if (ranges.parts() == null) {
          follow(step, step.ranges.statements().get(i).call().sql(), ranges);
        } else {
          ranges.parts().forEach((sql, part) -> follow(step, sql, part));
        }
      }
    }
  }

  private void follow(ExecutedStep step, String sql, StatementRanges ranges) {
    for (String table : ranges.tablesWithNewKeys()) {
      if (!isCounted(step, table) || !StatementRunner.mayInsert(sql)) {
        withUncountedKeys.add(table);
      }
    }
  }

  private boolean isCounted(ExecutedStep step, String table) {
    return countedSteps.getOrDefault(table, -1) == step.position;
  }

  /** Returns the schema that the writer shows. Call there, with all steps in place. */
  public Schema schemaOn(Connection writer) throws SQLException {
    followSteps();
    int version = context.writer.schema().version();
    if (schema == null || version != schemaVersion || !schema.isOf(writer)) {
      schema = Schema.remembering(writer);
      schemaVersion = version;
    }
    return schema;
  }

  /** Returns the key that the table's further keys must exceed. */
  public long floor(String table) {
    return greatest.getOrDefault(table, 0L);
  }

  /** Notes the greatest key that the last step has inserted into a table. */
  public void noteInserted(String table, long key) {
    greatest.merge(table, key, Math::max);
    countedSteps.put(table, steps.count() - 1);
  }

  /** Call after a table's counter was set, perhaps below keys that the transaction has deleted. */
  public void forgetFloor(String table) {
    greatest.remove(table);
    withUncountedKeys.add(table);
  }

  /**
   * Reads the {@link #floor} from the table if a step may have stored keys without showing them.
   */
  public void completeFloor(String table) throws TransactionLostException, LockWaitException {
    followSteps();
    if (!withUncountedKeys.contains(table) && (!hasOpaqueWrite || readTables.contains(table))) {
      return;
    }
    try {
      greatest.merge(table, session.run(List.of(), () -> readGreatestKey(table)), Math::max);
      withUncountedKeys.remove(table);
      readTables.add(table);
    } catch (Interrupted cancelled) {
      // The request's step is cancelled too, and reports that.
    }
  }

  private long readGreatestKey(String table)
      throws SQLException, Interrupted, TransactionLostException {
    session.validate();
    if (!session.isLong()) {
      session.replay(steps.neededBy(List.of(), Set.of(table)));
    }
    return Stepping.queryLong(
        session.writer().prepare("SELECT ifnull(max(_rowid_), 0) FROM " + Words.name(table)));
  }

  /** Returns the greatest key that the step which has just run has drawn or given, or 0. */
  public long greatestOfLastRun(String table) {
    return numbers.greatestKeys().getOrDefault(table, 0L);
  }

  /** Returns a table's greatest committed key, or null unless its counter has the given value. */
  public Long greatestKeyIfCounterAt(String declaredName, long counter) throws SQLException {
    SnapshotReader reader = context.readers.take();
    try {
      PreparedStatement query =
          reader.connection().prepare(CounterUpdate.ofGreatestKeyIfAt(declaredName));
      query.setLong(1, counter);
      try (ResultSet row = query.executeQuery()) {
        return row.next() && row.getObject(1) != null ? row.getLong(1) : null;
      }
    } catch (SQLException e) {
      if (SqlErrors.classify(e).isStatementError()) {
        return null;
      }
      throw e;
    } finally {
      context.readers.giveBack(reader);
    }
  }
}
