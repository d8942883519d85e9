package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.RoleList;
import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.Function;

/**
 * Returns the {@link RoleList} that its connection sees, for {@code pg_roles}. Through a function,
 * no client's statement opens the table that also holds the password verifiers.
 */
public final class RolesFunction extends JavaFunction {
  public static final String NAME = "lockstep_roles";

  private final Connection connection;
  private final StatementContext context;

  private RolesFunction(Connection connection, StatementContext context) {
    this.connection = connection;
    this.context = context;
  }

  public static void register(Connection connection, StatementContext context) throws SQLException {
    Function.create(connection, NAME, new RolesFunction(connection, context), 0, 0);
  }

  @Override
  void call() throws SQLException {
    try {
      result(RoleList.read(connection).json());
    } catch (SQLException e) {
      SqlFailure failure = SqlErrors.classify(e);
      if (!failure.isStatementError()) {
        // SQLite passes on only the message, which would look like an error in the statement.
        context.setFault(e);
      }
      boolean isInterrupted = failure.kind() == SqlFailure.Kind.INTERRUPTED;
      error(isInterrupted ? SqlErrors.INTERRUPTED : failure.error().message());
    }
  }
}
