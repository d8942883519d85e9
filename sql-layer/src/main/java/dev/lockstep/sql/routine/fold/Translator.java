package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.routine.variable.Constants;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.function.StoredCall;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The stages of the pipeline that follow the folding of functions. */
public interface Translator extends Constants {

  /** Expands and lowers a statement, without compiling it or firing its triggers. */
  String lower(String sql) throws StatementException, SQLException;

  /**
   * Binds a statement, and returns its calls of overloaded names in the order of the text.
   *
   * @param variables the types of the names that a routine's body provides
   */
  List<StoredCall> chooseOverloads(ParsedStatement statement, Map<String, SqlType> variables)
      throws StatementException, SQLException;
}
