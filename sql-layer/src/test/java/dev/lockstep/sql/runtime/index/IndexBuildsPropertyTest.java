package dev.lockstep.sql.runtime.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.index.BuildProgress.Phase;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds indexes in small steps between generated writes, rollbacks and restarts. A second database
 * gets the same writes without a build, and says what each must do.
 */
final class IndexBuildsPropertyTest {
  private static final int CASES = Integer.getInteger("lockstep.cases", 60);

  private static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE parent (id INTEGER PRIMARY KEY)",
          """
          CREATE TABLE t (id INTEGER PRIMARY KEY, code INT UNIQUE, n INT, r REAL,
            name TEXT COLLATE NOCASE, loose, twice AS (n * 2),
            parent INT REFERENCES parent ON DELETE CASCADE ON UPDATE CASCADE,
            boss INT REFERENCES t ON DELETE SET NULL ON UPDATE CASCADE)
          """,
          "CREATE TABLE log (n)",
          """
          CREATE TRIGGER bump AFTER INSERT ON log
          BEGIN UPDATE t SET n = n + 1 WHERE id = new.n; DELETE FROM t WHERE id = new.n + 1; END
          """,
          """
          CREATE TRIGGER skip AFTER UPDATE ON t WHEN new.n % 5 = 0 BEGIN SELECT RAISE(IGNORE); END
          """,
          "INSERT INTO parent VALUES (0), (1), (2), (3), (4), (5), (6), (7)");

  private static final List<String> INDEXES =
      List.of(
          "INDEX i ON t (n)",
          "INDEX i ON t (name, r DESC)",
          "INDEX IF NOT EXISTS main.i ON T (name COLLATE BINARY DESC, id)",
          "INDEX i ON t (lower(name) || n COLLATE RTRIM ASC, loose)",
          "INDEX i ON t (twice, parent, boss) WHERE t.n > 20 OR name IS NULL",
          "INDEX i ON t ('name', CAST(loose AS REAL), (n))",
          "UNIQUE INDEX i ON t (code DESC)",
          "UNIQUE INDEX i ON t (n, name, parent)",
          "UNIQUE INDEX i ON t (n + r, upper(name)) WHERE parent < 4");

  /** Each # becomes a number, and each @ a row. */
  private static final List<String> WRITES =
      List.of(
          "INSERT INTO t @",
          "INSERT OR IGNORE INTO t @",
          "INSERT OR FAIL INTO t @",
          "INSERT INTO t @ ON CONFLICT DO UPDATE SET n = excluded.n, name = excluded.name",
          "UPDATE t SET n = #, name = 'N' || #, r = # WHERE id BETWEEN # AND #",
          "UPDATE t SET name = NULL, loose = x'00' WHERE code = #",
          "UPDATE OR IGNORE t SET rowid = # - 20 WHERE id = #",
          "DELETE FROM t WHERE id % 40 = # % 40",
          "DELETE FROM parent WHERE id = #",
          "UPDATE OR IGNORE parent SET id = # % 9 WHERE id = # % 9",
          "INSERT OR IGNORE INTO parent VALUES (# % 8)",
          "INSERT INTO log VALUES (#)");

  /** A case has one of these kinds. SQLite itself damages indexes if it gets both. */
  private static final List<List<String>> FURTHER_WRITES =
      List.of(
          List.of("UPDATE OR IGNORE t SET boss = (SELECT min(id) FROM t WHERE id > #) WHERE n < #"),
          List.of(
              "REPLACE INTO t @",
              "REPLACE INTO parent VALUES (# % 30)",
              "UPDATE OR REPLACE t SET code = # WHERE id = #",
              "UPDATE OR REPLACE t SET id = # WHERE code = #"));

  private static final String ROW =
      "(id, code, n, r, name, loose, parent) VALUES (#, #, nullif(# % 50, 7), # / 2.0,"
          + " substr('aAbBcC', # % 6, 2), iif(# % 2, #, '#'), # % 8)";

  private static final String WHOLE_SCHEMA =
      "SELECT type || name || tbl_name || ifnull(sql, '') FROM sqlite_schema ORDER BY name";

  @TempDir Path directory;

  @Test
  void aBuiltIndexEqualsAnOrdinaryOne() throws SQLException {
    long first = Long.getLong("lockstep.seed", new Random().nextLong());
    int adopted = 0;
    for (long seed = first; seed < first + CASES; seed++) {
      try (Case each = new Case(seed)) {
        adopted += each.run() ? 1 : 0;
      } catch (AssertionError | SQLException e) {
        throw new AssertionError("-Dlockstep.seed=" + seed, e);
      }
    }
    assertThat(adopted).isGreaterThan(CASES / 3);
  }

  private final class Case implements AutoCloseable {
    private final Random random;
    private final Path file;
    private final SqliteWriter plain;
    private final String createIndex;
    private final List<String> writes = new ArrayList<>(WRITES);
    private SqliteWriter writer;
    private IndexBuilds builds;

    Case(long seed) throws SQLException {
      random = new Random(seed * 0x9E3779B97F4A7C15L);
      file = directory.resolve(seed + ".db");
      plain = SqliteWriter.open(directory.resolve(seed + "-plain.db"));
      createIndex = "CREATE " + INDEXES.get(random.nextInt(INDEXES.size()));
      writes.addAll(FURTHER_WRITES.get(random.nextInt(FURTHER_WRITES.size())));
      open();
    }

    private void open() throws SQLException {
      writer = SqliteWriter.open(file);
      writer.execute("PRAGMA synchronous = OFF");
      plain.execute("PRAGMA synchronous = OFF");
      writer.offerFeedFunctions();
      builds = IndexBuilds.install(writer);
    }

    /** Returns whether the index was created. */
    boolean run() throws SQLException {
      for (String sql : SCHEMA) {
        write(sql);
      }
      for (int i = 0; i < 80; i++) {
        write(generated(WRITES.get(1)));
      }
      long id = builds.start(createIndex, 1).build();
      boolean created = build(id);
      while (builds.remove(id, 20).phase() == Phase.RETIRED) {
        checkIntegrity();
        builds.trim(id, 20);
      }
      assertThat(texts(writer, WHOLE_SCHEMA)).isEqualTo(texts(plain, WHOLE_SCHEMA));
      assertThat(texts(writer, "SELECT name FROM temp.sqlite_schema")).isEmpty();
      checkIntegrity();
      disturb();
      checkIntegrity();
      return created;
    }

    private boolean build(long id) throws SQLException {
      try {
        for (int step = 0; step < 60; step++) {
          disturb();
          if (atomically(() -> builds.advance(id, 1 + random.nextInt(12))).phase() == Phase.READY) {
            break;
          }
        }
        atomically(() -> builds.advance(id, 1_000));
        disturb();
        checkIntegrity();
        assertThat(atomically(() -> builds.adopt(createIndex))).isTrue();
      } catch (SQLException e) {
        assertThat(e.getSQLState()).as("%s", e).isEqualTo("23505");
        assertThat(outcome(plain, createIndex)).contains("UNIQUE constraint failed");
        return false;
      }
      plain.execute(createIndex);
      return true;
    }

    private <T> T atomically(Work<T> work) throws SQLException {
      writer.execute("BEGIN");
      try {
        T result = work.run();
        writer.execute("COMMIT");
        return result;
      } catch (SQLException e) {
        writer.execute("ROLLBACK");
        throw e;
      }
    }

    private void disturb() throws SQLException {
      if (random.nextInt(25) == 0) {
        writer.close();
        open();
      }
      write("BEGIN");
      for (int i = random.nextInt(4); i > 0; i--) {
        write(generated(writes.get(random.nextInt(writes.size()))));
      }
      if (random.nextInt(5) == 0) {
        // The leader tries the switch out, and undoes it.
        try {
          builds.adopt(createIndex);
        } catch (SQLException e) {
          assertThat(e.getSQLState()).isEqualTo("23505");
        }
        write("ROLLBACK");
      } else {
        write("COMMIT");
      }
    }

    private void write(String sql) throws SQLException {
      builds.beforeWrite(sql);
      assertThat(outcome(writer, sql)).as(sql).isEqualTo(outcome(plain, sql));
    }

    private String generated(String form) {
      StringBuilder sql = new StringBuilder();
      form.replace("@", ROW)
          .chars()
          .forEach(c -> sql.append(c == '#' ? random.nextInt(120) : Character.toString(c)));
      return sql.toString();
    }

    private void checkIntegrity() throws SQLException {
      assertThat(texts(writer, "PRAGMA integrity_check")).containsExactly("ok");
    }

    @Override
    public void close() throws SQLException {
      try (plain) {
        writer.close();
      }
    }
  }

  private interface Work<T> {
    T run() throws SQLException;
  }

  /** Runs a statement, and returns its error or the number of rows that it has changed. */
  private static String outcome(SqliteWriter database, String sql) throws SQLException {
    long before = database.totalChanges();
    try {
      new Queries(database.connection()).execute(sql);
      return String.valueOf(database.totalChanges() - before);
    } catch (SQLException e) {
      return e.getMessage();
    }
  }

  private static List<String> texts(SqliteWriter database, String query) throws SQLException {
    List<String> texts = new ArrayList<>();
    new Queries(database.connection()).rows(query).forEach(row -> texts.add(row[0]));
    return texts;
  }
}
