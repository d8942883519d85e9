package dev.lockstep.server.node.placement;

import static dev.lockstep.server.node.placement.Stalls.STILL_MILLIS_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.placement.Action;
import dev.lockstep.server.placement.CopyReport;
import dev.lockstep.server.placement.CopyReport.Flag;
import dev.lockstep.server.placement.NodePlan;
import dev.lockstep.server.placement.NodeReport;
import dev.lockstep.server.placement.Survey;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The databases a and b move from n1 to n2, which receives one at a time. */
final class StallsTest {
  private static final DatabaseCatalog CATALOG =
      DatabaseCatalog.EMPTY.with(List.of(moving("a"), moving("b")));
  private static final NodeReport LEADER =
      report("n1", Map.of("a", copy("n1", "a", Flag.LEADS), "b", copy("n1", "b", Flag.LEADS)));

  private final Stalls stalls = new Stalls();

  @Test
  void copyThatCannotBeMadeTakesNoTurn() {
    assertThat(joins(Map.of(), Map.of(), 0)).containsExactly("a");

    stalls.failed("a", "a directory is in the way");
    assertThat(joins(Map.of(), Map.of(), 0)).containsExactly("a", "b");

    stalls.keepFailuresOf(Set.of());
    assertThat(joins(Map.of(), Map.of(), 0)).containsExactly("a");
  }

  @Test
  void downloadKeepsItsTurnOnlyWhileItGetsFurtherThanBefore() {
    Map<String, CopyReport> arriving = Map.of("a", copy("n2", "a", Flag.JOINING));
    long later = STILL_MILLIS_MAX + 1;

    assertThat(joins(arriving, Map.of("a", 10L), 0)).isEmpty();
    assertThat(joins(arriving, Map.of("a", 20L), later)).isEmpty();
    assertThat(joins(arriving, Map.of("a", 0L), later + 1)).isEmpty();
    assertThat(joins(arriving, Map.of("a", 20L), 2 * later)).containsExactly("b");
  }

  private List<String> joins(
      Map<String, CopyReport> copies, Map<String, Long> progress, long millis) {
    NodeReport own = report("n2", copies);
    return new NodePlan(CATALOG, own, Set.of(), stalls.among(progress, millis))
        .next(new Survey(List.of(own, LEADER))).stream()
            .filter(Action.Join.class::isInstance)
            .map(Action::id)
            .toList();
  }

  private static DatabaseEntry moving(String id) {
    return new DatabaseEntry(
        id,
        id,
        DatabaseEntry.State.MOVING,
        List.of("n2"),
        1,
        "",
        new DatabaseEntry.Origin("n1", "", true, true, ""),
        "",
        List.of());
  }

  private static CopyReport copy(String node, String id, Flag flag) {
    CopyReport.Group group = new CopyReport.Group(id, 1, 5, Map.of("n1", "n1"), Set.of("n1"));
    return new CopyReport(node, id, id, node, Set.of(Flag.ADMITTED, flag), group, 9, 0, 0, 100);
  }

  private static NodeReport report(String node, Map<String, CopyReport> copies) {
    return new NodeReport(node, "", copies, Map.of(), Set.of());
  }
}
