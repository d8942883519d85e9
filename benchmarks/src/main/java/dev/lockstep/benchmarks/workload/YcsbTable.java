package dev.lockstep.benchmarks.workload;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.SplittableRandom;

/** The table of YCSB: a key, and ten fields of 100 characters. */
final class YcsbTable {
  static final int FIELDS = 10;
  private static final int FIELD_LENGTH = 100;

  private YcsbTable() {}

  /** Recreates the table and populates it with rows whose keys start at 0. */
  static void create(Connection connection, int records) throws SQLException {
    drop(connection);
    StringBuilder columns = new StringBuilder("id INTEGER NOT NULL PRIMARY KEY");
    for (int field = 0; field < FIELDS; field++) {
      columns.append(", field%d VARCHAR(%d)".formatted(field, FIELD_LENGTH));
    }
    try (Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE bench_record (" + columns + ")");
      BatchLoader loader = new BatchLoader(connection, "bench_record");
      SplittableRandom random = new SplittableRandom(1);
      for (int id = 0; id < records; id++) {
        loader.add(row(id, random));
      }
      loader.flush();
      statement.execute("ANALYZE bench_record");
    }
  }

  static Object[] row(int id, SplittableRandom random) {
    Object[] row = new Object[1 + FIELDS];
    row[0] = id;
    for (int column = 1; column <= FIELDS; column++) {
      row[column] = field(random);
    }
    return row;
  }

  static String field(SplittableRandom random) {
    return RandomValues.letters(random, FIELD_LENGTH, FIELD_LENGTH);
  }

  static void drop(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("DROP TABLE IF EXISTS bench_record");
    }
  }
}
