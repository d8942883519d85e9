package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ServerPush.FeedMoved;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class FeedProgressTest {
  private final FeedProgress progress = new FeedProgress();

  @Test
  void onlyTheFeedThatHasChangedMoves() {
    progress.redefined(5, Map.of("a", 100L, "b", 200L));
    progress.advanced(6, Map.of("a", 101L, "b", 200L));
    progress.advanced(7, Map.of("a", 101L, "b", 200L));

    assertThat(progress.of("a")).isEqualTo(new FeedMoved(6, 5));
    assertThat(progress.of("b")).isEqualTo(new FeedMoved(5, 5));
  }

  @Test
  void definitionMovesKeptAndDroppedFeeds() {
    progress.redefined(5, Map.of("kept", 100L, "dropped", 200L));
    progress.redefined(6, Map.of("kept", 100L));

    assertThat(progress.of("kept")).isEqualTo(new FeedMoved(6, 6));
    assertThat(progress.of("dropped")).isEqualTo(new FeedMoved(6, 6));
  }

  @Test
  void positionOfAFailedCommitCountsWhenItIsUsedAgain() {
    progress.redefined(5, Map.of("a", 100L));
    progress.advanced(6, Map.of("a", 101L));
    progress.advanced(6, Map.of("a", 100L));
    progress.advanced(7, Map.of("a", 101L));

    assertThat(progress.of("a").changeIndex()).isEqualTo(7);
  }
}
