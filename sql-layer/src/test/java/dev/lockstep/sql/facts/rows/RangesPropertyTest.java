package dev.lockstep.sql.facts.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.lockstep.sql.facts.rows.ChangeCapture.Effects;
import dev.lockstep.sql.facts.rows.Database.Call;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares ranges with what SQLite does, on generated schemas in both SQL modes. It is the check of
 * the analysis when SQLite is upgraded: run it then with {@code -Dlockstep.generator.schemas=2000}.
 */
class RangesPropertyTest {
  private static final long SEED = Long.getLong("lockstep.generator.seed", 1);
  private static final int SCHEMAS = Integer.getInteger("lockstep.generator.schemas", 12);
  private static final int DRAWS_MAX = 200;

  /** The standard mode refuses mixed types, so each of its schemas draws from one of these rows. */
  private static final String[][] STANDARD_TYPES = {
    {"INT", "INT", "BIGINT", "DECIMAL(6,1)", "REAL"}, {"TEXT", "VARCHAR(4)", "CHAR(2)", "CITEXT"}
  };

  /** A statement with its result, and with each form of its reads. */
  private record Observed(Call call, String result, List<List<KeyRange>> reads) {}

  /** A write of a transaction, with the numbers of the earlier ones that it needs. */
  private record Step(Call call, List<KeyRange> changes, Set<Integer> needed) {}

  @TempDir Path directory;

  private Random random;
  private RandomSql sql;
  private Database database;
  private boolean standard;
  private String context;
  private int affected;
  private int spared;

  @Test
  void statementDependsOnlyOnWritesThatOverlapItsReads() throws SQLException {
    for (long seed = SEED; seed < SEED + SCHEMAS; seed++) {
      compareSchema(seed, "INT", "INT", "TEXT", "REAL", "NUMERIC", "");
    }
    assertThat(affected).isPositive().isLessThan(spared);
  }

  @Test
  void translatedStatementDependsOnlyOnWritesThatOverlapItsReads() throws SQLException {
    standard = true;
    for (long seed = SEED; seed < SEED + (SCHEMAS + 2) / 3; seed++) {
      compareSchema(seed, STANDARD_TYPES[Math.floorMod(seed, STANDARD_TYPES.length)]);
    }
    assertThat(affected).isPositive().isLessThan(spared);
  }

  private void compareSchema(long seed, String... types) throws SQLException {
    random = new Random(seed);
    sql = new RandomSql(random, types);
    List<String> schema = sql.schema();
    context = "seed " + seed + "\n" + String.join(";\n", schema);
    Path file = directory.resolve(seed + ".db");
    try (Database opened =
        standard ? Database.inStandardMode(file, schema) : new Database(file, schema)) {
      database = opened;
      for (int i = 0; i < 45; i++) {
        String insert = "INSERT INTO t" + i / 15 + " (k, a, b, v) VALUES (?, ?, ?, ?)";
        database.run(accepted(() -> sql.call(insert, 1)));
      }
      compareAllPairs();
      compareTransaction();
    }
  }

  /** Draws calls until the SQL mode accepts one, and returns it as that mode runs it. */
  private Call accepted(Supplier<Call> draw) throws SQLException {
    for (int i = 0; i < DRAWS_MAX; i++) {
      Optional<Call> call = standard ? database.translate(draw.get()) : Optional.of(draw.get());
      if (call.isPresent()) {
        return call.get();
      }
    }
    throw new AssertionError(context + "\nrefuses all calls like " + draw.get());
  }

  private void compareAllPairs() throws SQLException {
    List<Observed> observed = new ArrayList<>();
    for (int i = 0; i < 70; i++) {
      observed.add(observe(i < 50 ? query() : write()));
    }
    for (int i = 0; i < 40; i++) {
      Call write = write();
      Effects exact = database.effects(write, true);
      if (exact != null && exact.rowCount() > 0) {
        compare(write, exact, observed);
      }
    }
  }

  /** Each step must have the same result after the writes that it needs as after all of them. */
  private void compareTransaction() throws SQLException {
    List<Step> writes = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      Call call = random.nextInt(3) == 0 ? query() : accepted(() -> sql.call(sql.write(), 1));
      SortedSet<Integer> needed = needed(call, writes);
      database.mark();
      for (int earlier : needed) {
        database.run(writes.get(earlier).call());
      }
      Effects effects = database.effects(call, true);
      String result = database.attempt(call);
      database.undo();
      database.mark();
      for (Step earlier : writes) {
        database.run(earlier.call());
      }
      assertThat(result)
          .as("%s%n%s%nneeds %s of %s", context, call, needed, writes)
          .isEqualTo(database.attempt(call));
      database.undo();
      if (effects != null && !effects.changes().isEmpty()) {
        writes.add(new Step(call, effects.changes(), needed));
      }
    }
  }

  private SortedSet<Integer> needed(Call call, List<Step> writes) throws SQLException {
    StatementRanges ranges = database.ranges(call);
    List<KeyRange> reads = new ArrayList<>(ranges.reads(call.rows()));
    // A chosen rowid depends on the whole table.
    ranges.appendedTables(call.rows()).forEach(table -> reads.add(KeyRange.wholeTable(table)));
    SortedSet<Integer> needed = new TreeSet<>();
    for (int i = 0; i < writes.size(); i++) {
      if (Database.overlap(reads, writes.get(i).changes())) {
        needed.add(i);
        needed.addAll(writes.get(i).needed());
      }
    }
    return needed;
  }

  private Call query() throws SQLException {
    return accepted(() -> sql.call(sql.query(), 1));
  }

  private Call write() throws SQLException {
    return accepted(
        () -> sql.call(sql.write(), random.nextInt(8) > 0 ? 1 : random.nextInt(10) > 0 ? 2 : 130));
  }

  private Observed observe(Call call) throws SQLException {
    StatementRanges ranges = database.ranges(call);
    assertThat(ranges.isOpaque()).as("%s%n%s", context, call).isFalse();
    List<List<KeyRange>> reads = new ArrayList<>();
    reads.add(ranges.reads(call.rows()));
    reads.add(ranges.reads(call.rows(), database.writer));
    Effects effects = database.effects(call, random.nextBoolean());
    if (effects != null) {
      reads.add(effects.reads());
    }
    return new Observed(call, database.attempt(call), reads);
  }

  private void compare(Call write, Effects exact, List<Observed> observed) throws SQLException {
    List<List<KeyRange>> forms =
        List.of(
            exact.changes(),
            database.effects(write, false).changes(),
            database.ranges(write).coarseChanges(write.rows()));
    Set<String> written = new HashSet<>();
    exact.changes().forEach(change -> written.add(change.table()));
    database.mark();
    database.run(write);
    for (Observed other : observed) {
      // Which rowid SQLite chooses depends on the whole table, and is no read.
      if (!Collections.disjoint(
          written, database.ranges(other.call()).appendedTables(other.call().rows()))) {
        continue;
      }
      String result = database.attempt(other.call());
      if (result.equals(other.result())) {
        spared += Database.overlap(other.reads().get(1), exact.changes()) ? 0 : 1;
        continue;
      }
      affected++;
      for (List<KeyRange> reads : other.reads()) {
        for (List<KeyRange> changes : forms) {
          if (!Database.overlap(reads, changes)) {
            fail(
                "%s%n%s%nwith the changes %s%nturns %s into %s for%n%s%nwith the reads %s"
                    .formatted(
                        context,
                        write,
                        forms,
                        other.result(),
                        result,
                        other.call(),
                        other.reads()));
          }
        }
      }
    }
    database.undo();
  }
}
