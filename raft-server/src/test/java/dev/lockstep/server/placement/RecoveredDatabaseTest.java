package dev.lockstep.server.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.placement.CopyReport.Flag;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the plans do about a database whose copies have different histories. */
final class RecoveredDatabaseTest {
  private static final String ID = "first";
  private static final DatabaseEntry ENTRY =
      new DatabaseEntry(
          ID,
          "billing",
          DatabaseEntry.State.READY,
          List.of("n1", "n2", "n3"),
          3,
          "",
          new DatabaseEntry.Origin("n1", "", true, true, ""),
          "",
          List.of());
  private static final List<Action> SET_ASIDE = List.of(new Action.SetAside(ID));

  private final Coordinator coordinator = new Coordinator(() -> "unused");

  @Test
  void recoveryIsRecordedAndTheOldLeaderSetsItsCopyAside() {
    NodeReport recovered = leader("n1", "second");
    NodeReport old = leader("n2", ID);

    assertThat(recorded(ENTRY, 0, recovered, old)).containsExactly("second");
    assertThat(plan(ENTRY, old, recovered)).isEqualTo(SET_ASIDE);
    assertThat(plan(ENTRY, recovered, old)).isEmpty();
  }

  @Test
  void catalogAloneRetiresAnOldCopyAndKeepsOthersFromJoiningIt() {
    DatabaseEntry entry = ENTRY.recoveredAs("second");
    NodeReport old = leader("n2", ID, ID);

    assertThat(plan(entry, old)).isEqualTo(SET_ASIDE);
    assertThat(plan(entry, new NodeReport("n3", "", Map.of(), Map.of(), Set.of()), old)).isEmpty();
    assertThat(recorded(entry, 0, old)).isEmpty();
  }

  @Test
  void ofTwoRecoveriesTheRecordedOneStays() {
    DatabaseEntry entry = ENTRY.recoveredAs("second");
    NodeReport second = leader("n1", "second", ID);
    NodeReport rival = leader("n2", "rival", ID);

    assertThat(plan(entry, rival, second)).isEqualTo(SET_ASIDE);
    assertThat(plan(entry, second, rival)).isEmpty();
    assertThat(recorded(entry, 0, second, rival)).doesNotContain("rival");
    assertThat(recorded(entry, Coordinator.SILENCE_MILLIS_MAX, second, rival))
        .doesNotContain("rival");
  }

  @Test
  void otherRecoveryIsRecordedOnceTheRecordedOneStaysAway() {
    DatabaseEntry entry = ENTRY.recoveredAs("second");
    NodeReport rival = leader("n2", "rival", ID);

    assertThat(plan(entry, rival)).isEmpty();
    assertThat(recorded(entry, 0, rival)).isEmpty();
    assertThat(recorded(entry, Coordinator.SILENCE_MILLIS_MAX, rival)).containsExactly("rival");
  }

  private List<String> recorded(DatabaseEntry entry, long millis, NodeReport... reports) {
    NodeChoice choice =
        new NodeChoice(
            catalogOf(entry), new SimulatedGroups(3).members(), new Survey(List.of(reports)));
    return coordinator.next(choice, millis).changes().stream().map(DatabaseEntry::history).toList();
  }

  /** Plans for the node of the first report. */
  private static List<Action> plan(DatabaseEntry entry, NodeReport... reports) {
    return new NodePlan(catalogOf(entry), reports[0], Set.of()).next(new Survey(List.of(reports)));
  }

  private static DatabaseCatalog catalogOf(DatabaseEntry entry) {
    return DatabaseCatalog.EMPTY.with(List.of(entry));
  }

  private static NodeReport leader(String node, String history, String... replaced) {
    CopyReport.Group group = new CopyReport.Group(history, 1, 5, Map.of(node, node), Set.of(node));
    Set<Flag> flags = Set.of(Flag.ADMITTED, Flag.HEALTHY, Flag.LEADS);
    CopyReport copy = new CopyReport(node, ID, "billing", node, flags, group, 9, 0, 0, 100);
    return new NodeReport(node, "", Map.of(ID, copy), Map.of(), Set.of(replaced));
  }
}
