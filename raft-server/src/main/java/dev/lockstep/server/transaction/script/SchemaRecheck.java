package dev.lockstep.server.transaction.script;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.execute.StatementCheck;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.sql.pipeline.SqliteCompiler;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks a script's statements again before the leader runs them, because they were analysed under
 * an older schema. Through a new view or trigger, they could store values that differ between
 * nodes. Valid for one SQLite transaction.
 */
final class SchemaRecheck implements StatementCheck {
  private final Set<String> passed = new HashSet<>();
  private SqliteCompiler compiler;

  private boolean hasRefused;

  @Override
  public void check(StatementCommand statement, StateConnection connection)
      throws StatementException, SQLException {
    String sql = statement.call().sql();
    if (statement.kind() == Kind.QUERY || statement.kind() == Kind.CHANGE) {
      recheck(statement, connection);
      return;
    }
    // Of the DDL that clients write, only CREATE TABLE … AS stores what it reads.
    if (SqliteCompiler.createsTable(StatementShape.of(sql))) {
      recheck(statement, connection);
    }
    schemaMayChange();
  }

  private void recheck(StatementCommand statement, StateConnection connection)
      throws StatementException, SQLException {
    String sql = statement.call().sql();
    if (passed.contains(sql)) {
      return;
    }
    compiler = compiler == null ? new SqliteCompiler(connection.writer().connection()) : compiler;
    try {
      // DDL counts as plain, also where a translated ALTER TABLE checks its rows with a PRAGMA.
      boolean plain = statement.plain() && statement.kind() != Kind.DEFINITION;
      for (String text : RoutineProgram.textsIn(sql)) {
        compiler.recheck(text, plain);
      }
    } catch (StatementException e) {
      hasRefused = true;
      throw e;
    }
    passed.add(sql);
  }

  @Override
  public void schemaMayChange() {
    compiler = null;
    passed.clear();
  }

  @Override
  public boolean takeRefusal() {
    boolean refused = hasRefused;
    hasRefused = false;
    return refused;
  }
}
