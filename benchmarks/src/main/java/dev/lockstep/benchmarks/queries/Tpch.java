package dev.lockstep.benchmarks.queries;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import dev.lockstep.benchmarks.workload.BatchLoader;
import io.trino.tpch.CustomerGenerator;
import io.trino.tpch.Distributions;
import io.trino.tpch.LineItemGenerator;
import io.trino.tpch.NationGenerator;
import io.trino.tpch.OrderGenerator;
import io.trino.tpch.PartGenerator;
import io.trino.tpch.PartSupplierGenerator;
import io.trino.tpch.RegionGenerator;
import io.trino.tpch.SupplierGenerator;
import io.trino.tpch.TextPool;
import io.trino.tpch.TpchColumn;
import io.trino.tpch.TpchEntity;
import io.trino.tpch.TpchTable;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The tables and queries of TPC-H. Both the rows and the queries come from Trino's library. */
final class Tpch {
  private static final double SCALE_FACTOR = 0.1;
  private static final int QUERIES = 22;

  /** The only query that comes with a view. */
  private static final int TOP_SUPPLIER = 15;

  /** Comments are cut from a text of this size. The standard's 300 MiB take long to generate. */
  private static final int TEXT_BYTES = 4 << 20;

  private Tpch() {}

  static void load(Connection connection, double scale) throws SQLException {
    Suite.execute(connection, Suite.resource("queries/tpch.sql"));
    Suite.execute(connection, statements(TOP_SUPPLIER).get(0));
    double factor = SCALE_FACTOR * scale;
    Distributions words = Distributions.getDefaultDistributions();
    TextPool pool = new TextPool(TEXT_BYTES, words);
    Supplier<TextPool> text = () -> pool;
    fill(connection, TpchTable.REGION, new RegionGenerator(words, text));
    fill(connection, TpchTable.NATION, new NationGenerator(words, text));
    fill(connection, TpchTable.PART, new PartGenerator(factor, 1, 1, words, text));
    fill(connection, TpchTable.SUPPLIER, new SupplierGenerator(factor, 1, 1, words, text));
    fill(connection, TpchTable.PART_SUPPLIER, new PartSupplierGenerator(factor, 1, 1, text));
    fill(connection, TpchTable.CUSTOMER, new CustomerGenerator(factor, 1, 1, words, text));
    fill(connection, TpchTable.ORDERS, new OrderGenerator(factor, 1, 1, words, text));
    fill(connection, TpchTable.LINE_ITEM, new LineItemGenerator(factor, 1, 1, words, text));
  }

  private static <E extends TpchEntity> void fill(
      Connection connection, TpchTable<E> table, Iterable<E> rows) throws SQLException {
    BatchLoader loader = new BatchLoader(connection, table.getTableName());
    for (E row : rows) {
      loader.add(table.getColumns().stream().map(column -> value(column, row)).toArray());
    }
    loader.flush();
  }

  private static <E extends TpchEntity> Object value(TpchColumn<E> column, E row) {
    return switch (column.getType().getBase()) {
      case IDENTIFIER -> column.getIdentifier(row);
      case INTEGER -> column.getInteger(row);
      case DATE -> LocalDate.ofEpochDay(column.getDate(row));
      case DOUBLE -> BigDecimal.valueOf(Math.round(column.getDouble(row) * 100), 2);
      case VARCHAR -> column.getString(row);
    };
  }

  static List<Query> queries() {
    return IntStream.rangeClosed(1, QUERIES)
        .mapToObj(n -> new Query("Q" + n, query(n), List.of()))
        .toList();
  }

  /** Rounds the long totals of Q1 to cents, because Lockstep returns at most 15 digits. */
  private static String query(int number) {
    return Iterables.getLast(statements(number))
        .replaceAll("(sum\\(.*\\)) +AS (sum_disc_price|sum_charge)", "round($1, 2) AS $2");
  }

  private static List<String> statements(int number) {
    String file = Suite.resource("io/trino/tpch/queries/q" + number + ".sql");
    String withoutHeader = file.substring(file.indexOf('\n'));
    return Splitter.on(';').trimResults().omitEmptyStrings().splitToList(withoutHeader);
  }
}
