package dev.lockstep.sql.runtime.inverted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.function.FunctionFamilies;
import dev.lockstep.sql.runtime.value.LetterCase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TermsTest {
  @Test
  void trigramsOfATextAreThoseOfItsLowerAndUpperCase() {
    assertThat(
            IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
                .filter(letter ->
                    Trigrams.folded(LetterCase.LOWER.apply(letter)) != Trigrams.folded(letter)
                        || Trigrams.folded(LetterCase.UPPER.apply(letter))
                            != Trigrams.folded(letter)))
        .isEmpty();
  }

  /** Stored postings have these terms. With others, searches would miss their rows. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'trigrams', 'Äbcd' | [0,120305134,1307916888]
          'jsonb', '{"a": [1.50, "x", null, true]}' | [0,1556898716,-1348524376,812859858,-1100014381,981809494]
          'jsonb paths', '{"a": 1.5}' | [0,1556898716]
          'array of TEXT', '{a,NULL}', 'array of INTEGER', '{7}' | [0,1169076545,964858786]
          'trigrams', NULL | [0]
          'trigrams', x'616263' | [0,1]
          'trigrams', CAST(x'61e0828062' AS TEXT) | [0,1]
          'jsonb', '{' | [0,1]
          """)
  void termsOfARowNeverChange(String arguments, String terms) throws SQLException {
    try (Connection connection = Connections.memory();
        Statement statement = connection.createStatement()) {
      FunctionFamilies.register(connection, format -> true);
      ResultSet row = statement.executeQuery("SELECT " + TermFamily.OF_ROW + "(" + arguments + ")");

      assertThat(row.next()).isTrue();
      assertThat(row.getString(1)).isEqualTo(terms);
    }
  }
}
