package dev.lockstep.server.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.placement.SimulatedGroups.Group;
import dev.lockstep.server.placement.SimulatedGroups.Node;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import dev.lockstep.sql.runtime.stored.DatabaseEntry.State;
import dev.lockstep.sql.syntax.DatabaseCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Creates, moves and drops databases while nodes crash, lose their copies, and act on outdated
 * catalogs and surveys. {@code -Dlockstep.placement.seeds=N} runs more cases.
 */
final class PlacementSimulationPropertyTest {
  @Test
  void noIdIsFoundedTwiceAndNoRowIsLost() {
    for (int seed = 0; seed < Integer.getInteger("lockstep.placement.seeds", 60); seed++) {
      try {
        new Run(seed).run();
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }

  private static final class Run {
    private final Random random;
    private final SimulatedGroups world = new SimulatedGroups(6);
    private final List<DatabaseCatalog> log = new ArrayList<>(List.of(DatabaseCatalog.EMPTY));
    private final Map<String, Integer> applied = new HashMap<>();

    /** What each node, and the coordinator, does next in its round. A crash forgets it. */
    private final Map<String, Runnable> continuations = new HashMap<>();

    private Coordinator coordinator = new Coordinator(world::newId);
    private long millis;

    Run(int seed) {
      random = new Random(seed);
    }

    void run() {
      for (int i = 0; i < 3_000; i++) {
        switch (random.nextInt(100)) {
          case 0 -> crash(anyNode());
          case 1, 2 -> administer();
          case 3, 4, 5, 6, 7, 8 -> anyNode().up = true;
          default -> step();
        }
      }
      world.nodes.values().forEach(node -> node.up = true);
      for (int i = 0; i < 200 && !isAtRest(); i++) {
        IntStream.range(0, 100).forEach(each -> step());
      }
      assertThat(isAtRest()).as("%s is reached by %s", catalog().live(), world.survey()).isTrue();
      world.groups.forEach((id, group) -> {
        if (group.acknowledged > 0) {
          assertThat(catalog().withId(id).orElseThrow().problem()).isEmpty();
        }
      });
    }

    private boolean isAtRest() {
      return catalog().live().stream().allMatch(this::isInPlace)
          && world.nodes.values().stream().mapToInt(node -> node.copies.size()).sum()
              == 3 * catalog().live().size();
    }

    private boolean isInPlace(DatabaseEntry entry) {
      Group group = world.groups.get(entry.id());
      return entry.state() == State.READY
          && entry.nodes().get(0).equals(group.leader)
          && group.voters.equals(Set.copyOf(entry.nodes()))
          && entry.nodes().stream().allMatch(node -> world.isIntact(entry.id(), node));
    }

    private void step() {
      millis += 100;
      Node node = anyNode();
      switch (random.nextInt(6)) {
        case 0 ->
            applied.merge(
                node.id, 0, (at, none) -> Math.min(log.size() - 1, at + random.nextInt(20)));
        case 1 ->
            catalog().live().stream()
                .map(DatabaseEntry::id)
                .filter(world.groups::containsKey)
                .forEach(id -> world.advance(id, random));
        case 2 -> resume("coordinator", this::coordinate);
        default -> {
          if (node.up) {
            resume(node.id, () -> reconcile(node));
          }
        }
      }
    }

    private void resume(String who, Runnable newRound) {
      Objects.requireNonNullElse(continuations.remove(who), newRound).run();
    }

    private NodePlan plan(Node node) {
      return new NodePlan(
          log.get(applied.getOrDefault(node.id, 0)), world.report(node), node.founded);
    }

    private void reconcile(Node node) {
      Survey survey = plan(node).needsSurvey() ? world.survey() : Survey.NONE;
      continuations.put(
          node.id,
          () -> {
            List<Action> actions = plan(node).next(survey);
            continuations.put(
                node.id, () -> actions.forEach(action -> world.carryOut(node, action, catalog())));
          });
    }

    private void coordinate() {
      NodeChoice choice = choice();
      coordinator.replaceCopiesAfter(Optional.of(Duration.ofSeconds(2)));
      Coordinator.Decisions decisions = coordinator.next(choice, millis);
      continuations.put(
          "coordinator",
          () -> {
            if (choice.catalog().version() == catalog().version()) {
              store(decisions.changes());
            }
            decisions.actions().forEach(action -> world.carryOut(null, action, catalog()));
          });
    }

    private void crash(Node node) {
      node.up = false;
      node.start = world.newId();
      node.founded.clear();
      continuations.remove(node.id);
      applied.put(node.id, random.nextInt(log.size()));
      if (random.nextBoolean()) {
        node.copies.keySet().removeIf(this::survivesLoss);
      }
      if (random.nextInt(3) == 0) {
        coordinator = new Coordinator(world::newId);
        continuations.remove("coordinator");
      }
    }

    /** No design survives the loss of a majority's disks, unless nothing was promised yet. */
    private boolean survivesLoss(String id) {
      Group group = world.groups.get(id);
      return (group.voters.size() == 1 && !catalog().withId(id).orElseThrow().admitsClients())
          || (group.voters.size() >= (group.leaving == null ? 3 : 4)
              && group.voters.stream().allMatch(voter -> world.isIntact(id, voter)));
    }

    private void administer() {
      String name = "d" + random.nextInt(4);
      List<String> nodes = new ArrayList<>(world.nodes.keySet());
      Collections.shuffle(nodes, random);
      List<String> three = nodes.subList(0, 3);
      CatalogChanges rules = new CatalogChanges("main", choice());
      try {
        store(
            switch (random.nextInt(10)) {
              case 0 -> rules.drop(new DatabaseCommand.Drop(true, name, true));
              case 1 -> rules.evacuate(nodes.get(0));
              case 2, 3, 4 -> rules.move(new DatabaseCommand.Move(name, three));
              case 5 -> rules.move(new DatabaseCommand.Move(name, List.of()));
              default ->
                  rules.create(
                      new DatabaseCommand.Create(
                          true, name, random.nextBoolean() ? three : List.of(), null, null),
                      world.newId(),
                      true);
            });
      } catch (StatementException e) {
        assertThat(e.error().sqlState()).isIn("3D000", "53000", "55000", "55006");
      }
    }

    private void store(List<DatabaseEntry> changes) {
      if (!changes.isEmpty()) {
        log.add(catalog().with(changes));
      }
    }

    private NodeChoice choice() {
      return new NodeChoice(catalog(), world.members(), world.survey());
    }

    private DatabaseCatalog catalog() {
      return log.get(log.size() - 1);
    }

    private Node anyNode() {
      return world.nodes.get("n" + (1 + random.nextInt(world.nodes.size())));
    }
  }
}
