package dev.lockstep.benchmarks;

/**
 * How large the tables of the workloads are.
 *
 * @param rows rows of the account table
 * @param records rows of YCSB's table
 * @param warehouses warehouses of TPC-C
 * @param items items of TPC-C; each warehouse has a stock of each
 * @param customers customers of each district of TPC-C; each begins with one order
 */
record Scale(int rows, int records, int warehouses, int items, int customers) {
  static final int DEFAULT_WAREHOUSES = 4;

  Scale {
    if (warehouses < 1) {
      throw new IllegalArgumentException("at least one warehouse is needed, not " + warehouses);
    }
  }

  /** Returns a scale with the numbers of items and customers that TPC-C specifies. */
  static Scale of(int rows, int warehouses) {
    return new Scale(rows, 50_000, warehouses, 100_000, 3_000);
  }

  static Scale of(int rows) {
    return of(rows, DEFAULT_WAREHOUSES);
  }
}
