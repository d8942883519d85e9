package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.lower.value.EnumSql;
import dev.lockstep.sql.runtime.value.EnumType;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A range in the companion index of an enum locks the labels that lie within it. */
final class EnumRangesTest extends TransactionFixture {
  private static final EnumType PRIORITY = new EnumType("priority", List.of("low", "fair", "high"));
  private static final String RANK = EnumSql.sortKey("level", PRIORITY);

  @BeforeEach
  void createTickets() {
    given(
        "CREATE TABLE ticket(id INTEGER PRIMARY KEY, level TEXT)",
        "CREATE INDEX by_level ON ticket(level)",
        "CREATE INDEX by_rank ON ticket(" + RANK + ")",
        "INSERT INTO ticket VALUES (1, 'low'), (2, 'high')");
  }

  /** As texts, the other labels lie below 'low'. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO ticket VALUES (3, 'fair')",
        "UPDATE ticket SET level = 'high' WHERE id = 1",
        "UPDATE ticket SET level = 'low' WHERE id = 2",
        "DELETE FROM ticket WHERE level = 'high'"
      })
  void readerWaitsForAWriteWithinTheRange(String write) throws Exception {
    begin(alice, write);

    String range = RANK + " > " + EnumSql.sortKey("'low'", PRIORITY);
    assertThat(begin(bob).send("SELECT id FROM ticket WHERE " + range).waits()).isTrue();
  }
}
