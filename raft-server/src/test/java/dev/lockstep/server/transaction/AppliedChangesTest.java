package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.transaction.range.AppliedChanges;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.StatementRanges;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AppliedChangesTest {
  @Test
  void smallEntriesWithManyRangesAreEvicted() throws SQLException {
    AppliedChanges applied = new AppliedChanges();
    List<KeyRange> rows = Collections.nCopies(1_000, KeyRange.wholeTable("t"));
    for (int index = 1; index <= 500; index++) {
      applied.add(
          index,
          TestReplica.execute(index, "DELETE FROM t"),
          100,
          new AppliedChanges.Captured(rows, rows, index - 1));
    }

    assertThat(applied.between(499, 500, sql -> StatementRanges.OPAQUE)).isEqualTo(rows);
    assertThat(applied.between(0, 1, sql -> StatementRanges.OPAQUE))
        .containsExactly(KeyRange.EVERYTHING);
  }
}
