package dev.lockstep.server.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** A repeated restore waits for the creation that an interrupted one has begun. */
final class PendingCreationTest {
  private static final Map<String, String> CREATING = billing("creating");

  @Test
  void waitsUntilTheDatabaseIsCreatedOrGone() throws IOException {
    for (Map<String, String> end : List.of(billing("ready"), Map.<String, String>of())) {
      Queue<Map<String, String>> answers = new ArrayDeque<>(List.of(CREATING, end));

      new PendingCreation("billing").awaitEnd(CREATING, answers::remove);

      assertThat(answers).isEmpty();
    }
  }

  @Test
  void doesNotWaitForAnotherDatabase() throws IOException {
    Queue<Map<String, String>> answers = new ArrayDeque<>(List.of(billing("ready")));

    new PendingCreation("wiki").awaitEnd(CREATING, answers::remove);

    assertThat(answers).hasSize(1);
  }

  private static Map<String, String> billing(String state) {
    return Map.of("placement.database.billing", "7 " + state + " n1,n2,n3");
  }
}
