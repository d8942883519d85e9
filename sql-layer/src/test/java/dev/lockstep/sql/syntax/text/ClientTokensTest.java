package dev.lockstep.sql.syntax.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClientTokensTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "$$a;\n'b;$$",
        "$a$;\n$$;\n$a$",
        "E'\\';\n\\';\\\\'",
        "ARRAY['];\n',\n';']",
        "1 [a';\nb]"
      })
  void scriptEndsAlikeWholeAndLineByLine(String value) {
    String first = "SELECT " + value;
    String script = first + ";\nSELECT a$$, '\\';\n";
    StreamedTokens stream = StreamedTokens.ofClient();
    long ends = 0;
    for (String line : script.split("(?<=\n)", -1)) {
      ends += stream.read(line).stream().filter(token -> token.isSymbol(line, ';')).count();
    }

    assertThat(ends).isEqualTo(2);
    assertThat(StatementSplitter.split(script)).containsExactly(first, "SELECT a$$, '\\'");
    assertThat(StatementSplitter.endedLength(script.substring(0, script.indexOf('\n')))).isZero();
  }
}
