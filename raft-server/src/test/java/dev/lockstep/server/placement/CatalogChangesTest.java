package dev.lockstep.server.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import dev.lockstep.sql.syntax.DatabaseCommand;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class CatalogChangesTest {
  private SimulatedGroups world = new SimulatedGroups(6);
  private DatabaseCatalog catalog = DatabaseCatalog.EMPTY;

  @Test
  void copiesAndLeadersSpreadEvenly() throws Exception {
    for (int i = 0; i < 12; i++) {
      create("d" + i);
    }
    for (String node : world.nodes.keySet()) {
      assertThat(catalog.live()).filteredOn(entry -> entry.nodes().contains(node)).hasSize(6);
      assertThat(catalog.live()).filteredOn(entry -> entry.nodes().get(0).equals(node)).hasSize(2);
    }
  }

  @Test
  void fullClusterHasRoomAgainAfterDrop() throws Exception {
    world = new SimulatedGroups(3);
    for (int i = 1; i < NodeChoice.DATABASES_PER_NODE_MAX; i++) {
      create("d" + i);
    }

    assertThatThrownBy(() -> create("more")).hasMessageContaining("the cluster is full");
    assertThatThrownBy(() -> create("more", "n2")).hasMessageContaining("node n2 is full");
    catalog = catalog.with(rules().drop(new DatabaseCommand.Drop(false, "d1", false)));
    assertThat(create("more").nodes()).hasSize(3);
  }

  @Test
  void nodeCannotLeaveDatabaseWithoutLeader() throws Exception {
    DatabaseEntry entry = create("billing", "n1", "n2", "n3");
    catalog = catalog.with(List.of(entry.in(DatabaseEntry.State.READY)));

    assertThatThrownBy(() -> rules().evacuate("n2")).hasMessageContaining("has no leader");
    assertThat(rules().dependingOn("n4")).isEmpty();
  }

  @Test
  void creationStartsOverWithoutItsSilentFounderUnlessItsNodesWereNamed() throws Exception {
    DatabaseEntry free = create("free");
    DatabaseEntry pinned = create("pinned", free.origin().founder());
    world.nodes.get(free.origin().founder()).up = false;
    Coordinator coordinator = new Coordinator(world::newId);

    assertThat(coordinator.next(rules().choice(), 0).changes()).isEmpty();
    catalog =
        catalog.with(coordinator.next(rules().choice(), Coordinator.SILENCE_MILLIS_MAX).changes());

    assertThat(catalog.isDropped(free.id())).isTrue();
    assertThat(catalog.isDropped(pinned.id())).isFalse();
    catalog =
        catalog.with(coordinator.next(rules().choice(), Coordinator.CREATION_MILLIS_MAX).changes());

    assertThat(List.of(free.id(), pinned.id())).allMatch(catalog::isDropped);
    assertThat(catalog.live()).extracting(DatabaseEntry::name).containsExactly("free");
    assertThat(catalog.live().get(0).nodes()).hasSize(3).doesNotContain(free.origin().founder());
  }

  @Test
  void creationWaitsForSilentNodesThatNoOthersCanReplace() throws Exception {
    world = new SimulatedGroups(3);
    DatabaseEntry entry = create("billing");
    world.nodes.get("n2").up = false;
    world.nodes.get("n3").up = false;
    Coordinator coordinator = new Coordinator(world::newId);

    assertThat(coordinator.next(rules().choice(), 0).changes()).isEmpty();
    assertThat(coordinator.next(rules().choice(), Coordinator.SILENCE_MILLIS_MAX).changes())
        .isEmpty();
    catalog =
        catalog.with(coordinator.next(rules().choice(), Coordinator.CREATION_MILLIS_MAX).changes());

    assertThat(catalog.isDropped(entry.id())).isTrue();
    assertThat(catalog.lastTombstone("billing").orElseThrow().problem())
        .contains("does not answer", "too few nodes");
  }

  @Test
  void statusesShowTheProgressOfMove() throws Exception {
    DatabaseEntry entry = create("billing", "n1");
    catalog = catalog.with(List.of(entry.movingTo(List.of("n2"), 1, "")));
    CopyReport.Group group =
        new CopyReport.Group(entry.id(), 1, 5, Map.of("n1", "a", "n2", "b"), Set.of("n1"));

    assertThat(
            DatabaseSummary.ofStatuses(
                List.of(
                    status(
                        new CopyReport(
                            "n1",
                            entry.id(),
                            "billing",
                            "a",
                            Set.of(CopyReport.Flag.LEADS),
                            group,
                            9,
                            700,
                            0,
                            100)),
                    status(
                        new CopyReport(
                            "n2", entry.id(), "billing", "b", Set.of(), group, 0, 4, 0, 41)))))
        .containsExactly(
            new DatabaseSummary(
                "billing",
                entry.id(),
                "moving",
                List.of("n1", "n2"),
                List.of("n2"),
                "n1",
                700,
                "n1 to n2",
                41));
  }

  @Test
  void intactCopyStaysWhileTheWantedOneIsUnhealthy() throws Exception {
    DatabaseEntry entry = create("billing", "n1", "n2");
    catalog = catalog.with(List.of(entry.movingTo(List.of("n2"), 1, "")));
    NodeReport leader = voter("n1", entry, CopyReport.Flag.LEADS, CopyReport.Flag.HEALTHY);
    Coordinator coordinator = new Coordinator(world::newId);

    assertThat(coordinator.next(choice(leader, voter("n2", entry)), 0).actions()).isEmpty();
    assertThat(
            coordinator
                .next(choice(leader, voter("n2", entry, CopyReport.Flag.HEALTHY)), 0)
                .actions())
        .containsExactly(new Action.Remove(entry.id(), leader.copies().get(entry.id()), "n1"));
  }

  @Test
  void moveWaitsForAWantedNodeThatRejoinsBeforeItHasACopy() throws Exception {
    DatabaseEntry entry = create("billing", "n1", "n2");
    catalog = catalog.with(List.of(entry.movingTo(List.of("n2", "n3"), 2, "")));
    world.nodes.remove("n3");
    NodeChoice choice = choice(voter("n1", entry, CopyReport.Flag.LEADS), voter("n2", entry));
    Coordinator coordinator = new Coordinator(world::newId);

    assertThat(coordinator.next(choice, 0).changes()).isEmpty();
    assertThat(coordinator.next(choice, Coordinator.RETURN_MILLIS_MAX).changes().get(0).nodes())
        .containsExactlyInAnyOrder("n1", "n2");
  }

  @Test
  void catalogThatWasSetBackKeepsAnAdmittedDatabase() throws Exception {
    DatabaseEntry entry = create("billing", "n1", "n2");
    NodeChoice choice = choice(voter("n2", entry, CopyReport.Flag.ADMITTED));

    assertThat(new Coordinator(world::newId).next(choice, 0).changes())
        .containsExactly(entry.in(DatabaseEntry.State.READY));
  }

  @Test
  void nameOfAnUnlistedCopyIsNotGivenAgain() throws Exception {
    DatabaseEntry entry = create("billing", "n1", "n2");
    catalog = DatabaseCatalog.EMPTY;
    CatalogChanges rules =
        new CatalogChanges(
            "main",
            choice(voter("n2", entry), new NodeReport("n3", "", Map.of(), Map.of(), Set.of())));
    DatabaseCommand.Create again =
        new DatabaseCommand.Create(false, "billing", List.of("n3"), null, null);

    assertThatThrownBy(() -> rules.create(again, world.newId(), true))
        .hasMessageContaining("node n2 has a copy");
  }

  /** Reports a copy in a group of n1 and n2. */
  private static NodeReport voter(String node, DatabaseEntry entry, CopyReport.Flag... flags) {
    Map<String, String> members = Map.of("n1", "a", "n2", "b");
    CopyReport.Group group = new CopyReport.Group(entry.id(), 1, 5, members, members.keySet());
    CopyReport copy =
        new CopyReport(
            node,
            entry.id(),
            entry.name(),
            members.get(node),
            Set.of(flags),
            group,
            9,
            700,
            0,
            100);
    return new NodeReport(node, "", Map.of(entry.id(), copy), Map.of(), Set.of());
  }

  private NodeChoice choice(NodeReport... reports) {
    return new NodeChoice(catalog, world.members(), new Survey(List.of(reports)));
  }

  private Map<String, String> status(CopyReport copy) {
    Map<String, String> status = new HashMap<>(Map.of("node", copy.node()));
    new NodeReport(copy.node(), "", Map.of(copy.id(), copy), Map.of(), Set.of()).describe(status);
    DatabaseSummary.describe(catalog, status);
    return status;
  }

  private DatabaseEntry create(String name, String... nodes) throws StatementException {
    catalog =
        catalog.with(
            rules()
                .create(
                    new DatabaseCommand.Create(false, name, List.of(nodes), null, null),
                    world.newId(),
                    true));
    return catalog.named(name).orElseThrow();
  }

  private CatalogChanges rules() {
    return new CatalogChanges("main", new NodeChoice(catalog, world.members(), world.survey()));
  }
}
