package dev.lockstep.jdbc.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ColumnNamesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '§',
      quoteCharacter = '~',
      value = {
        "SELECT name AS n FROM t                             § name",
        "SELECT window AS w, a AS b FROM t                   § window a",
        "SELECT name n, t.id AS i, other FROM t              § name id -",
        "select main.t.\"the name\" as 'n' from t            § the name",
        "SELECT DISTINCT a AS b, c + 1 AS d FROM t           § a -",
        "SELECT max(a) AS m, (SELECT b AS c FROM u) AS s, d AS e FROM t § - - d",
        "SELECT a IS DISTINCT FROM b AS x, c AS d FROM t     § - c",
        "SELECT a AS b, t.*, c AS d FROM t                   § a - - - c",
        "SELECT *, a AS b FROM t                             § - - a",
        "SELECT t.*, a AS b, u.*, c AS d FROM t, u           § - - - - c",
        "WITH w AS (SELECT a AS b FROM t) SELECT b AS c FROM w § b",
        "SELECT a AS b FROM t UNION SELECT c AS d FROM u     § a",
        "INSERT INTO t SELECT a AS b FROM u RETURNING id AS k § id",
        "SELECT 1; SELECT a AS b FROM t                      § -",
        "VALUES (1)                                          § -",
        "SELECT a AS b                                       § - -",
      })
  void aColumnBehindAnAliasHasItsNameInTheTable(String sql, String names) {
    String[] found = ColumnNames.of(sql, 0, names.strip().split("(?<!the) ", -1).length);
    assertThat(
            Arrays.stream(found)
                .map(name -> name == null ? "-" : name)
                .collect(Collectors.joining(" ")))
        .isEqualTo(names.strip());
  }

  @Test
  void eachStatementOfATextHasItsOwn() {
    String sql = "SELECT a AS b FROM t; SELECT c AS d FROM t";
    assertThat(ColumnNames.of(sql, 1, 1)).containsExactly("c");
    assertThat(ColumnNames.of(sql, 2, 1)).containsExactly((String) null);
  }
}
