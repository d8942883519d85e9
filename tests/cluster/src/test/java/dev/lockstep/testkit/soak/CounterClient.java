package dev.lockstep.testkit.soak;

import dev.lockstep.testkit.history.ClientProfile;
import dev.lockstep.testkit.history.Clients;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;

/**
 * Counts, alone and in transactions. In the standard mode it calls a procedure, and triggers keep
 * two copies of the count.
 */
final class CounterClient implements Clients.Client {
  static final String SQLITE_SCHEMA =
      "CREATE TABLE counter (id INTEGER PRIMARY KEY, n INTEGER); INSERT INTO counter VALUES (1, 0)";
  static final String STANDARD_SCHEMA =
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
  private final boolean standard;
  private final CounterChecker counter;

  CounterClient(String url, boolean standard, CounterChecker counter) throws SQLException {
    this.connection = (standard ? ClientProfile.PLAIN : ClientProfile.SQLITE).connect(url);
    this.standard = standard;
    this.counter = counter;
  }

  @Override
  public void act() throws SQLException {
    connection.setAutoCommit(!connection.getAutoCommit());
    counter.attempt();
    long count = standard ? callProcedure() : update();
    if (!connection.getAutoCommit()) {
      connection.commit();
    }
    counter.acknowledge(count);
  }

  private long update() throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("UPDATE counter SET n = n + 1 RETURNING n")) {
      row.next();
      return row.getLong(1);
    }
  }

  private long callProcedure() throws SQLException {
    try (CallableStatement call = connection.prepareCall("{call increment(?)}")) {
      call.registerOutParameter(1, Types.BIGINT);
      call.execute();
      return call.getLong(1);
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
