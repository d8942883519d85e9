package dev.lockstep.testkit.soak;

import dev.lockstep.testkit.history.Clients;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Types;

/**
 * Counts by calling a procedure, alone and in transactions. Triggers keep two copies of the count.
 */
final class RoutineClient implements Clients.Client {
  static final String SCHEMA =
      """
      CREATE TABLE counter (id int PRIMARY KEY, n bigint NOT NULL, updates bigint NOT NULL);
      CREATE TABLE audit (id int PRIMARY KEY, total bigint NOT NULL);
      INSERT INTO counter VALUES (1, 0, 0);
      INSERT INTO audit VALUES (1, 0);
      CREATE FUNCTION count_update() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN NEW.updates := OLD.updates + 1; RETURN NEW; END $$;
      CREATE FUNCTION audit_update() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN UPDATE audit SET total = total + NEW.n - OLD.n WHERE id = 1; RETURN NULL; END $$;
      CREATE TRIGGER counted BEFORE UPDATE ON counter FOR EACH ROW EXECUTE FUNCTION count_update();
      CREATE TRIGGER audited AFTER UPDATE ON counter FOR EACH ROW EXECUTE FUNCTION audit_update();
      CREATE PROCEDURE increment(OUT latest bigint) LANGUAGE plpgsql AS $$
      DECLARE
        counted bigint;
      BEGIN
        UPDATE counter SET n = n + 1 WHERE id = 1 RETURNING n, updates INTO STRICT latest, counted;
        ASSERT counted = latest AND (SELECT total FROM audit WHERE id = 1) = latest;
      END $$
      """;

  private final Connection connection;
  private final CounterChecker counter;

  RoutineClient(String url, CounterChecker counter) throws SQLException {
    this.connection = DriverManager.getConnection(url);
    this.counter = counter;
  }

  @Override
  public void act() throws SQLException {
    connection.setAutoCommit(!connection.getAutoCommit());
    try (CallableStatement call = connection.prepareCall("{call increment(?)}")) {
      call.registerOutParameter(1, Types.BIGINT);
      counter.attempt();
      call.execute();
      if (!connection.getAutoCommit()) {
        connection.commit();
      }
      counter.acknowledge(call.getLong(1));
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
