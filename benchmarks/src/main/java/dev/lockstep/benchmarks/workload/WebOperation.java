package dev.lockstep.benchmarks.workload;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.SplittableRandom;

/**
 * The transaction of a web request. It reads a few accounts by key, or reads one and updates it.
 * Both kinds use the same query, and neither is declared read-only.
 */
final class WebOperation implements TimedOperation {
  private static final String SELECT = "SELECT balance, note FROM bench_account WHERE id = ?";
  private static final String UPDATE =
      "UPDATE bench_account SET balance = balance + 1 WHERE id = ?";

  private final Terminal terminal;
  private final int accounts;
  private final int queriesMax;
  private final double updateShare;

  /**
   * Prepares one client.
   *
   * @param queriesMax the most queries of a transaction that only reads
   * @param updateShare the fraction of transactions that update, from 0 to 1
   */
  WebOperation(Connection connection, int accounts, int queriesMax, double updateShare)
      throws SQLException {
    this.terminal = new Terminal(connection);
    this.accounts = accounts;
    this.queriesMax = queriesMax;
    this.updateShare = updateShare;
  }

  @Override
  public void run(SplittableRandom random) throws SQLException {
    terminal.run(random, this::serve);
  }

  private boolean serve(SplittableRandom random) throws SQLException {
    int id = random.nextInt(accounts);
    terminal.queryOne(SELECT, id);
    if (random.nextDouble() < updateShare) {
      terminal.updateOne(UPDATE, id);
    } else {
      for (int more = random.nextInt(queriesMax); more > 0; more--) {
        terminal.queryOne(SELECT, random.nextInt(accounts));
      }
    }
    return true;
  }

  @Override
  public void close() throws SQLException {
    terminal.close();
  }
}
