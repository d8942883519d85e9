package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.runtime.error.StatementException;
import java.sql.SQLException;

/** Adds the translation of a definition to a {@link Workspace}. */
interface Definer {
  void define(String sql) throws StatementException, SQLException;
}
