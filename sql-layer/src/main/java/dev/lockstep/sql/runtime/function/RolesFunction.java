package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.stored.RoleList;
import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.Function;

/**
 * Returns the {@link RoleList} that its connection sees, for {@code pg_roles}. Through a function,
 * no client's statement opens the table that also holds the password verifiers.
 */
public final class RolesFunction extends ReadingFunction {
  public static final String NAME = "lockstep_roles";

  private final Connection connection;
  private final StatementContext context;

  private RolesFunction(Connection connection, StatementContext context) {
    super(context);
    this.connection = connection;
    this.context = context;
  }

  public static void register(Connection connection, StatementContext context) throws SQLException {
    Function.create(connection, NAME, new RolesFunction(connection, context), 0, 0);
  }

  @Override
  Object read(Object[] arguments) throws SQLException {
    return context.readOnce(RoleList.class, () -> RoleList.read(connection)).json();
  }
}
