package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SubqueriesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE t SET note = 'where', a = (SELECT max(v) FROM u) WHERE id = 1",
        "UPDATE t SET a = (SELECT sum(v) FILTER (WHERE v > 0) FROM u) WHERE id = 1",
        "UPDATE t SET déwhere = (SELECT max(v) FROM u) WHERE id = 1",
        "UPDATE t SET a = (SELECT édelete FROM u)"
      })
  void subqueryThatGivesAValueIsFound(String update) {
    assertThat(Subqueries.areIn(Subqueries.beforeWhere(update))).isTrue();
  }

  @Test
  void subqueryThatOnlyPicksRowsIsCutOff() {
    assertThat(Subqueries.beforeWhere("UPDATE t SET a = (1) WHERE id IN (SELECT id FROM u)"))
        .isEqualTo("UPDATE t SET a = (1) ");
  }
}
