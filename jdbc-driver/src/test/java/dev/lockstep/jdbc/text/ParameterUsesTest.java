package dev.lockstep.jdbc.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ParameterUsesTest {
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
    ParameterUses uses = ParameterUses.of(sql);
    String found =
        IntStream.rangeClosed(1, 3)
            .filter(parameter -> uses.isCompared(parameter, "t", "at"))
            .mapToObj(String::valueOf)
            .collect(Collectors.joining(" "));
    assertThat(found).isEqualTo(expected.strip());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '§',
      quoteCharacter = '~',
      value = {
        "UPDATE t SET a = a + ?, b = ? WHERE c = ?     § 1",
        "SELECT ? * a, a / ?, a % ? FROM t             § 1 2 3",
        "SELECT a FROM t WHERE a > ?-? AND b = -?      § 1 2 3",
        "SELECT a + ? || b, a || ? + 1 FROM t          § ~~",
        "SELECT ? -> a, a -> ? + 1, a ->> ? + 1 FROM t § ~~",
        "SELECT a + ? COLLATE nocase, 1 + f(?) FROM t  § ~~",
        "UPDATE t SET a = /* + */ ? -- a               § ~~",
        "SELECT ? '+'                                  § ~~",
        "UPDATE t SET b = ?1, a = a + ?1               § ~~",
      })
  void anOperandOfArithmeticIsRecognized(String sql, String expected) {
    String found =
        IntStream.rangeClosed(1, 3)
            .filter(ParameterUses.of(sql)::isArithmeticOperand)
            .mapToObj(String::valueOf)
            .collect(Collectors.joining(" "));

    assertThat(found).isEqualTo(expected.strip());
  }
}
