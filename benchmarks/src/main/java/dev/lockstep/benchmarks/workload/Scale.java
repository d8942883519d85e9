package dev.lockstep.benchmarks.workload;

/**
 * The table sizes of the benchmark workloads.
 *
 * @param rows the number of accounts
 * @param records the number of rows in the YCSB table
 * @param warehouses the number of TPC-C warehouses
 * @param items the number of TPC-C items; every warehouse stocks every item
 * @param customers the number of customers per TPC-C district; each customer starts with one order
 */
public record Scale(int rows, int records, int warehouses, int items, int customers) {
  public static final int DEFAULT_WAREHOUSES = 4;

  public Scale {
    if (warehouses < 1) {
      throw new IllegalArgumentException("at least one warehouse is needed, not " + warehouses);
    }
  }

  /** Returns a scale with the numbers of items and customers that TPC-C specifies. */
  public static Scale of(int rows, int warehouses) {
    return new Scale(rows, 50_000, warehouses, 100_000, 3_000);
  }

  public static Scale of(int rows) {
    return of(rows, DEFAULT_WAREHOUSES);
  }
}
