package dev.lockstep.sql.runtime.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Queries on a reader that begin with small values. Also the check when SQLite is upgraded. */
final class QueryMemoryTest {
  @TempDir Path directory;
  private final Room room = new Room();
  private SqliteWriter writer;
  private SqliteReader reader;

  private static final class Room implements QueryMemory {
    int valueBytesMax = SMALL_BYTES;
    boolean widens = true;
    long sortBytesMax = Long.MAX_VALUE;
    long sortBytes;

    @Override
    public int valueBytesMax() {
      return valueBytesMax;
    }

    @Override
    public boolean widen() {
      valueBytesMax *= widens ? 16 : 1;
      return widens;
    }

    @Override
    public boolean holdSort(long bytes) {
      sortBytes = bytes;
      return bytes <= sortBytesMax;
    }
  }

  @BeforeEach
  void open() throws Exception {
    writer = SqliteWriter.open(directory.resolve("data.db"));
    writer.execute("CREATE TABLE t AS SELECT printf('%.*c', 200000, 'x') v, zeroblob(300000) b");
    reader = SqliteReader.open(directory.resolve("data.db"));
  }

  @AfterEach
  void close() throws Exception {
    reader.close();
    writer.close();
  }

  private String query(QueryMemory in, String sql) throws SQLException {
    reader.beginOneRequest();
    return reader.within(
        in,
        List.of(sql),
        () -> {
          try (ResultSet rows = reader.prepare(sql).executeQuery()) {
            return rows.getMetaData().getColumnLabel(1) + rows.getString(1);
          }
        });
  }

  private void assertEnds(String sql, String sqlState) {
    assertThatThrownBy(() -> query(room, sql))
        .isInstanceOfSatisfying(
            SQLException.class,
            e -> assertThat(SqlErrors.classify(e).error().sqlState()).isEqualTo(sqlState));
  }

  static Stream<String> largeValues() {
    return Stream.of(
        "b",
        "v || v",
        "printf('%s%s', v, v)",
        "replace(v, 'x', 'yy')",
        "json_array(v, v)",
        "(SELECT group_concat(v) FROM t, (VALUES (1), (2)))",
        "(SELECT json_group_array(v) FROM t, (VALUES (1), (2)))",
        "length(randomblob(300000))",
        "length(zeroblob(5000000) || 'x')");
  }

  /** A function that gave NULL or less for want of room would change results silently. */
  @ParameterizedTest(name = "{index}")
  @MethodSource("largeValues")
  void largeValueWidensTheRoomAndComesOutTheSame(String value) throws Exception {
    String sql = "SELECT " + value + " FROM t";

    assertThat(query(room, sql)).isEqualTo(query(QueryMemory.UNCOUNTED, sql));
    assertThat(room.valueBytesMax).isGreaterThan(QueryMemory.SMALL_BYTES);
  }

  @Test
  void largeLiteralsOfQueriesAndOfTheSchemaAreWhole() throws Exception {
    String blob = "x'" + "00".repeat(300_000) + "'";
    String list = "SELECT 1 IN (" + "123456, ".repeat(40_000) + "1)";
    assertThat(query(room, "SELECT length(" + blob + ") n")).isEqualTo("n300000");
    assertThat(query(room, list)).isEqualTo(query(QueryMemory.UNCOUNTED, list));

    reader.end();
    writer.execute("CREATE VIEW literal AS SELECT " + blob + " b");
    assertThat(query(room, "SELECT length(b) n FROM literal")).isEqualTo("n300000");

    reader.end();
    writer.execute("DROP VIEW literal");
    writer.execute("ALTER TABLE t ADD d DEFAULT '" + "\u20ac".repeat(100_000) + "'");
    assertThat(query(room, "SELECT length(d) n FROM t")).isEqualTo("n100000");
  }

  @Test
  void onlyLargeValuesNeedRoom() throws Exception {
    room.widens = false;

    assertThat(query(room, "SELECT length(b) + length(v) n FROM t")).isEqualTo("n500000");
    assertEnds("SELECT b FROM t", "57014");
    assertThat(query(QueryMemory.UNCOUNTED, "SELECT length(hex(b)) n FROM t")).isEqualTo("n600000");
  }

  @Test
  void valueBeyondEveryRoomIsTheStatementsError() {
    assertEnds("SELECT zeroblob(70000000)", "22001");
  }

  @Test
  void secondTrySeesTheStateOfTheFirst() throws Exception {
    reader.beginOneRequest();
    writer.execute("DELETE FROM t");

    assertThat(query(room, "SELECT length(hex(b)) n FROM t")).isEqualTo("n600000");
  }

  private static String sort(int rows, String rowBytes) {
    assumeTrue(Files.exists(Path.of("/proc/thread-self/io")));
    return "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < "
        + rows
        + ") SELECT i, zeroblob("
        + rowBytes
        + ") FROM n ORDER BY -i";
  }

  @Test
  void sortOfLargeRowsEndsBeforeItsLastStepUnlessItHasALimit() throws Exception {
    room.sortBytesMax = 15_000_000;

    assertEnds(sort(9, "6000000"), "57014");
    assertThat(room.sortBytes).isBetween(15_000_000L, 25_000_000L);
    assertThat(query(room, sort(5, "6000000") + " LIMIT 9")).isEqualTo("i5");
  }

  @Test
  void sortOfSmallRowsWithOneLargerOneTakesLittle() throws Exception {
    assertThat(query(room, sort(20_000, "iif(i = 1, 300000, 1000)"))).isEqualTo("i20000");

    assertThat(room.sortBytes).isBetween(1L, 1_000_000L);
  }
}
