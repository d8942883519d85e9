package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;

/** What the statements of a body may be, given the head of their routine. */
record BodyRules(Routine.Kind kind, RoutineType returns, boolean returnsSet, boolean hasOutputs) {
  static StatementException cursors() {
    return Refusal.unsupported("cursors are not supported; use FOR … IN SELECT, or RETURN QUERY");
  }

  static StatementException dynamicSql() {
    return Refusal.unsupported(Routine.NO_DYNAMIC_SQL);
  }

  /** Whether EXECUTE may stand as a statement. In a trigger function, it would block a table. */
  boolean admitsExecute() {
    return returns.kind() != RoutineType.Kind.TRIGGER;
  }

  /** Checks the first word of an SQL statement. */
  void checkSql(RoutineTokens tokens) throws StatementException {
    String keyword = tokens.peek(0);
    switch (keyword) {
      case "SELECT",
          "WITH",
          "VALUES",
          "TABLE",
          "(",
          "INSERT",
          "UPDATE",
          "DELETE",
          "MERGE",
          "CALL" -> {}
      case "EXECUTE" -> {
        if (kind != Routine.Kind.DO) {
          throw dynamicSql();
        }
      }
      case "OPEN", "FETCH", "MOVE", "CLOSE" -> throw cursors();
      case "COMMIT", "ROLLBACK", "SAVEPOINT", "RELEASE", "START", "ABORT" ->
          throw Refusal.unsupported(
              keyword
                  + " in a routine is not supported; a call is atomic, and EXCEPTION undoes a"
                  + " block");
      case "NOTIFY", "LISTEN", "UNLISTEN" ->
          throw Refusal.unsupported(keyword + " is not supported; use CREATE FEED");
      case "CREATE",
          "ALTER",
          "DROP",
          "COMMENT",
          "TRUNCATE",
          "GRANT",
          "REVOKE",
          "SET",
          "RESET",
          "LOCK",
          "ANALYZE",
          "REINDEX",
          "CLUSTER",
          "REFRESH" -> {
        if (kind != Routine.Kind.DO) {
          throw Refusal.unsupported(
              keyword
                  + " in a function or procedure is not supported; run it by itself, or in a DO"
                  + " block");
        }
      }
      case "DO",
          "COPY",
          "EXPLAIN",
          "SHOW",
          "VACUUM",
          "PRAGMA",
          "PREPARE",
          "DEALLOCATE",
          "DISCARD" ->
          throw Refusal.unsupported(keyword + " in a routine is not supported; run it by itself");
      default -> tokens.require(false);
    }
  }

  void checkReturn(boolean hasValue) throws StatementException {
    boolean needsValue = !returnsSet && !hasOutputs && returns.kind() != RoutineType.Kind.VOID;
    if (hasValue && kind == Routine.Kind.PROCEDURE) {
      throw Refusal.of(Refusal.SYNTAX, "RETURN cannot have a value in a procedure");
    }
    checkValue("RETURN", hasValue, needsValue);
  }

  void checkReturnNext(boolean hasValue) throws StatementException {
    requireSet();
    checkValue("RETURN NEXT", hasValue, !hasOutputs);
  }

  private void checkValue(String statement, boolean hasValue, boolean needsValue)
      throws StatementException {
    if (needsValue && !hasValue) {
      throw Refusal.of(Refusal.SYNTAX, statement + " needs a value");
    } else if (hasValue && !needsValue) {
      String result = hasOutputs ? "OUT parameters" : returnsSet ? "a set" : "void";
      throw Refusal.of(
          SqlState.DATATYPE_MISMATCH,
          statement + " cannot have a value in a function that returns " + result);
    }
  }

  void requireSet() throws StatementException {
    if (!returnsSet) {
      throw Refusal.of(
          SqlState.DATATYPE_MISMATCH, "RETURN NEXT and RETURN QUERY need RETURNS SETOF or TABLE");
    }
  }
}
