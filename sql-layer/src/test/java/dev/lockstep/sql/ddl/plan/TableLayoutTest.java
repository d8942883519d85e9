package dev.lockstep.sql.ddl.plan;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A definition is replaced in place only by one that fits the stored rows and indexes. */
final class TableLayoutTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "(a INT PRIMARY KEY, b UNIQUE)",
        "(a INTEGER PRIMARY KEY, b)",
        "(a INTEGER PRIMARY KEY, b UNIQUE COLLATE NOCASE)",
        "(b UNIQUE, a INTEGER PRIMARY KEY)",
        "(a INTEGER PRIMARY KEY, b UNIQUE) WITHOUT ROWID"
      })
  void anotherLayoutIsRefused(String columns) {
    TableDefinition table =
        new TableDefinition("t", "CREATE TABLE t (a INTEGER PRIMARY KEY, b UNIQUE)");

    assertThatThrownBy(() -> table.replacedBy("CREATE TABLE t " + columns))
        .hasMessageContaining("does not fit its rows");
  }
}
