package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.error.StatementException;
import java.sql.SQLException;

/** The stages of the pipeline that follow the folding of functions. */
public interface Translator {

  /** Expands and lowers a statement, without compiling it or firing its triggers. */
  String lower(String sql) throws StatementException, SQLException;
}
