package dev.lockstep.jdbc.value;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.jdbc.BatchParts;
import dev.lockstep.protocol.BoundType;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.StatementCall;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TypedBatchTest {
  private final TypedBatch batch = new TypedBatch();

  @Test
  void aCallEndsWhereATypeChangesButNotAtNull() {
    add(null, BoundType.DATE);
    add(1L, BoundType.INTEGER);
    add(null, BoundType.NONE);
    add("2", BoundType.NONE);

    List<StatementCall> calls = batch.calls("UPDATE t SET a = ? / 2", batch.rows());

    assertThat(calls).extracting(call -> call.parameterRows().size()).containsExactly(3, 1);
    assertThat(calls)
        .extracting(StatementCall::types)
        .containsExactly(List.of(BoundType.INTEGER), List.of());
  }

  @Test
  void stringsDoNotEndACall() {
    add("2026-01-31", BoundType.NONE);
    add("2026-01-31 10:00", BoundType.UNKNOWN);
    add("2026-02-01", BoundType.NONE);

    assertThat(batch.calls("DELETE FROM t WHERE day = ?", batch.rows()))
        .extracting(StatementCall::types)
        .containsExactly(List.of(BoundType.UNKNOWN));
  }

  @Test
  void onlyAPlainInsertStaysOneCall() {
    add(1L, BoundType.INTEGER);
    add(2L, BoundType.BIGINT);

    assertThat(batch.calls("insert into t (a) values (?) RETURNING a", batch.rows())).hasSize(1);
    assertThat(batch.calls("INSERT INTO t VALUES (? / 2)", batch.rows())).hasSize(2);
    assertThat(batch.calls("INSERT INTO t SELECT a / 2 FROM (VALUES (?)) v (a)", batch.rows()))
        .hasSize(2);
  }

  /** Only a batch that would fit one message is atomic in autocommit mode. */
  @Test
  void changingTypesDoNotMakeABatchCountAsLarge() throws SQLException {
    for (int i = 0; i < 2000; i++) {
      add(1L, i % 2 == 0 ? BoundType.INTEGER : BoundType.BIGINT);
    }
    String sql = "UPDATE t SET a = ? -- " + "x".repeat(10_000);

    BatchParts parts = BatchParts.of(batch.calls(sql, batch.rows()), GeneratedKeys.NONE);

    assertThat(parts.all()).hasSize(2);
    assertThat(parts.wouldFitOneMessage()).isTrue();
  }

  private void add(Object value, BoundType type) {
    batch.add(new Object[] {value}, new BoundType[] {type});
  }
}
