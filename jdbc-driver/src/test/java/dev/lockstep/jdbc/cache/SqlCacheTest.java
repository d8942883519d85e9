package dev.lockstep.jdbc.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SqlCacheTest {
  private final SqlCache<Integer> cache = new SqlCache<>();

  @Test
  void staysWithinItsLimitAndStillAcceptsNewEntries() {
    String prefix = "x".repeat(1000);
    for (int i = 0; i < 5000; i++) {
      cache.put(prefix + i, i);
      assertThat(cache.get(prefix + i)).isEqualTo(i);
    }
    long kept = IntStream.range(0, 5000).filter(i -> cache.get(prefix + i) != null).count();
    assertThat(kept).isBetween(2L, SqlCache.BYTES_MAX / 2000L);
  }

  @Test
  void largeEntryIsNotCachedAndEvictsNothing() {
    String longSql = "x".repeat(SqlCache.BYTES_MAX);
    cache.put("small", 1);
    cache.put(longSql, 2);
    cache.put("large value", 3, SqlCache.ENTRY_BYTES_MAX);
    assertThat(cache.get("small")).isEqualTo(1);
    assertThat(cache.get(longSql)).isNull();
    assertThat(cache.get("large value")).isNull();
  }
}
