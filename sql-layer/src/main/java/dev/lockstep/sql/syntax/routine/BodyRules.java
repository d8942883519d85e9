package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;

/** What the statements of a body may be, given the head of their routine. */
record BodyRules(Routine.Kind kind, RoutineType returns, boolean returnsSet, boolean hasOutputs) {
  /** Refuses in a trigger function what only the leader can run, as a step of a transaction. */
  void requireNoTrigger(String feature, String remedy) throws StatementException {
    if (returns.kind() == RoutineType.Kind.TRIGGER) {
      throw Refusal.unsupported(feature + " is not supported in a trigger function; " + remedy);
    }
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
          "CALL",
          "REFRESH",
          "EXECUTE" -> {}
      case "OPEN", "FETCH", "MOVE", "CLOSE" -> requireNoTrigger("a cursor", "use FOR … IN SELECT");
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
          "DO" ->
          requireNoTrigger(keyword, "run it by itself");
      case "COPY", "EXPLAIN", "SHOW", "VACUUM", "PRAGMA", "PREPARE", "DEALLOCATE", "DISCARD" ->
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
