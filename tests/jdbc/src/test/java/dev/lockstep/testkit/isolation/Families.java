package dev.lockstep.testkit.isolation;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;

/**
 * Parents that come and go while others insert their children. No query sees an orphan, and a
 * parent stays until the transaction that gave it a child has ended.
 */
final class Families implements Subject {
  private static final int PARENTS = 3;
  private static final String FOREIGN_KEY_VIOLATION = "23503";
  private static final String ORPHANS =
      "SELECT count(*) FROM child WHERE parent NOT IN (SELECT id FROM parent)";

  @Override
  public String schema() {
    return """
    CREATE TABLE parent (id INTEGER PRIMARY KEY, version INTEGER);
    CREATE TABLE child (id INTEGER PRIMARY KEY, parent INTEGER REFERENCES parent ON DELETE CASCADE);
    CREATE INDEX ON child (parent)
    """;
  }

  @Override
  public void write(GeneratedTransaction transaction) throws SQLException {
    int parent = transaction.random.nextInt(PARENTS);
    transaction.run(
        switch (transaction.random.nextInt(5)) {
          case 0 -> "DELETE FROM parent WHERE id = " + parent;
          case 1 -> "DELETE FROM child WHERE parent = " + parent;
          default ->
              "INSERT INTO parent VALUES (%d, 0) ON CONFLICT (id) DO UPDATE SET version = parent.version + 1"
                  .formatted(parent);
        });
  }

  @Override
  public void step(GeneratedTransaction transaction) throws SQLException {
    if (transaction.random.nextBoolean()) {
      write(transaction);
    } else if (insertChild(transaction)) {
      transaction.mayPause();
      String family =
          "SELECT count(*) FROM child JOIN parent ON parent.id = child.parent WHERE child.id = ";
      transaction.expect(
          1, transaction.number(family + transaction.id), "loss of a new child's parent");
    }
    transaction.expect(0, transaction.number(ORPHANS), "orphans");
  }

  /** Returns false if the parent is missing. The transaction then goes on from a savepoint. */
  private static boolean insertChild(GeneratedTransaction transaction) throws SQLException {
    transaction.run("SAVEPOINT childless");
    try {
      transaction.run(
          "INSERT INTO child VALUES (%d, %d)"
              .formatted(transaction.id, transaction.random.nextInt(PARENTS)));
    } catch (SQLException e) {
      if (!FOREIGN_KEY_VIOLATION.equals(e.getSQLState())) {
        throw e;
      }
      transaction.run("ROLLBACK TO SAVEPOINT childless");
      return false;
    }
    transaction.run("RELEASE SAVEPOINT childless");
    return true;
  }

  @Override
  public Set<String> anomalies(Connection connection) throws SQLException {
    return Sql.run(connection, ORPHANS).equals("0") ? Set.of() : Set.of("orphans at the end");
  }
}
