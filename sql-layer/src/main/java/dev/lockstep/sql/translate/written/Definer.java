package dev.lockstep.sql.translate.written;

import java.sql.SQLException;
import dev.lockstep.sql.error.StatementException;
/** Adds the translation of a definition to a {@link Workspace}. */
interface Definer {
  void define(String sql) throws StatementException, SQLException;
}
