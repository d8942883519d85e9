package dev.lockstep.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ComparedColumnsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '§',
      quoteCharacter = '~',
      value = {
        "SELECT * FROM t WHERE at > ?                     § 1",
        "SELECT * FROM main.T x WHERE x.\"AT\" >= ? LIMIT ? § 1",
        "SELECT * FROM t WHERE ? <> t.at AND ? < id       § 1",
        "SELECT * FROM t WHERE at IS NOT ? OR id = ?      § 1",
        "SELECT * FROM t WHERE at BETWEEN ? AND ?         § 1 2",
        "SELECT * FROM t WHERE at NOT BETWEEN ? AND ?     § 1 2",
        "SELECT * FROM t WHERE at IN (?, ?) AND id IN (?) § 1 2",
        "SELECT * FROM t WHERE (at, id) > (?, ?)          § 1",
        "SELECT * FROM t WHERE (id, t.at) > (?, ?)        § 2",
        "SELECT * FROM u WHERE at = ?                     § ~~",
        "SELECT ? FROM t WHERE date(at) = ?               § ~~",
        "UPDATE t SET at = ? WHERE at = ?                 § 2",
        "INSERT INTO t(id, at) VALUES (?, ?)              § ~~",
        "INSERT INTO t(at) VALUES (?) ON CONFLICT DO UPDATE SET at = ? WHERE at < ? § 3",
        "DELETE FROM t WHERE at = ?1 OR id = ?            § ~~",
        "DELETE FROM t WHERE at = :at                     § ~~",
      })
  void aParameterIsComparedWithTheColumnBesideIt(String sql, String expected) {
    ComparedColumns compared = ComparedColumns.of(sql);
    String found =
        IntStream.rangeClosed(1, 3)
            .filter(parameter -> compared.isCompared(parameter, "t", "at"))
            .mapToObj(String::valueOf)
            .collect(Collectors.joining(" "));
    assertThat(found).isEqualTo(expected.strip());
  }
}
