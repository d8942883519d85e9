package dev.lockstep.testkit.matrix;

import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.testkit.matrix.Step.Door;
import dev.lockstep.testkit.matrix.Step.Form;
import dev.lockstep.testkit.support.PostgresServer;
import java.util.List;

/** The database that says what is right. A server can have only one at a time. */
final class PostgresDatabase extends Database {
  static final String NAME = NodeConfig.DEFAULT_DATABASE;

  /** Imitates {@link Difference#DEFINER_IS_NOT_PUBLIC}. */
  private static final String CLOSE_DEFINERS =
      """
      CREATE TABLE closed (routine oid);
      CREATE FUNCTION close_definers() RETURNS event_trigger LANGUAGE plpgsql SECURITY DEFINER
      SET search_path = pg_catalog AS $$
      DECLARE routine oid;
      BEGIN
        FOR routine IN SELECT p.oid FROM pg_event_trigger_ddl_commands() JOIN pg_proc p ON p.oid = objid
            WHERE prosecdef AND p.oid NOT IN (TABLE imitation.closed) LOOP
          INSERT INTO imitation.closed VALUES (routine);
          EXECUTE format('REVOKE EXECUTE ON ROUTINE %s FROM PUBLIC', routine::regprocedure);
        END LOOP;
      END $$;
      CREATE EVENT TRIGGER close_definers ON ddl_command_end
      WHEN TAG IN ('CREATE FUNCTION', 'CREATE PROCEDURE') EXECUTE FUNCTION close_definers()
      """;

  private final String url;
  private final JdbcSession observer;
  private final boolean imitates;

  /**
   * Replaces the previous database and its roles.
   *
   * @param imitates whether to behave like Lockstep where the generator cannot avoid a difference
   */
  PostgresDatabase(PostgresServer server, boolean imitates) {
    this.imitates = imitates;
    url = server.jdbcUrl().replace("/postgres?user=test&", "/" + NAME + "?");
    try (JdbcSession founder = new JdbcSession(server.jdbcUrl(), "test")) {
      require(founder, "DROP DATABASE IF EXISTS " + NAME + " WITH (FORCE)");
      founder
          .query("SELECT rolname FROM pg_roles WHERE rolname !~ '^(pg_.*|test)$'")
          .forEach(role -> require(founder, "DROP ROLE " + role.getFirst()));
      require(founder, "CREATE DATABASE " + NAME + " STRATEGY file_copy");
      require(founder, "CREATE USER " + Step.SUPERUSER + " SUPERUSER");
    }
    observer = new JdbcSession(url, "test");
    if (imitates) {
      require(observer, "CREATE SCHEMA imitation; SET search_path = imitation;" + CLOSE_DEFINERS);
    }
  }

  @Override
  Session open(String user, Door door) {
    return new JdbcSession(url, user);
  }

  /** Even one statement gets a transaction, so that a GRANT with a warning can be undone. */
  @Override
  List<Outcome> send(Session session, Step step) {
    List<Outcome> outcomes = inTransaction(session, step);
    Outcome last = outcomes.getLast();
    if (imitates && JdbcSession.isNotGranted(last)) {
      last = new Outcome(Outcome.DENIED, last.detail());
      outcomes.set(outcomes.size() - 1, last);
    }
    return step.form() != Form.ONE_TEXT
        ? outcomes
        : List.of(last.isAllowed() ? Outcome.DONE : last);
  }

  Catalog catalog() {
    return Catalog.of(observer);
  }

  /** Returns the objects that a step would leave, or null if it would fail. Changes nothing. */
  Catalog catalogAfter(Step step) {
    JdbcSession session = (JdbcSession) sessionOf(step);
    require(session, "BEGIN");
    boolean succeeds =
        untilFailure(session, step.settings()).stream().allMatch(Outcome::isAllowed)
            && untilFailure(session, step.texts()).stream().allMatch(Outcome::isAllowed);
    Catalog catalog = succeeds ? Catalog.of(session) : null;
    require(session, "ROLLBACK");
    return catalog;
  }

  /** Whether a statement of a step is wrong whoever sends it, after those before it. */
  boolean failsAnyway(Step step) {
    Step asSuperuser =
        new Step(
            Step.SUPERUSER,
            Door.JDBC,
            Form.ROLLED_BACK,
            step.settings().stream().filter(each -> !each.startsWith("SET ROLE")).toList(),
            step.statements().stream().filter(each -> each.kind() != Kind.SET_ROLE).toList());
    Outcome last = asSuperuser.statements().isEmpty() ? Outcome.DONE : run(asSuperuser).getLast();
    return !last.isAllowed() && !last.isDenied();
  }

  boolean hasFirstRow(Catalog.Entry table) {
    return !observer.query("SELECT 1 FROM " + table + " WHERE id = 1").isEmpty();
  }

  @Override
  public void close() {
    try (observer) {
      super.close();
    }
  }
}
