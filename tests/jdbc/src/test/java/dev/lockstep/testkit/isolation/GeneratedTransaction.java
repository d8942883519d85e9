package dev.lockstep.testkit.isolation;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * One attempt of a client. It keeps what it has seen and done until its outcome is known, because a
 * transaction that ends in 40001 may have lost its locks before.
 */
final class GeneratedTransaction {
  /** Long enough for an idle transaction to lose its revocable locks. */
  private static final int LONG_PAUSE_MILLIS = 1_200;

  private static final int SHORT_PAUSE_MILLIS_MAX = 70;

  /** Where the statements go: to a connection, or into a schedule that runs later. */
  interface Target {
    String run(String sql) throws SQLException;
  }

  final int id;
  final ClientKind kind;
  final Random random;

  private final Target target;
  private final List<String> statements;
  private final List<Runnable> effects = new ArrayList<>();
  private final List<String> anomalies = new ArrayList<>();

  GeneratedTransaction(int id, ClientKind kind, Random random, Target target) {
    this(id, kind, random, target, new ArrayList<>());
  }

  private GeneratedTransaction(
      int id, ClientKind kind, Random random, Target target, List<String> statements) {
    this.id = id;
    this.kind = kind;
    this.random = random;
    this.target = target;
    this.statements = statements;
  }

  /** Runs a step and rolls back to a savepoint before it. The step never counts as committed. */
  void undo(Subject subject) throws SQLException {
    run("SAVEPOINT undone");
    subject.step(new GeneratedTransaction(-id, kind, random, target, statements));
    run("ROLLBACK TO SAVEPOINT undone");
  }

  /** Runs a step within a savepoint, which is then released. */
  void nest(Subject subject) throws SQLException {
    run("SAVEPOINT nested");
    subject.step(this);
    run("RELEASE SAVEPOINT nested");
  }

  /** Runs a statement, and returns its outcome as {@link Sql#run} does. */
  String run(String sql) throws SQLException {
    statements.add(sql);
    return target.run(sql);
  }

  int number(String sql) throws SQLException {
    return Integer.parseInt(run(sql));
  }

  List<String> rows(String sql) throws SQLException {
    return Sql.rows(run(sql));
  }

  /** Sometimes idles, as an application does that calls another service. */
  void mayPause() {
    if (random.nextInt(4) == 0) {
      int millis =
          random.nextInt(50) == 0 ? LONG_PAUSE_MILLIS : random.nextInt(SHORT_PAUSE_MILLIS_MAX);
      statements.add("pause of " + millis + " ms");
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    }
  }

  void onCommit(Runnable effect) {
    effects.add(effect);
  }

  /** Notes an anomaly if the values differ. It counts only if the transaction commits. */
  void expect(Object expected, Object seen, String anomaly) {
    if (!expected.equals(seen)) {
      anomalies.add("%s: %s instead of %s".formatted(anomaly, seen, expected));
    }
  }

  /** Records the effects, and returns the anomalies. */
  List<String> committed() {
    effects.forEach(Runnable::run);
    return anomalies.stream().map(anomaly -> anomaly + " in " + this).toList();
  }

  /** Whether it has locked a table, after which Lockstep certifies the queries of every client. */
  boolean hasTableLock() {
    return statements.stream().anyMatch(sql -> sql.startsWith("LOCK TABLE"));
  }

  @Override
  public String toString() {
    return "T" + id + " " + kind + "\n    " + String.join("\n    ", statements);
  }
}
