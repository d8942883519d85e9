package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class NoticeTest {

  @Test
  void warningAndNoticesAreToldApart() {
    Notice lines = new Notice("00000", "one\ntwo");
    Notice empty = new Notice("U0001", "");
    String notices = Notice.join(lines.text(), empty.text());

    assertThat(Notice.split(notices)).containsExactly(lines, empty);
    assertThat(Notice.split(Notice.join("mind", notices)))
        .containsExactly(new Notice("01000", "mind"), lines, empty);
    assertThat(Notice.split("")).isEmpty();
  }
}
