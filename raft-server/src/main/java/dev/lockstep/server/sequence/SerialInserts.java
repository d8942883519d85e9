package dev.lockstep.server.sequence;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.StatementRunner;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.LockWaitException;
import dev.lockstep.server.transaction.StepOutcome;
import dev.lockstep.server.transaction.TransactionKeys;
import dev.lockstep.server.transaction.TransactionLostException;
import dev.lockstep.sql.facts.rows.SerialInsert;
import dev.lockstep.sql.facts.rows.SerialInsert.Keys;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ProgramFacts;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The INSERTs of one request of a transaction that take reserved serial keys, also those in
 * routines and trigger functions. Confined to the request's thread.
 */
public final class SerialInserts {
  /**
   * A table that the request needs keys of.
   *
   * @param table the name in lower case
   * @param keyDigest see {@link SerialInsert#keyDigest}
   */
  record Target(String table, String declaredName, int keyDigest, Keys keys) {
    Target plus(Target other) {
      return new Target(
          table, declaredName, keyDigest == 0 ? other.keyDigest : keyDigest, keys.plus(other.keys));
    }
  }

  /** The INSERTs, by their texts. */
  private final Map<String, SerialInsert> inserts = new HashMap<>(0);

  private final Map<String, Target> targets = new HashMap<>(0);

  private SerialInserts() {}

  /** Finds the INSERTs of the planned request. May block. */
  public static SerialInserts of(Plan plan, ActiveTransaction active, ServedDatabase database)
      throws SQLException, TransactionLostException, LockWaitException {
    SerialInserts found = new SerialInserts();
    if (!plan.writes()
        || active.definesSchema()
        || !database.replica().access().schema().isStandard()) {
      return found;
    }
    for (Plan.Statement statement : plan.statements()) {
      if (!found.add(statement, database.analyzer())) {
        return new SerialInserts();
      }
    }
    found.targets.keySet().removeIf(table -> !active.keys().mayReserve(table));
    for (Target target : found.targets.values()) {
      if (!target.keys.mayBeNeeded()) {
        continue;
      }
      active.keys().completeFloor(target.table);
      if (target.keyDigest != 0) {
        active.schema().dependOnKey(target.keyDigest);
      }
    }
    return found;
  }

  /** Adds a statement's INSERTs. Returns false if it may change which key is a table's next. */
  private boolean add(Plan.Statement statement, StatementAnalyzer analyzer) throws SQLException {
    AnalyzedStatement whole = statement.analyzed();
    if (whole.kind() == StatementKind.DDL) {
      return false;
    }
    List<AnalyzedStatement> parts =
        whole.program() == null
            ? List.of(whole)
            : whole.program().parts().stream().map(ProgramFacts.Part::statement).toList();
    for (AnalyzedStatement part : parts) {
      SequenceUpdate.Query query = whole.program() == null ? null : queryOfKey(part.sql());
      if (query != null) {
        add(new Target(query.sequence(), query.counter(), 0, SerialInsert.keysInRoutine()));
        continue;
      }
      SerialInsert insert = mayInsert(part) ? analyzer.serial(part) : null;
      if (CounterUpdate.isUsedBy(insert == null ? part.sql() : insert.sql())) {
        return false;
      }
      if (insert != null) {
        Keys keys =
            whole.program() == null
                ? insert.keysOf(statement.call().parameterRows())
                : SerialInsert.keysInRoutine();
        inserts.put(part.sql(), insert);
        add(new Target(insert.table(), insert.declaredName(), insert.keyDigest(), keys));
      }
    }
    return true;
  }

  private void add(Target target) {
    targets.merge(target.table, target, Target::plus);
  }

  /**
   * Recognizes {@code nextval()} of a serial key, which a program runs as a statement of its own.
   */
  private static SequenceUpdate.Query queryOfKey(String sql) {
    SequenceUpdate.Query query = SequenceUpdate.queryOf(sql);
    return query == null || query.counter() == null ? null : query;
  }

  private static boolean mayInsert(AnalyzedStatement statement) {
    return statement.kind() == StatementKind.DML
        && statement.lock() == null
        && StatementRunner.mayInsert(statement.sql());
  }

  /** Returns the tables that the INSERTs go to, by their names in lower case. */
  Map<String, Target> targets() {
    return targets;
  }

  /** Whether the request inserts into this table, and the transaction may reserve its keys. */
  public boolean mayReserve(String table) {
    return targets.containsKey(table);
  }

  /** Whether the request may take reserved keys of this table. */
  public boolean takesKeysOf(String table) {
    return targets.containsKey(table) && targets.get(table).keys.mayBeNeeded();
  }

  /** Returns the request's statements with the INSERTs that take reserved keys. */
  public List<StatementCommand> rewrite(List<StatementCommand> statements) {
    return targets.isEmpty() ? statements : statements.stream().map(this::rewrite).toList();
  }

  private StatementCommand rewrite(StatementCommand statement) {
    StatementCall call = statement.call();
    String sql =
        statement.isProgram()
            ? RoutineProgram.parse(call.sql()).mapSql(this::rewrite).text()
            : rewrite(call.sql());
    return statement.withCall(new StatementCall(sql, call.parameterRows()));
  }

  private Op.Sql rewrite(Op.Sql part) {
    SequenceUpdate.Query query = queryOfKey(part.text());
    if (query == null || !takesKeysOf(query.sequence())) {
      return part.with(rewrite(part.text()), part.arguments());
    }
    return new Op.Sql(
        Op.Effect.QUERY, SerialInsert.ofNextValue(query.sequence(), query.label()), List.of());
  }

  private String rewrite(String sql) {
    SerialInsert insert = inserts.get(sql);
    return insert != null && takesKeysOf(insert.table()) ? insert.sql() : sql;
  }

  /** Makes the transaction's further keys exceed those of this request, if it has succeeded. */
  public void noteResult(StepOutcome outcome, TransactionKeys own) {
    if (!(outcome instanceof StepOutcome.Recorded step)) {
      return;
    }
    boolean succeeded = step.result() instanceof CommandResult.Executed;
    targets.forEach((table, target) -> {
      long greatest = Math.max(target.keys.greatestGiven(), own.greatestOfLastRun(table));
      own.noteInserted(table, succeeded ? greatest : 0);
    });
  }
}
