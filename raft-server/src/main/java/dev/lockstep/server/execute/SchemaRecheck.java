package dev.lockstep.server.execute;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.sql.analysis.StatementCompiler;
import dev.lockstep.sql.error.StatementException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks a script's statements again before the leader runs them, because they were analysed under
 * an older schema. Through a new view or trigger, they could store values that differ between
 * nodes. Valid for one SQLite transaction.
 */
final class SchemaRecheck {
  private final Set<String> passed = new HashSet<>();
  private StatementCompiler compiler;

  /** Whether the script has run DDL. A rollback can then change the schema at any time. */
  private boolean hasDefined;

  private boolean hasRefused;

  void check(StatementCommand statement, Connection connection)
      throws StatementException, SQLException {
    hasDefined |= statement.kind() == StatementCommand.Kind.DEFINITION;
    String sql = statement.call().sql();
    if (compiler == null || hasDefined) {
      compiler = new StatementCompiler(connection);
    } else if (passed.contains(sql)) {
      return;
    }
    try {
      compiler.recheck(sql);
    } catch (StatementException e) {
      hasRefused = true;
      throw e;
    }
    passed.add(sql);
  }

  /** Whether a statement has been refused since the last call. */
  boolean takeRefusal() {
    boolean refused = hasRefused;
    hasRefused = false;
    return refused;
  }
}
