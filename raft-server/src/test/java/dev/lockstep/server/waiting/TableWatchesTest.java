package dev.lockstep.server.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

final class TableWatchesTest {
  private final TableWatches<String> watches = new TableWatches<>();

  @Test
  void writeTriggersItsWatchersOnce() {
    watches.watch("join", Set.of("a", "b"));
    watches.watch("other", Set.of("c"));
    watches.watch("virtual", null);

    assertThat(watches.trigger(Set.of("a"))).containsExactlyInAnyOrder("join", "virtual");
    assertThat(watches.trigger(Set.of("a", "b"))).isEmpty();
  }

  @Test
  void unknownWriteTriggersEvenAWatchWithoutTables() {
    watches.watch("constant", Set.of());

    assertThat(watches.trigger(Set.of("a"))).isEmpty();
    assertThat(watches.trigger(null)).containsExactly("constant");
    assertThat(watches.isEmpty()).isTrue();
  }

  @Test
  void replacedAndCancelledWatchesAreGone() {
    watches.watch("query", Set.of("a"));
    watches.watch("query", Set.of("b"));
    assertThat(watches.trigger(Set.of("a"))).isEmpty();

    watches.cancel("query");
    assertThat(watches.trigger(Set.of("b"))).isEmpty();
  }
}
