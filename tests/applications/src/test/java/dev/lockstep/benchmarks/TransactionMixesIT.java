package dev.lockstep.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.benchmarks.workload.BenchmarkTables;
import dev.lockstep.benchmarks.workload.Scale;
import dev.lockstep.benchmarks.workload.Terminal;
import dev.lockstep.benchmarks.workload.TimedOperation;
import dev.lockstep.benchmarks.workload.TpccConsistency;
import dev.lockstep.benchmarks.workload.Workload;
import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** TPC-C and YCSB with small tables. */
@Tag("slow")
final class TransactionMixesIT {
  private static final Scale SMALL = new Scale(0, 200, 2, 100, 10);

  @RegisterExtension static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode();

  @Test
  void tpccOrdersPaysAndDeliversAndStaysConsistent() throws SQLException {
    try (Connection connection = DriverManager.getConnection(LOCKSTEP.jdbcUrl())) {
      Workload.TPCC.createTables(connection, SMALL);

      run(Workload.TPCC, connection, 100);

      assertThat(sum(connection, "d_next_o_id - 11", "district")).isBetween(30L, 60L);
      assertThat(sum(connection, "c_payment_cnt - 1", "customer")).isBetween(30L, 60L);
      assertThat(sum(connection, "c_delivery_cnt", "customer")).isPositive();
      Workload.TPCC.checkAndDropTables(connection);
    }
  }

  @Test
  void tpccGivesTheSameTotalsAsStatementsAndAsRoutines() throws SQLException {
    assertThat(totalsAfter(Workload.TPCC_CALL)).isEqualTo(totalsAfter(Workload.TPCC));
  }

  @Test
  void proceduresNeedNoDryRun() throws SQLException {
    try (Connection connection = DriverManager.getConnection(LOCKSTEP.jdbcUrl());
        Statement statement = connection.createStatement()) {
      Workload.TPCC_CALL.createTables(connection, SMALL);
      Workload.PURCHASE_CALL.createTables(connection, SMALL);
      for (String call :
          List.of(
              "bench_purchase(1, '{1}', NULL)",
              "bench_place_order(1, 1, 1, '{1}', '{1}', '{1}', 1, 0, NULL)",
              "bench_pay(1, 1, 1, 1, 1, NULL, 1, 0, NULL)",
              "bench_deliver(1, 1, 0)")) {
        List<String> values = new ArrayList<>();
        try (ResultSet row = statement.executeQuery("EXPLAIN LOCKSTEP CALL " + call)) {
          while (row.next()) {
            values.add(row.getString("value"));
          }
        }
        assertThat(values).anyMatch(value -> value.startsWith("bounded by fuel"));
      }
    }
  }

  private static List<Long> totalsAfter(Workload workload) throws SQLException {
    try (Connection connection = DriverManager.getConnection(LOCKSTEP.jdbcUrl())) {
      workload.createTables(connection, SMALL);
      run(workload, connection, 100);
      List<Long> totals =
          List.of(
              sum(connection, "c_id * c_balance + length(c_data)", "customer"),
              sum(connection, "s_i_id * s_quantity", "stock"),
              sum(connection, "ol_number * ol_amount", "order_line"));
      workload.checkAndDropTables(connection);
      return totals;
    }
  }

  @Test
  void purchaseAsOneCallSellsFiveArticles() throws SQLException {
    try (Connection connection = DriverManager.getConnection(LOCKSTEP.jdbcUrl())) {
      Workload.PURCHASE_CALL.createTables(connection, SMALL);

      run(Workload.PURCHASE_CALL, connection, 10);

      assertThat(sum(connection, "sold", "article")).isEqualTo(50);
      Workload.PURCHASE_CALL.checkAndDropTables(connection);
    }
  }

  @Test
  void ycsbRunsTwiceOnTheSameTable() throws SQLException {
    try (Connection connection = DriverManager.getConnection(LOCKSTEP.jdbcUrl())) {
      Workload.YCSB.createTables(connection, SMALL);
      run(Workload.YCSB, connection, 60);
      long inserted = sum(connection, "1", "record") - SMALL.records();

      run(Workload.YCSB, connection, 60);

      assertThat(inserted).isPositive();
      assertThat(sum(connection, "1", "record")).isEqualTo(SMALL.records() + 2 * inserted);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UPDATE bench_warehouse SET w_ytd = 0                 | 1 8
          UPDATE bench_district SET d_next_o_id = 12           | 2
          DELETE FROM bench_new_order WHERE no_o_id = 9        | 3 5
          DELETE FROM bench_order_line WHERE ol_number = 1     | 4 6 7
          DELETE FROM bench_history WHERE h_c_id = 1           | 8 9 10
          UPDATE bench_customer SET c_ytd_payment = 0          | 12
          """)
  void damageViolatesConsistencyConditions(String damage, String conditions) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");
        Statement statement = connection.createStatement()) {
      Workload.TPCC.createTables(connection, SMALL);
      TpccConsistency.check(connection);

      statement.execute(damage);

      for (String condition : conditions.split(" ", -1)) {
        assertThatThrownBy(() -> Workload.TPCC.checkAndDropTables(connection))
            .hasMessageContaining("condition " + condition + " ");
      }
    }
  }

  @Test
  void abortedTransactionIsRetriedWithTheSameInput() throws SQLException {
    List<Long> inputs = new ArrayList<>();
    Terminal.Transaction abortedOnce =
        random -> {
          inputs.add(random.nextLong());
          if (inputs.size() == 1) {
            throw new SQLException("conflict", "40001");
          }
          return true;
        };
    SplittableRandom random = new SplittableRandom(1);

    try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");
        Terminal terminal = new Terminal(connection)) {
      assertThatThrownBy(() -> terminal.run(random, abortedOnce)).hasMessage("conflict");
      terminal.run(random, abortedOnce);
      terminal.run(random, abortedOnce);
    }

    assertThat(inputs.get(1)).isEqualTo(inputs.get(0)).isNotEqualTo(inputs.get(2));
  }

  private static void run(Workload workload, Connection connection, int transactions)
      throws SQLException {
    SplittableRandom random = new SplittableRandom(1);
    try (TimedOperation operation = workload.prepare(connection, SMALL, new AtomicInteger())) {
      for (int i = 0; i < transactions; i++) {
        operation.run(random);
      }
    }
    connection.setAutoCommit(true);
  }

  private static long sum(Connection connection, String value, String table) throws SQLException {
    return BenchmarkTables.count(connection, "SELECT sum(" + value + ") FROM bench_" + table);
  }
}
