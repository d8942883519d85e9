package dev.lockstep.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cost of analysing long texts, counted in SQLite's checks for cancellation. */
@Tag("slow")
final class LongTextTest {
  @TempDir Path directory;
  private SqliteWriter writer;
  private StatementAnalyzer analyzer;

  @BeforeEach
  void open() throws Exception {
    Path file = directory.resolve("data.db");
    writer = SqliteWriter.open(file);
    writer.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, x TEXT)");
    writer.execute("CREATE VIRTUAL TABLE ft USING fts5(body)");
    analyzer = StatementAnalyzer.open(file);
  }

  @AfterEach
  void close() throws Exception {
    analyzer.close();
    writer.close();
  }

  private long looks(String text) throws Exception {
    AtomicLong looks = new AtomicLong();
    try {
      analyzer.analyze(
          text,
          () -> {
            looks.incrementAndGet();
            return 1;
          });
    } catch (StatementException e) {
      assertThat(e.isGivenUp()).isFalse();
    }
    return looks.get();
  }

  private void growsWithItsLength(IntFunction<String> text, int size) throws Exception {
    long begun = System.nanoTime();
    long small = looks(text.apply(size / 10));
    long middle = System.nanoTime();
    long large = looks(text.apply(size));
    System.out.printf(
        "%s…: %d looks in %d ms, %d in %d ms%n",
        text.apply(10).substring(0, 12),
        small,
        (middle - begun) / 1_000_000,
        large,
        (System.nanoTime() - middle) / 1_000_000);

    assertThat(large).isLessThanOrEqualTo(12 * small);
  }

  private static String repeated(int count, IntFunction<String> piece) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < count; i++) {
      text.append(piece.apply(i));
    }
    return text.toString();
  }

  @Test
  void definitionsTakeTimeInProportionToTheirNumber() throws Exception {
    growsWithItsLength(
        count ->
            repeated(
                count / 2,
                i -> "CREATE TABLE a" + i + "(b, c); CREATE INDEX i" + i + " ON a" + i + "(b);"),
        10_000);
  }

  @Test
  void definitionsAndRowsTakeTimeInProportionToTheirNumber() throws Exception {
    growsWithItsLength(
        count ->
            repeated(
                count / 2, i -> "CREATE TABLE a_" + i + "(b); INSERT INTO a_" + i + " VALUES (1);"),
        10_000);
  }

  @Test
  void nestedFunctionsAreReadOnce() throws Exception {
    int depth = 150_000;
    String text =
        "CREATE TABLE n(a CHECK (" + "date(".repeat(depth) + "a" + ")".repeat(depth) + "))";
    long begun = System.nanoTime();
    StatementException refused =
        catchThrowableOfType(StatementException.class, () -> analyzer.analyze(text));

    assertThat(refused.error().message()).contains("Recursion limit");
    // A quadratic analysis would take minutes.
    assertThat(System.nanoTime() - begun).isLessThan(30_000_000_000L);
  }

  @Test
  void analysisEndsWhenNobodyWaitsAnyMore() throws Exception {
    String text = repeated(10_000, i -> "CREATE TABLE a" + i + "(b, c);");
    AtomicLong looks = new AtomicLong();
    StatementException given =
        catchThrowableOfType(
            StatementException.class,
            () -> analyzer.analyze(text, () -> 20 - looks.incrementAndGet()));

    assertThat(given.isGivenUp()).isTrue();
    assertThat(given.error().sqlState()).isEqualTo("57014");
    assertThat(looks.get()).isLessThan(30);
    assertThat(analyzer.analyze("SELECT * FROM t").writes()).isFalse();
  }

  @Test
  void longTextsLeaveRoomForShortOnes() throws Exception {
    CountDownLatch begun = new CountDownLatch(2);
    CountDownLatch go = new CountDownLatch(1);
    String filler = " ".repeat(20_000);
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      String text = "CREATE TABLE a" + i + "(b); CREATE TABLE b" + i + "(c);" + filler;
      Thread thread =
          new Thread(() -> {
            try {
              analyzer.analyze(text, holding(begun, go));
            } catch (Exception e) {
              throw new IllegalStateException(e);
            }
          });
      thread.start();
      threads.add(thread);
    }
    begun.await();

    assertThat(analyzer.analyze("SELECT x FROM t").writes()).isFalse();
    go.countDown();
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /**
   * Blocks the analysing thread at its first check for cancellation after it has got a connection.
   */
  private static Cancellation holding(CountDownLatch begun, CountDownLatch go) {
    return () -> {
      if (StackWalker.getInstance()
          .walk(frames -> frames.anyMatch(f -> f.getClassName().endsWith("TextAnalysis")))) {
        begun.countDown();
        try {
          go.await();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
      return 1;
    };
  }
}
