package dev.lockstep.server.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Arguments as Java decodes them, beside the bytes that were given. */
final class ArgumentEncodingTest {
  private static final byte[] GIVEN = "java\0Main\0sql\0größe\0".getBytes(StandardCharsets.UTF_8);

  @Test
  void whatWasUnderstoodIsTaken() {
    assertThat(ArgumentEncoding.misread(GIVEN, "sql", "größe")).isEmpty();
  }

  @Test
  void whatTheLocaleDoesNotKnowIsRefused() {
    String inAscii =
        new String("größe".getBytes(StandardCharsets.UTF_8), StandardCharsets.US_ASCII);

    assertThat(ArgumentEncoding.misread(GIVEN, "sql", inAscii))
        .contains(
            "argument 2 was not understood: it is not in UTF-8, or the locale is not: set"
                + " LC_ALL=C.UTF-8");
    assertThat(ArgumentEncoding.misread(new byte[0], "sql", inAscii)).isPresent();
  }

  @Test
  void otherEncodingsAreRefused() {
    byte[] latin = "java\0Main\0größe\0".getBytes(StandardCharsets.ISO_8859_1);

    assertThat(ArgumentEncoding.misread(latin, "gr\uFFFD\uFFFDe")).isPresent();
  }

  @Test
  void whoeverMeansTheReplacementCharacterMayHaveIt() {
    byte[] given = "java\0Main\0\uFFFD\0".getBytes(StandardCharsets.UTF_8);

    assertThat(ArgumentEncoding.misread(given, "\uFFFD")).isEmpty();
  }
}
