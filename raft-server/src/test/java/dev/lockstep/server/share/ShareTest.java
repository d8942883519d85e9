package dev.lockstep.server.share;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ShareTest {
  private final NodeShares node = new NodeShares();
  private final Share greedy = node.open().of(Resource.READERS);

  @Test
  void soleDatabaseGetsTheWholeLimit() {
    assertThat(greedy.limit(100)).isEqualTo(100);
  }

  @Test
  void greedyDatabaseLeavesTheReservedPart() {
    NodeShares.Account account = node.open();
    Share modest = account.of(Resource.READERS);

    greedy.add(greedy.limit(100));
    assertThat(greedy.used()).isEqualTo(75);
    assertThat(modest.limit(100)).isEqualTo(25);

    greedy.add(-35);
    assertThat(modest.limit(100)).isEqualTo(60);

    account.close();
    assertThat(greedy.limit(100)).isEqualTo(100);
  }

  @Test
  void newDatabaseGetsItsPartOnAFullNode() {
    greedy.add(100);
    assertThat(node.open().of(Resource.READERS).limit(100)).isEqualTo(25);
  }
}
