package dev.lockstep.server.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.placement.CopyReport.Flag;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import dev.lockstep.sql.syntax.DatabaseCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Where copies go, given the room on the disks and the nodes that are dead. */
final class CopyPlacementTest {
  private static final long MIB = 1 << 20;
  private static final long DEATH_MILLIS = 600_000;

  private final SimulatedGroups world = new SimulatedGroups(5);
  private final Map<String, Long> roomMebibytes = new HashMap<>();
  private final Set<String> down = new HashSet<>();
  private final Set<String> unhealthy = new HashSet<>();
  private final Set<String> joining = new HashSet<>();

  /** The voters of each database. The first is its leader. Each copy needs 100 MiB. */
  private final Map<String, List<String>> voters = new HashMap<>();

  private DatabaseCatalog catalog = DatabaseCatalog.EMPTY;
  private Coordinator coordinator = newCoordinator();

  @Test
  void moveThatDoesNotFitIsRefusedWithTheFigures() {
    exists("a", "n1");
    roomMebibytes.put("n2", 99L);

    assertThatThrownBy(() -> move("a", "n1", "n2"))
        .hasMessageContaining("n2 has no room for a copy: it needs 100 MiB, and 99 MiB are free")
        .isInstanceOfSatisfying(
            StatementException.class, e -> assertThat(e.error().sqlState()).isEqualTo("53100"));
  }

  @Test
  void copiesOnTheirWayCount() throws Exception {
    exists("a", "n1");
    exists("b", "n1");
    roomMebibytes.put("n2", 150L);
    move("a", "n2");

    assertThatThrownBy(() -> move("b", "n2")).hasMessageContaining("other moves need 100 MiB");
  }

  @Test
  void moveCanBeGivenUpAlthoughTheOldNodesAreFullOrDown() throws Exception {
    exists("a", "n1", "n2", "n3");
    move("a", "n4", "n5");
    roomMebibytes.put("n2", -1L);
    down.add("n3");

    move("a", "n1", "n2", "n3");

    assertThat(wanted("a")).containsExactly("n1", "n2", "n3");
  }

  @Test
  void newDatabaseAvoidsFullNodes() throws Exception {
    roomMebibytes.putAll(Map.of("n1", -1L, "n3", 0L));
    DatabaseCommand.Create create = new DatabaseCommand.Create(false, "a", List.of(), null, null);

    assertThat(rules().create(create, "a", true).get(0).nodes()).containsExactly("n2", "n4", "n5");
    roomMebibytes.putAll(Map.of("n2", 0L, "n4", 0L));
    assertThatThrownBy(() -> rules().create(create, "a", true)).hasMessageContaining("no room");
  }

  @Test
  void nodeJoinsOnlyWhatFitsAndSaysWhyTheRestWaits() throws Exception {
    exists("a", "n1");
    move("a", "n2");
    assertThat(stepsOf("n2")).singleElement().isInstanceOf(Action.Join.class);

    roomMebibytes.put("n2", 50L);

    assertThat(stepsOf("n2")).isEmpty();
    assertThat(choice().room().waitsOf("n2").get("a")).contains("50 MiB are free");
  }

  @Test
  void unfinishedCopyGivesItsRoomBackButNoVoterDoes() throws Exception {
    exists("a", "n1");
    move("a", "n1", "n2");
    joining.add("n2");
    roomMebibytes.put("n2", 5L);
    assertThat(choice().room().releasesOf("n2")).isEmpty();

    move("a", "n1");
    assertThat(choice().room().releasesOf("n2")).containsExactly(new Action.Delete("a", true));

    roomMebibytes.put("n2", 500L);
    move("a", "n1", "n2");
    roomMebibytes.put("n2", -1L);
    assertThat(choice().room().releasesOf("n2")).containsExactly(new Action.Delete("a", true));

    voters.put("a", List.of("n1", "n2"));
    assertThat(choice().room().releasesOf("n2")).isEmpty();
  }

  @Test
  void deadNodeIsReplacedByOneWithRoomAndLeavesOnlyWhenThatVotes() {
    exists("a", "n1", "n2", "n3");
    down.add("n3");
    roomMebibytes.put("n4", 99L);

    round(0);
    round(DEATH_MILLIS - 1);
    assertThat(wanted("a")).contains("n3");
    round(DEATH_MILLIS);
    assertThat(wanted("a")).containsExactlyInAnyOrder("n1", "n2", "n5");
    assertThat(round(DEATH_MILLIS).actions()).isEmpty();

    voters.put("a", List.of("n1", "n2", "n3", "n5"));
    assertThat(removed(round(DEATH_MILLIS))).containsExactly("n3");
  }

  @Test
  void waitBeginsAnewAfterAnAnswerAndUnderANewCoordinator() {
    exists("a", "n1", "n2", "n3");
    down.add("n3");
    round(0);
    down.clear();
    round(1);
    down.add("n3");
    assertThat(round(DEATH_MILLIS).changes()).isEmpty();

    coordinator = newCoordinator();
    assertThat(round(2 * DEATH_MILLIS).changes()).isEmpty();
    assertThat(round(3 * DEATH_MILLIS).changes()).hasSize(1);
  }

  @Test
  void deadNodeStaysWhileNoOtherHasRoom() {
    exists("a", "n1", "n2", "n3");
    down.add("n3");
    roomMebibytes.putAll(Map.of("n4", 9L, "n5", 9L));
    round(0);

    Coordinator.Decisions decisions = round(DEATH_MILLIS);

    assertThat(decisions.changes()).isEmpty();
    assertThat(decisions.waits().get("a")).contains("n4 has no room", "n5 has no room");
  }

  @Test
  void nothingIsReplacedWithoutHealthyMajorityOrWhileTheSettingIsOff() {
    exists("a", "n1", "n2", "n3");
    down.add("n3");
    unhealthy.add("n2");
    round(0);
    assertThat(round(DEATH_MILLIS).changes()).isEmpty();

    unhealthy.clear();
    coordinator.replaceCopiesAfter(Optional.empty());
    assertThat(round(100 * DEATH_MILLIS).changes()).isEmpty();
  }

  @Test
  void nodesThatSetNodesHasNamedStay() throws Exception {
    exists("a", "n1", "n2", "n3");
    move("a", "n1", "n2", "n3");
    down.add("n3");
    round(0);
    round(DEATH_MILLIS);
    assertThat(wanted("a")).contains("n3");

    move("a");
    round(DEATH_MILLIS);
    assertThat(wanted("a")).doesNotContain("n3");
  }

  @Test
  void returnedNodeStaysWhileItsSuccessorIsUnhealthy() {
    exists("a", "n1", "n2", "n3");
    down.add("n3");
    round(0);
    round(DEATH_MILLIS);
    voters.put("a", List.of("n1", "n2", "n3", "n4"));
    down.clear();
    unhealthy.add("n4");

    assertThat(removed(round(DEATH_MILLIS))).isEmpty();
    unhealthy.clear();
    assertThat(removed(round(DEATH_MILLIS))).containsExactly("n3");
  }

  private Coordinator newCoordinator() {
    Coordinator fresh = new Coordinator(world::newId);
    fresh.replaceCopiesAfter(Optional.of(Duration.ofMillis(DEATH_MILLIS)));
    return fresh;
  }

  private void exists(String name, String... nodes) {
    voters.put(name, List.of(nodes));
    DatabaseEntry.Origin origin = new DatabaseEntry.Origin(nodes[0], "", false, true, "");
    catalog =
        catalog.with(
            List.of(
                new DatabaseEntry(
                    name,
                    name,
                    DatabaseEntry.State.READY,
                    List.of(nodes),
                    nodes.length,
                    "",
                    origin,
                    "",
                    List.of())));
  }

  private void move(String name, String... nodes) throws StatementException {
    catalog = catalog.with(rules().move(new DatabaseCommand.Move(name, List.of(nodes))));
  }

  private Coordinator.Decisions round(long millis) {
    Coordinator.Decisions decisions = coordinator.next(choice(), millis);
    catalog = catalog.with(decisions.changes());
    return decisions;
  }

  private static List<String> removed(Coordinator.Decisions decisions) {
    return decisions.actions().stream().map(action -> ((Action.Remove) action).node()).toList();
  }

  private List<String> wanted(String name) {
    return catalog.named(name).orElseThrow().nodes();
  }

  private List<Action> stepsOf(String node) {
    return new NodePlan(catalog, report(node), Set.of()).next(choice().room().surveyFor(node));
  }

  private CatalogChanges rules() {
    return new CatalogChanges("main", choice());
  }

  private NodeChoice choice() {
    List<NodeReport> reports = new ArrayList<>();
    world.nodes.keySet().stream()
        .filter(node -> !down.contains(node))
        .forEach(node -> reports.add(report(node)));
    return new NodeChoice(catalog, world.members(), new Survey(reports));
  }

  /** Returns the report as other nodes read it from the status. */
  private NodeReport report(String node) {
    Map<String, CopyReport> copies = new HashMap<>();
    Map<String, Footprint> footprints = new HashMap<>();
    voters.forEach((id, nodes) -> {
      if (nodes.contains(node) || joining.contains(node)) {
        copies.put(id, copy(id, node, nodes));
        footprints.put(id, Footprint.of(50 * MIB, 40 * MIB, 20 * MIB));
      }
    });
    Map<String, String> status = new HashMap<>(Map.of("node", node));
    new NodeReport(node, "", copies, Map.of(), Set.of())
        .withFootprints(footprints)
        .withRoom(roomMebibytes.getOrDefault(node, 1_000L) * MIB)
        .describe(status);
    return NodeReport.ofStatus(status);
  }

  private CopyReport copy(String id, String node, List<String> nodes) {
    Set<Flag> flags = new HashSet<>(Set.of(Flag.ADMITTED));
    if (node.equals(nodes.get(0))) {
      flags.addAll(Set.of(Flag.LEADS, Flag.SETTLED));
    }
    if (joining.contains(node)) {
      flags.add(Flag.JOINING);
    } else if (!unhealthy.contains(node)) {
      flags.add(Flag.HEALTHY);
    }
    Map<String, String> members =
        nodes.stream().collect(Collectors.toMap(each -> each, each -> each));
    CopyReport.Group group = new CopyReport.Group(id, 1, 5, members, members.keySet());
    return new CopyReport(node, id, id, node, flags, group, 9, 40 * MIB, 0, 100);
  }
}
