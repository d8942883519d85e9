package dev.lockstep.sql.runtime.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReaderCacheTest {
  private final CacheBudget budget = new CacheBudget(60L << 20);
  private Path file;

  @BeforeEach
  void createFile(@TempDir Path directory) throws SQLException {
    file = directory.resolve("data.db");
    try (Connection writer = Connections.writer(file);
        Statement statement = writer.createStatement()) {
      statement.execute("CREATE TABLE t (a)");
    }
  }

  @Test
  void readersComeToEqualPartsWithoutExceedingTheBudget() throws SQLException {
    try (SqliteReader first = SqliteReader.open(file, budget);
        SqliteReader second = SqliteReader.open(file, budget)) {
      assertThat(cacheMib(first)).isEqualTo(4 + 30);
      assertThat(cacheMib(second)).isEqualTo(4 + 30);

      try (SqliteReader third = SqliteReader.open(file, budget)) {
        assertThat(cacheMib(third)).isEqualTo(4);
        assertThat(cacheMib(first)).isEqualTo(4 + 20);
        assertThat(cacheMib(third)).isEqualTo(4 + 10);
        assertThat(cacheMib(second)).isEqualTo(4 + 20);
        assertThat(cacheMib(third)).isEqualTo(4 + 20);
      }

      assertThat(cacheMib(first)).isEqualTo(4 + 30);
      assertThat(cacheMib(second)).isEqualTo(4 + 30);
    }
  }

  @Test
  void oneReaderGetsABoundedPartOfAHugeBudget() throws SQLException {
    try (SqliteReader reader = SqliteReader.open(file, new CacheBudget(1L << 50))) {
      assertThat(cacheMib(reader)).isEqualTo(4 + 128);
    }
  }

  @Test
  void manySlowSnapshotsWearAReaderButOneLongPauseDoesNot() throws SQLException {
    try (Connection connection = Connections.reader(file)) {
      ReaderCache cache = new ReaderCache(connection, budget);
      cache.began(5_000_000_000L);
      for (int i = 0; i < 100_000; i++) {
        cache.began(20_000);
      }
      assertThat(cache.isWorn()).isFalse();

      for (int i = 0; i < 1_000; i++) {
        cache.began(200_000);
      }
      assertThat(cache.isWorn()).isTrue();
    }
  }

  private static long cacheMib(SqliteReader reader) throws SQLException {
    reader.begin();
    long kib = -Stepping.queryLong(reader.prepare("SELECT * FROM pragma_cache_size"));
    reader.end();
    return kib >> 10;
  }
}
