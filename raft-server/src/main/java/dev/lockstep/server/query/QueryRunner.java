package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.ReadOnlyCall;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.state.SessionState;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.sql.pipeline.statement.ColumnInfo;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.system.SystemContent;
import dev.lockstep.sql.runtime.system.SystemRead;
import java.sql.SQLException;
import java.util.List;

/** Runs one client's queries in the snapshot of a read-only SQLite connection. */
public final class QueryRunner {
  private final ServedDatabase database;
  private final SystemContent system;
  private final Statements statements;
  private final Permissions permissions;
  private final ClientTraits traits;

  public QueryRunner(
      ServedDatabase database,
      SystemContent system,
      Statements statements,
      Permissions permissions,
      ClientTraits traits) {
    this.database = database;
    this.system = system;
    this.statements = statements;
    this.permissions = permissions;
    this.traits = traits;
  }

  /** Supplies the clock and random seed for the statements of a read-only transaction. */
  public interface StatementClock {
    /** Advances the transaction by some statements, and returns the clock of the first. */
    Tick next(int statements);
  }

  /** What the time and the random numbers of a statement depend on. */
  public record Tick(long clock, long seed, int statement) {}

  /**
   * Executes all statements of the plan in the snapshot of the leased SQLite connection.
   *
   * @param planned the plan, which is rebuilt if the snapshot has a different schema. That happens
   *     if this node was lagging, DDL ran in between, or the transaction's snapshot is older
   * @param clock the transaction's clock, or null to use the system clock
   * @param indexMin the minimum log index that the snapshot must include
   * @throws RefusedException if the rows that the client already has have changed, a statement is
   *     no longer permitted, or this node is unavailable
   */
  public ServerMessage.Executed run(
      Execute execute,
      Plan planned,
      ReaderPool.Lease lease,
      OpenResults results,
      StatementClock clock,
      long indexMin)
      throws SQLException, RefusedException {
    SqliteReader reader = lease.reader();
    PinnedState state =
        clock == null
            ? lease.pin(indexMin, database::unavailable)
            : PinnedState.of(database, reader, indexMin);
    Plan.Purpose purpose =
        execute.transaction() == 0 ? Plan.Purpose.AUTOCOMMIT : Plan.Purpose.TRANSACTION;
    Plan plan = statements.under(state.schemaVersion(), planned, reader, execute, purpose);
    results.setPlan(plan);
    int valueBytesMax = results.capValues(plan);
    traits.session(execute.settings()).applyTo(reader);
    if (plan.usesSession()) {
      setSession(reader, execute);
    }
    String typed = execute.calls().size() == 1 ? execute.calls().get(0).sql() : null;
    for (Plan.Statement statement : plan.statements()) {
      permissions.check(
          statement.analyzed(),
          results.statement(),
          execute.settings(),
          reader,
          state.schemaVersion());
      showSystem(statement.analyzed().systemRead(), lease);
      StatementCall call = statement.toRun(reader, results.room(), List.of());
      Tick tick = clock == null ? null : clock.next(call.parameterRows().size());
      if (statement.analyzed().program() != null) {
        results.add(runProgram(execute, call, reader, results, tick));
        continue;
      }
      List<ColumnInfo> columns =
          plan.schemaVersion() == state.schemaVersion() ? statement.analyzed().columns() : null;
      String counted = typed == null ? call.sql() : typed;
      boolean alone = plan.statements().size() == 1 && clock == null;
      reader.within(
          results.room(),
          List.of(call.sql()),
          () -> {
            if (tick != null) {
              reader.fixClock(tick.clock(), tick.seed(), tick.statement());
            } else if (!alone) {
              reader.beginStatement();
            }
            int laterBytesMax = reader.valueLimitFor(valueBytesMax, call.sql());
            QueryCursor cursor =
                QueryCursor.open(lease, call, columns, counted, alone, execute.maxRows());
            cursor.limitValues(laterBytesMax);
            results.add(cursor, execute);
            return null;
          });
    }
    return results.executed(state.index());
  }

  private ReadOnlyCall runProgram(
      Execute execute, StatementCall call, SqliteReader reader, OpenResults results, Tick given)
      throws SQLException, RefusedException {
    Tick tick = given != null ? given : new Tick(reader.clock(), database.nextSeed(), 0);
    SessionValues values = database.replica().sessions().valuesOf(execute.session());
    return reader.within(
        results.room(),
        List.of(call.sql()),
        () -> {
          ScriptContext script = new ScriptContext(tick.clock(), tick.seed(), values);
          script.setStatementsRun(tick.statement());
          StatementCommand query =
              new StatementCommand(
                  call,
                  StatementCommand.Kind.QUERY,
                  StatementCommand.Rows.RESULT,
                  execute.maxRows(),
                  traits.session(execute.settings()));
          try (CallMemory memory = new CallMemory(CallMemory.SHARED)) {
            script.watchMemory(memory);
            return ReadOnlyCall.run(reader, query, script);
          } catch (CallMemory.ShortException e) {
            throw new RefusedException(Failures.NO_MEMORY);
          }
        });
  }

  /**
   * Makes the system tables visible on the leased SQLite connection, if the query needs them. That
   * connection is never reused afterwards, because other queries would see those tables too.
   */
  private void showSystem(SystemRead read, ReaderPool.Lease lease) throws SQLException {
    if (read != null) {
      lease.spoil();
      lease.reader().showSystem(read.tables(), system);
    }
  }

  private void setSession(SqliteReader reader, Execute execute) {
    SessionState state = database.replica().sessions().find(execute.session()).orElse(null);
    if (state == null) {
      reader.setSession(0, 0, 0);
    } else {
      reader.setSession(state.lastInsertRowid(), state.changes(), state.totalChanges());
    }
  }
}
