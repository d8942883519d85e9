package dev.lockstep.jdbc.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class TransactionUpgradeTest {
  @Test
  void conflictNamesItsStatementWithoutValues() {
    String sql = "/* ann */ SELECT \"a\" FROM t\n  WHERE b IN ('it''s', 4711, x'ab', $q$pin$q$)";

    assertThat(TransactionUpgrade.withoutLiterals(sql))
        .isEqualTo("SELECT \"a\" FROM t WHERE b IN (?, ?, x?, ?)");
  }
}
