package dev.lockstep.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PageCacheTest {
  @Test
  void cacheShrinksWithManyDatabasesAndGrowsAgain(@TempDir Path directory) throws Exception {
    PageCache cache = new PageCache();
    try (SqliteWriter writer = SqliteWriter.open(directory.resolve("data.db"))) {
      assertThat(sizeAmong(32, cache, writer)).isEqualTo(-4_096);
      assertThat(sizeAmong(2, cache, writer)).isEqualTo(-32_768);
    }
  }

  private static int sizeAmong(int databases, PageCache cache, SqliteWriter writer)
      throws SQLException {
    cache.shareAmong(() -> databases);
    cache.adjust(writer);
    try (Statement statement = writer.connection().createStatement();
        ResultSet row = statement.executeQuery("PRAGMA cache_size")) {
      return row.getInt(1);
    }
  }
}
