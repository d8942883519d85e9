package dev.lockstep.server.node.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DonorsTest {
  private long now;
  private final Donors<Integer> donors = new Donors<>(() -> now);

  @Test
  void twoMembersThatAgreeAreChosen() throws IOException {
    assertThat(among("xa-a")).containsExactly(1, 3);
  }

  @Test
  void memberThatIsDownIsAwaitedForAWhile() throws IOException {
    assertThatThrownBy(() -> among("-a")).hasMessageContaining("confirms");
    now += Donors.GRACE_NANOS;
    assertThat(among("-a")).contains(1);
  }

  @Test
  void memberThatStartsLateIsCompared() {
    assertThatThrownBy(() -> among("x-")).hasMessageContaining("confirms");
    now += Donors.GRACE_NANOS;
    assertThatThrownBy(() -> among("xa")).hasMessageContaining("differ");
  }

  @Test
  void differenceIsRememberedWhileAMemberIsDown() throws IOException {
    assertThatThrownBy(() -> among("xa")).hasMessageContaining("differ");
    now += Donors.PAUSE_NANOS;
    assertThatThrownBy(() -> among("x-")).hasMessageContaining("differ");
    now += Donors.PAUSE_NANOS;
    assertThat(among("aa")).containsExactly(0, 1);
  }

  @Test
  void retryReusesAComparisonButTheNextRebuildDoesNot() throws IOException {
    among("aa");
    assertThat(among("xa")).containsExactly(0, 1);
    donors.forget();
    assertThatThrownBy(() -> among("xa")).hasMessageContaining("differ");
  }

  /** Each character is a member's content, or a dash if the member is down. */
  private List<Integer> among(String contents) throws IOException {
    return donors.among(
        IntStream.range(0, contents.length()).boxed().toList(),
        (one, other) -> {
          if (contents.charAt(one) == '-' || contents.charAt(other) == '-') {
            throw new IOException("down");
          }
          return contents.charAt(one) == contents.charAt(other);
        });
  }
}
