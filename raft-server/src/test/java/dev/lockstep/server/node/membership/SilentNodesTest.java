package dev.lockstep.server.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class SilentNodesTest {
  private final SilentNodes nodes = new SilentNodes();

  @Test
  void oneQuestionWaitsForASilentNodeUntilItAnswers() {
    nodes.tried("n2", true, 0);
    assertThat(nodes.mayAsk("n2", 1)).isTrue();
    assertThat(nodes.mayAsk("n2", 2)).isFalse();
    assertThat(nodes.mayAsk("n3", 2)).isTrue();

    nodes.tried("n2", false, 3);
    assertThat(nodes.mayAsk("n2", 4)).isTrue();
    assertThat(nodes.mayAsk("n2", 5)).isTrue();
  }

  @Test
  void questionThatNeverEndsDoesNotBlockOthersForGood() {
    nodes.tried("n2", true, 0);
    nodes.mayAsk("n2", 1);
    assertThat(nodes.mayAsk("n2", TimeUnit.MINUTES.toNanos(1))).isTrue();
  }
}
