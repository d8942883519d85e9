package dev.lockstep.importer.dumpformat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import org.junit.jupiter.api.Test;

final class PsqlTextTest {
  @Test
  void commentsEndWhereLockstepEndsThem() throws Exception {
    assertThat(PsqlText.of("SELECT 1 -- a\r\\q\r\n, 2 /* b /* c */ // it's\n, 3 -- d"))
        .isEqualTo("SELECT 1 -- a \\q\r\n, 2 /* b / * c */ -- it's\n, 3");
  }

  @Test
  void namesThatPsqlWouldInterpretGetDoubleQuotes() throws Exception {
    assertThat(PsqlText.of("SELECT [a b], [it's], `\\q`, \"\\\"\"\""))
        .isEqualTo("SELECT [a b], \"it's\", \"\\q\", \"\\\"\"\"");
  }

  @Test
  void stringsStayAsTheyAre() throws Exception {
    String sql = "SELECT '/* /*\r\\', E'\\'[', $$ // `\\ $$, tags[1]";
    assertThat(PsqlText.of(sql)).isEqualTo(sql);
  }

  @Test
  void bareBackslashIsRefused() {
    assertThatIOException().isThrownBy(() -> PsqlText.of("SELECT a[\\q]"));
  }
}
