package dev.lockstep.sql.runtime.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

final class LetterCaseTest {
  /** The checksum is that of towupper and towlower in glibc 2.36, which has Unicode 14. */
  @Test
  void mappingsNeverChange() {
    int[] letters = IntStream.range(0, 0x20000).filter(c -> c < 0xD800 || c > 0xDFFF).toArray();
    String all = new String(letters, 0, letters.length);
    CRC32 checksum = new CRC32();

    checksum.update(LetterCase.UPPER.apply(all).getBytes(StandardCharsets.UTF_8));
    checksum.update(LetterCase.LOWER.apply(all).getBytes(StandardCharsets.UTF_8));

    assertThat(checksum.getValue()).isEqualTo(225568936L);
  }
}
