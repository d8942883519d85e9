package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** {@code docs/internals/PROTOCOL.md} has all messages, with their codes. */
final class ProtocolPageTest {
  private static final Pattern MESSAGE =
      Pattern.compile("(?:[|,:]\\s|and\\s)(\\d+)\\s`([A-Z][a-z]\\w+)`");

  @Test
  void messagesHaveTheirCodes() throws Exception {
    Map<Integer, String> written = new TreeMap<>();
    Matcher rows = MESSAGE.matcher(Files.readString(Path.of("../docs/internals/PROTOCOL.md")));
    while (rows.find()) {
      written.put(Integer.valueOf(rows.group(1)), rows.group(2).toLowerCase(Locale.ROOT));
    }
    Map<Integer, String> known = new TreeMap<>();
    Arrays.stream(MessageType.values())
        .forEach(
            type -> known.put(type.code(), type.name().replace("_", "").toLowerCase(Locale.ROOT)));
    // The record says what has happened, its type what it is about.
    known.replace(MessageType.TOPOLOGY.code(), "topologychanged");
    assertThat(written).isEqualTo(known);
  }
}
