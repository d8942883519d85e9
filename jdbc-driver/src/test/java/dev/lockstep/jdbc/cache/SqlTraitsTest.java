package dev.lockstep.jdbc.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class SqlTraitsTest {
  @Test
  void cachedTraitsEqualFreshOnes() {
    check("/* a */ select 1; ", true, false, false, false);
    check("SELECT 1; DELETE FROM t", false, false, false, false);
    check("WITH a AS (SELECT 1) delete FROM t", false, false, false, false);
    check("SELECT a FROM t for update", true, true, false, false);
    check("SELECT a_b, LOCKSTEP_LOCK('a')", true, false, true, false);
    check("PRAGMA Foreign_Keys", false, false, false, true);
  }

  @Test
  void lookupDoesNotFillTheCache() {
    SqlTraits first = SqlTraits.of("SELECT 'never prepared'");
    assertThat(SqlTraits.of("SELECT 'never prepared'")).isNotSameAs(first);
  }

  private static void check(String sql, Boolean... expected) {
    for (int i = 0; i < 3; i++) {
      SqlTraits traits = SqlTraits.of(sql);
      assertThat(
              List.of(
                  traits.isSelect(),
                  traits.needsWriter(),
                  traits.namesLocks(),
                  traits.namesForeignKeys()))
          .as(sql)
          .containsExactly(expected);
      SqlTraits.cache(sql);
    }
  }
}
