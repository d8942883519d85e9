package dev.lockstep.testkit.soak;

import dev.lockstep.replica.ReplicaStatus;
import dev.lockstep.testkit.history.BankClient;
import dev.lockstep.testkit.history.Clients;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;

/** Reads from an in-process replica, which must show own writes and only whole transactions. */
final class LocalReadClient implements Clients.Client {
  private final String consistency;
  private final CounterChecker counter;
  private final BankClient.Bank bank;
  private final SoakReport report;
  private final Connection connection;
  private long localReads;

  /** The read consistency also names the replica's feed, directory and counter. */
  LocalReadClient(
      String url,
      Path directory,
      String consistency,
      CounterChecker counter,
      BankClient.Bank bank,
      SoakReport report)
      throws SQLException {
    this.consistency = consistency;
    this.counter = counter;
    this.bank = bank;
    this.report = report;
    Properties properties = new Properties();
    properties.setProperty("replica", directory.resolve(consistency).toString());
    properties.setProperty("replicaFeed", consistency + "_feed");
    properties.setProperty("readConsistency", consistency);
    connection = DriverManager.getConnection(url, properties);
    localReads = localReads();
  }

  @Override
  public void act() throws SQLException {
    String name = "the " + consistency + " replica";
    bank.check(query("SELECT sum(balance) FROM account"), name);
    if (query("SELECT count(*) FROM item WHERE version = (SELECT max(version) FROM item)")
        != Migrator.ROWS) {
      report.violation(name, "shows half a migration");
    }
    counter.attempt();
    counter.acknowledge(
        query("UPDATE counter SET n = n + 1 WHERE name = '" + consistency + "' RETURNING n"));
    counter.read(query("SELECT n FROM counter WHERE name = '" + consistency + "'"));
    long now = localReads();
    report.count("Checked", "reads at " + name, 3);
    report.count("Checked", "reads at " + name + ", answered locally", now - localReads);
    localReads = now;
  }

  private long localReads() throws SQLException {
    return ReplicaStatus.of(connection).map(ReplicaStatus::localReads).orElse(0L);
  }

  private long query(String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      row.next();
      return row.getLong(1);
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
