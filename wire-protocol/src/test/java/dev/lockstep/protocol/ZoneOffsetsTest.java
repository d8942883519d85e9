package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ZoneOffsetsTest {
  @Test
  void allZonesAnswerAsBeforeWhenTheyWereSent() {
    for (String id : ZoneId.getAvailableZoneIds()) {
      ZoneOffsets sent = ZoneOffsets.of(ZoneId.of(id));
      ZoneOffsets zone = sent == null ? null : ZoneOffsets.parse(sent.toText());
      ZoneRules rules = ZoneId.of(id).getRules();
      // Every 20 days and 7 minutes.
      for (long second = 0; second <= ZoneOffsets.LAST_SECOND; second += 1_728_420) {
        assertThat(zone == null ? 0 : zone.at(second))
            .as("%s at %d", id, second)
            .isEqualTo(rules.getOffset(Instant.ofEpochSecond(second)).getTotalSeconds());
      }
    }
  }

  @Test
  void completeZonesKnowAllYears() {
    for (String id :
        List.of(
            "Europe/Berlin",
            "America/Los_Angeles",
            "Australia/Lord_Howe",
            "America/Sao_Paulo",
            "Asia/Kathmandu",
            "Africa/Monrovia")) {
      ZoneOffsets zone = ZoneOffsets.parse(ZoneOffsets.ofAllYears(ZoneId.of(id)).toText());
      ZoneRules rules = ZoneId.of(id).getRules();
      ZoneOffsetTransition change = rules.nextTransition(Instant.parse("0001-01-01T00:00:00Z"));
      for (;
          change != null && change.getDateTimeAfter().getYear() < 2500;
          change = rules.nextTransition(change.getInstant())) {
        long second = change.toEpochSecond();
        assertThat(List.of(zone.at(second - 1), zone.at(second)))
            .as("%s: %s", id, change)
            .containsExactly(
                change.getOffsetBefore().getTotalSeconds(),
                change.getOffsetAfter().getTotalSeconds());
      }
    }
  }

  @Test
  void everyCompleteZoneCanBeSent() {
    Instant summer = Instant.parse("2060-07-01T00:00:00Z");
    for (String id : ZoneId.getAvailableZoneIds()) {
      ZoneOffsets zone = ZoneOffsets.ofAllYears(ZoneId.of(id));
      assertThat(zone == null ? 0 : ZoneOffsets.parse(zone.toText()).at(summer.getEpochSecond()))
          .as(id)
          .isEqualTo(ZoneId.of(id).getRules().getOffset(summer).getTotalSeconds());
    }
  }

  @Test
  void completeZoneKeepsItsBytes() {
    assertThat(ZoneOffsets.ofAllYears(ZoneId.of("+02")).toText()).isEqualTo(bytes(0, 8, 0));
    assertRefused(bytes(0, 8, 1, 0, 8), "out of order");
    assertRefused(bytes(0, 96, 0), "a day or more");
  }

  @Test
  void clocksChangeInTheVerySecond() {
    ZoneOffsets berlin = ZoneOffsets.of(ZoneId.of("Europe/Berlin"));
    long summer = Instant.parse("2026-03-29T01:00:00Z").getEpochSecond();

    assertThat(berlin.at(summer - 1)).isEqualTo(3_600);
    assertThat(berlin.at(summer)).isEqualTo(7_200);
  }

  @Test
  void zonesThatAreAlwaysUtcNeedNoWords() {
    assertThat(ZoneOffsets.of(ZoneId.of("UTC"))).isNull();
    assertThat(ZoneOffsets.of(ZoneOffset.UTC)).isNull();
    assertThat(ZoneOffsets.of(ZoneId.of("+05:30")).at(0)).isEqualTo(19_800);
  }

  @Test
  void whatMakesNoSenseIsRefused() {
    assertRefused("?", "Base64");
    assertRefused(bytes(60, 2), "expected");
    assertRefused(bytes(60, 2, 0, 9), "after the end");
    assertRefused(bytes(60, 2, 2, 1, 2, 0, 2), "at once");
    assertRefused(bytes(0x80, 0xA3, 5, 2, 0), "a day or more");
    assertRefused(bytes(0xFF, 0xFF, 0x7F, 2, 0), "unit");
  }

  private static String bytes(int... values) {
    byte[] bytes = new byte[values.length];
    for (int i = 0; i < values.length; i++) {
      bytes[i] = (byte) values[i];
    }
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static void assertRefused(String text, String why) {
    assertThatThrownBy(() -> ZoneOffsets.parse(text))
        .isInstanceOf(ProtocolException.class)
        .hasMessageContaining(why);
  }
}
