package dev.lockstep.sql.routine.variable;

import dev.lockstep.sql.runtime.error.StatementException;
import java.util.Map;

/** The variables that a statement of a routine can see. Names are passed in lower case. */
public interface Variables {

  /**
   * Returns the SQL for a variable or a record's field, which must need no parentheses.
   *
   * @param qualifier a record, a label or the routine's name; or null
   * @param name may also be a position, such as {@code $1}
   * @return null if there is no such variable, or it is a whole record
   */
  String value(String qualifier, String name) throws StatementException;

  /** Whether a record is a trigger's OLD or NEW, and the event has no such row. */
  default boolean isAbsent(String record) throws StatementException {
    return false;
  }

  /** Returns the SQL for a record's fields in their order, or null if there is no such record. */
  Map<String, String> fields(String record) throws StatementException;
}
