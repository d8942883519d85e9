package dev.lockstep.server.log.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Set;

/** The threads that members start after this object was created. */
final class EngineThreads {
  private static final String NAMES =
      "(?i)(jraft|lockstep|rpc|raft|append-|readonly|read-index|default|shop).*";

  /** The pools that SOFAJRaft never ends. See docs/internals/CONSENSUS.md. */
  private static final String SHARED =
      "(JRaft-(Group|Group-Default|Internal-Closure|Rpc-Closure|Closure)-Executor"
          + "|Append-Entries-Thread).*";

  private final Set<Thread> before = Thread.getAllStackTraces().keySet();

  void awaitEnd() {
    await()
        .atMost(LogCluster.PATIENCE)
        .untilAsserted(() ->
            assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> !before.contains(thread))
                .extracting(Thread::getName)
                .filteredOn(name -> name.matches(NAMES) && !name.matches(SHARED))
                .as("threads that are left")
                .isEmpty());
  }
}
