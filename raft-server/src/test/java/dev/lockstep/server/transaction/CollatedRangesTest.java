package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A range in a collation of ICU locks the texts that lie within it in that order. */
final class CollatedRangesTest extends TransactionFixture {
  private static final String RANGE =
      "SELECT id FROM guest WHERE lockstep_collation_key(name, 'de') BETWEEN"
          + " lockstep_collation_key('a', 'de') AND lockstep_collation_key('c', 'de')";

  @BeforeEach
  void createGuests() {
    given(
        "CREATE TABLE guest(id INTEGER PRIMARY KEY, name TEXT UNIQUE, town TEXT)",
        "CREATE INDEX by_town ON guest(town, lockstep_collation_key(name, 'de'))",
        "CREATE INDEX sorted ON guest(lockstep_collation_key(name, 'de'))",
        "INSERT INTO guest VALUES (1, 'Berg', 'Ulm'), (2, 'Zimmer', 'Zug')");
  }

  /** By code point, all these names lie outside the range. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO guest VALUES (3, 'Ärger', 'Kiel')",
        "UPDATE guest SET name = 'Adler' WHERE id = 2",
        "UPDATE guest SET name = 'Otto' WHERE id = 1",
        "DELETE FROM guest WHERE name = 'Berg'"
      })
  void readerWaitsForAWriteWithinTheRange(String write) throws Exception {
    begin(alice, write);

    assertThat(begin(bob).send(RANGE).waits()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "name = 'Berg'",
        "town = 'Ulm' ORDER BY lockstep_collation_key(name, 'de')",
        "town = 'Ulm' AND lockstep_collation_key(name, 'de') > lockstep_collation_key('a', 'de')"
      })
  void searchForEqualTextsPassesOtherRows(String condition) throws Exception {
    begin(alice, "INSERT INTO guest VALUES (3, 'Otto', 'Kiel')");

    assertThat(rowsOf(begin(bob).step("SELECT id FROM guest WHERE " + condition)))
        .containsExactly("1");
  }
}
