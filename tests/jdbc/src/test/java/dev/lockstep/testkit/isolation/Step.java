package dev.lockstep.testkit.isolation;

/**
 * One call of a client. A, B and C run transactions, and X is in autocommit mode.
 *
 * @param sql a text for {@link Answer#of}
 */
record Step(char client, String sql) {
  static final char AUTOCOMMIT = 'X';
  static final String CLIENTS = "ABCX";
  static final String COMMIT = "commit";
  static final String ROLLBACK = "rollback";
  static final Step KILL = new Step('!', "the leader is killed");

  boolean isInTransaction() {
    return client != AUTOCOMMIT && !equals(KILL);
  }

  boolean isEnd() {
    return sql.equals(COMMIT) || sql.equals(ROLLBACK);
  }

  /** Whether it sets, releases or rolls back to a savepoint. */
  boolean usesSavepoint() {
    return sql.contains("SAVEPOINT ");
  }

  /** Whether it is a query that neither writes nor locks. Functions that write begin with do_. */
  boolean onlyReads() {
    return sql.startsWith("SELECT ") && !sql.contains(" FOR ") && !sql.contains(" do_");
  }

  /** Whether its answer shows which rows others have locked. */
  boolean showsLocks() {
    return sql.contains("SKIP LOCKED") || sql.contains("NOWAIT");
  }

  /** Whether it is DDL that changes no answer. PostgreSQL would wait for all open writers. */
  boolean changesOnlyPlans() {
    return sql.startsWith("CREATE INDEX") || sql.startsWith("ANALYZE");
  }

  @Override
  public String toString() {
    return client + " " + sql;
  }
}
