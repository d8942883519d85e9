package dev.lockstep.sql.runtime.connection;

import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.ConflictFunction;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** Prepares a writer's upserts in the form that reports their conflicts, while somebody listens. */
final class ConflictWatch {
  private boolean isRegistered;
  private ConflictFunction.Listener listener;

  void start(Connection connection, ConflictFunction.Listener newListener) throws SQLException {
    if (!isRegistered) {
      ConflictFunction.register(connection, arguments -> listener.conflict(arguments));
      isRegistered = true;
    }
    listener = newListener;
  }

  void stop() {
    listener = null;
  }

  PreparedStatement prepare(String sql, StatementCache statements) throws SQLException {
    String watched = listener == null ? sql : listener.watched(sql);
    try {
      return statements.prepare(watched);
    } catch (SQLException e) {
      if (watched.equals(sql) || !SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      // Only the statement itself may decide its result. The other form can exceed a limit.
      listener.missed();
      return statements.prepare(sql);
    }
  }
}
