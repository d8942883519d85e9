package dev.lockstep.sql.runtime.function;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.BooleanSupplier;
import org.sqlite.Function;

/**
 * Tells whether the running command enforces foreign keys. Reading the PRAGMA instead would make a
 * statement wait for a majority to confirm its result.
 */
public final class ForeignKeysFunction extends JavaFunction {

  public static final String NAME = "lockstep_foreign_keys";

  private final BooleanSupplier enforced;

  private ForeignKeysFunction(BooleanSupplier enforced) {
    this.enforced = enforced;
  }

  public static void register(Connection connection, BooleanSupplier enforced) throws SQLException {
    Function.create(connection, NAME, new ForeignKeysFunction(enforced), 0, 0);
  }

  @Override
  void call() throws SQLException {
    result(enforced.getAsBoolean() ? 1 : 0);
  }
}
