package dev.lockstep.benchmarks.workload;

import static dev.lockstep.benchmarks.workload.RandomValues.between;
import static dev.lockstep.benchmarks.workload.RandomValues.percent;

import dev.lockstep.benchmarks.workload.TpccTransactions.Customer;
import dev.lockstep.benchmarks.workload.TpccTransactions.Line;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Draws one of TPC-C's transactions with its input, and runs it without think time. */
final class TpccOperation implements TimedOperation {

  private final Terminal terminal;
  private final TpccTransactions transactions;
  private final Scale scale;
  private final int warehouse;
  private final int stockLevelDistrict;

  /**
   * Creates the operation for one client.
   *
   * @param client the zero-based client number, which determines the client's home warehouse
   * @param oneCall whether each transaction is one call of a stored routine
   */
  TpccOperation(Connection connection, Scale scale, int client, boolean oneCall)
      throws SQLException {
    this.terminal = new Terminal(connection, oneCall);
    this.scale = scale;
    this.warehouse = client % scale.warehouses() + 1;
    this.stockLevelDistrict = client / scale.warehouses() % TpccInput.DISTRICTS + 1;
    this.transactions =
        oneCall ? new TpccCalls(terminal, warehouse) : new TpccStatements(terminal, warehouse);
  }

  @Override
  public void run(SplittableRandom random) throws SQLException {
    terminal.run(random, this::anyTransaction);
  }

  private boolean anyTransaction(SplittableRandom random) throws SQLException {
    TpccInput input = new TpccInput(scale, random);
    int draw = random.nextInt(100);
    if (draw < 45) {
      return transactions.newOrder(input.district(), input.customer(), drawLines(input));
    } else if (draw < 88) {
      int district = input.district();
      Customer payer =
          percent(random, 15)
              ? drawCustomer(input, input.otherWarehouse(warehouse), input.district())
              : drawCustomer(input, warehouse, district);
      transactions.payment(district, payer, between(random, 100, 500_000));
    } else if (draw < 92) {
      transactions.orderStatus(drawCustomer(input, warehouse, input.district()));
    } else if (draw < 96) {
      transactions.delivery(between(random, 1, 10));
    } else {
      transactions.stockLevel(stockLevelDistrict, between(random, 10, 20));
    }
    return true;
  }

  private static Customer drawCustomer(TpccInput input, int warehouse, int district) {
    return percent(input.random(), 60)
        ? new Customer(warehouse, district, 0, input.lastName())
        : new Customer(warehouse, district, input.customer(), null);
  }

  /** Generates order lines sorted by item, so that databases with row locks rarely deadlock. */
  private List<Line> drawLines(TpccInput input) {
    SplittableRandom random = input.random();
    int[] items = IntStream.generate(input::item).limit(between(random, 5, 15)).sorted().toArray();
    if (percent(random, 1)) {
      items[items.length - 1] = scale.items() + 1;
    }
    List<Line> lines = new ArrayList<>();
    for (int item : items) {
      int supplier = percent(random, 1) ? input.otherWarehouse(warehouse) : warehouse;
      lines.add(new Line(item, supplier, between(random, 1, 10)));
    }
    return lines;
  }

  @Override
  public void close() throws SQLException {
    terminal.close();
  }
}
