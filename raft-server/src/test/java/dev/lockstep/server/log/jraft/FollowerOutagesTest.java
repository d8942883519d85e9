package dev.lockstep.server.log.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What a leader's log says of members that are gone. */
final class FollowerOutagesTest {
  private static final List<String> ALL = List.of("n1", "n2", "n3");
  private static final List<String> TWO = List.of("n1", "n2");

  private final FollowerOutages silent = new FollowerOutages();

  private List<String> poll(List<String> alive, long second) {
    return silent.poll(ALL, alive, TimeUnit.SECONDS.toNanos(second));
  }

  @Test
  void silenceIsToldOnceWhenItHasLastedAndOnceWhenItEnds() {
    assertThat(poll(TWO, 0)).isEmpty();
    assertThat(poll(TWO, 9)).isEmpty();
    assertThat(poll(TWO, 10)).singleElement().asString().startsWith("n3 does not answer");
    assertThat(poll(TWO, 3_600)).isEmpty();
    assertThat(poll(ALL, 3_601)).containsExactly("n3 answers again");
    assertThat(poll(ALL, 3_602)).isEmpty();
  }

  @Test
  void shortSilenceIsNoNews() {
    assertThat(poll(TWO, 0)).isEmpty();
    assertThat(poll(ALL, 9)).isEmpty();
    assertThat(poll(TWO, 11)).isEmpty();
    assertThat(poll(TWO, 20)).isEmpty();
    assertThat(poll(TWO, 21)).hasSize(1);
  }

  @Test
  void memberThatWasRemovedIsForgotten() {
    poll(TWO, 0);
    assertThat(silent.poll(TWO, TWO, TimeUnit.SECONDS.toNanos(60))).isEmpty();
    assertThat(poll(ALL, 61)).isEmpty();
  }
}
