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
  void namesStringsAndCommentsAreNoKeywords() {
    check(
        "WITH a AS (SELECT updated_at, deleted FROM t) SELECT * FROM a", true, false, false, false);
    check("WITH replace AS (SELECT 'insert') VALUES (1)", true, false, false, false);
    check("WITH a AS (SELECT 1) REPLACE INTO t SELECT * FROM a", false, false, false, false);
    check("SELECT ';', 'for update', 'nextval'; -- done", true, false, false, false);
    check("SELECT a FROM t FOR /* now */ UPDATE", true, true, false, false);
    check("SELECT `nextval`('s')", true, true, false, false);
    check("SELECT 'lockstep_lock(1)', lockstep_lock FROM t", true, false, false, false);
    check("SELECT NEXT VALUE FOR s", true, true, false, false);
  }

  @Test
  void definitionsAreRecognizedByTheirTokens() {
    SqlTraits drop = SqlTraits.of("SELECT 1; drop /* a */ table if /* b */ exists t");
    SqlTraits text = SqlTraits.of("INSERT INTO log VALUES ('DROP TABLE IF EXISTS t')");

    assertThat(List.of(drop.changesSchema(), drop.dropsTable(), drop.isConditional()))
        .containsOnly(true);
    assertThat(List.of(text.changesSchema(), text.dropsTable(), text.isConditional()))
        .containsOnly(false);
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
