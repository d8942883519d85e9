package dev.lockstep.server.sequence;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.StatementRunner;
import dev.lockstep.server.execute.StepNumbers;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.workspace.TransactionKeys;
import dev.lockstep.sql.facts.rows.SerialInsert;
import dev.lockstep.sql.facts.rows.SerialInsert.Keys;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ProgramFacts;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The INSERTs of one request of a transaction that take reserved serial keys, also those in
 * routines and trigger functions. Confined to the request's thread.
 */
public final class SerialInserts {
  /**
   * A table that the request needs keys of.
   *
   * @param table its name in the transaction, in lower case
   * @param committedName its declared name in the committed schema
   * @param keyDigest see {@link SerialInsert#keyDigest}
   */
  record Target(String table, String committedName, int keyDigest, Keys keys) {
    Target plus(Target other) {
      return new Target(
          table,
          committedName,
          keyDigest == 0 ? other.keyDigest : keyDigest,
          keys.plus(other.keys));
    }

    /** Returns the name of the committed counter. */
    String counter() {
      return StepNumbers.keysOf(SqlNames.lower(committedName));
    }
  }

  private final TransactionSequences sequences;
  private final ActiveTransaction active;
  private final StatementAnalyzer analyzer;

  /** The INSERTs, by their texts. */
  private final Map<String, SerialInsert> inserts = new HashMap<>(0);

  private final Map<String, Target> targets = new HashMap<>(0);

  /** The tables whose counters the transaction has restarted. SQLite numbers their rows. */
  private final Set<String> ownTables = new HashSet<>(0);

  /** The request's DDL so far. */
  private final List<String> definitions = new ArrayList<>(0);

  SerialInserts(
      TransactionSequences sequences, ActiveTransaction active, StatementAnalyzer analyzer) {
    this.sequences = sequences;
    this.active = active;
    this.analyzer = analyzer;
  }

  /**
   * Adds the INSERTs of the request's next statement. May block.
   *
   * @return false if earlier DDL of the request may have changed the table of one
   */
  boolean add(Plan.Statement statement)
      throws SQLException, RefusedException, TransactionLostException, LockWaitException {
    AnalyzedStatement whole = statement.analyzed();
    if (whole.kind() == StatementKind.DDL) {
      definitions.add(whole.sql());
      return true;
    } else if (whole.program() == null) {
      return add(whole, statement.call().parameterRows());
    }
    for (ProgramFacts.Part part : whole.program().parts()) {
      SequenceUpdate.Query query = queryOfKey(part.statement().sql());
      if (query == null && !add(part.statement(), null)) {
        return false;
      } else if (query != null
          && committedName(query.sequence(), query.counter()) instanceof String committed) {
        add(new Target(query.sequence(), committed, 0, SerialInsert.keysInRoutine()));
      }
    }
    return true;
  }

  /** Adds a statement if it is an INSERT. A routine's statement has null for its values. */
  private boolean add(AnalyzedStatement statement, List<Object[]> parameterRows)
      throws SQLException, RefusedException, TransactionLostException, LockWaitException {
    if (!mayInsert(statement)) {
      return true;
    }
    if (followsDefinition()) {
      String table =
          statement.insertTarget() == null
              ? SerialInsert.tableOf(statement.sql())
              : SqlNames.lower(statement.insertTarget().table());
      if (table == null || sequences.committedTableOf(table) == null) {
        return true;
      } else if (definitions.stream().anyMatch(sql -> names(sql, table))) {
        return false;
      }
    }
    SerialInsert insert = analyze(statement);
    if (insert == null) {
      return true;
    }
    String committed = committedName(insert.table(), insert.declaredName());
    if (committed == null) {
      ownTables.add(insert.table());
      return true;
    }
    inserts.put(statement.sql(), insert);
    Keys keys = parameterRows == null ? SerialInsert.keysInRoutine() : insert.keysOf(parameterRows);
    add(new Target(insert.table(), committed, followsDefinition() ? 0 : insert.keyDigest(), keys));
    return true;
  }

  private SerialInsert analyze(AnalyzedStatement statement)
      throws SQLException, RefusedException, TransactionLostException, LockWaitException {
    try {
      return active.definesSchema()
          ? active.schema().serial(statement)
          : analyzer.serial(statement);
    } catch (StatementException e) {
      throw new RefusedException(Failures.ofAnalysis(e, 0));
    }
  }

  private boolean followsDefinition() {
    return active.definesSchema() || !definitions.isEmpty();
  }

  private static boolean names(String definition, String table) {
    Words words = Words.of(definition);
    return IntStream.range(0, words.size()).anyMatch(i -> SqlNames.same(table, words.unquoted(i)));
  }

  /** Returns null if the table's counter is the transaction's own. */
  private String committedName(String table, String declaredName)
      throws SQLException, RefusedException {
    if (followsDefinition()) {
      return sequences.committedTableOf(table);
    }
    return sequences.origins.of(StepNumbers.keysOf(table)) == null ? null : declaredName;
  }

  /** Call after the last statement. May block. */
  void complete() throws TransactionLostException, LockWaitException {
    for (Target target : targets.values()) {
      if (target.keys.mayBeNeeded()) {
        active.keys().completeFloor(target.table);
        if (target.keyDigest != 0) {
          active.schema().dependOnKey(target.keyDigest);
        }
      }
    }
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
    return statement.kind() == StatementKind.DML && StatementRunner.mayInsert(statement.sql());
  }

  /** Returns the tables that the INSERTs go to, by their names in lower case. */
  Map<String, Target> targets() {
    return targets;
  }

  /** Whether the request inserts into this table, and its key is serial. */
  public boolean isSerial(String table) {
    return targets.containsKey(table) || ownTables.contains(table);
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

  /** Like {@link #rewrite(List)}, for a write whose locked rows have replaced its subquery. */
  public String rewriteWithRows(String sql)
      throws SQLException, RefusedException, TransactionLostException, LockWaitException {
    SerialInsert insert = targets.isEmpty() ? null : analyze(AnalyzedStatement.ofDefinition(sql));
    return insert != null && takesKeysOf(insert.table()) ? insert.sql() : sql;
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
  void noteStep(boolean succeeded, TransactionKeys own) {
    targets.forEach((table, target) -> {
      long greatest = Math.max(target.keys.greatestGiven(), own.greatestOfLastRun(table));
      own.noteInserted(table, succeeded ? greatest : 0);
    });
  }
}
