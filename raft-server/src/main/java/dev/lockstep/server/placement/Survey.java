package dev.lockstep.server.placement;

import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The reports of the nodes that have answered. They were not made at the same instant.
 *
 * @param replaced the histories of which any node knows that a recovery has replaced them
 */
public record Survey(List<NodeReport> reports, Set<String> replaced) {
  public static final Survey NONE = new Survey(List.of());

  public Survey(List<NodeReport> reports) {
    this(reports, replacedIn(reports));
  }

  /** Returns the histories that these reports show to be replaced. */
  public static Set<String> replacedIn(List<NodeReport> reports) {
    Set<String> replaced = new HashSet<>();
    for (NodeReport report : reports) {
      replaced.addAll(report.replaced());
      // All recoveries descend from the first history, also those that an older version has made.
      report.copies().values().stream()
          .filter(copy -> copy.hasStarted() && !copy.history().equals(copy.id()))
          .forEach(copy -> replaced.add(copy.id()));
    }
    return replaced;
  }

  /** Leaves out the copies whose history is replaced, or is not the one in the catalog. */
  Survey within(DatabaseCatalog catalog) {
    return only(copy ->
        catalog.withId(copy.id()).map(DatabaseEntry::history).equals(Optional.of(copy.history())));
  }

  /** Leaves out the copies whose history is replaced, and those that fail the test. */
  Survey only(Predicate<CopyReport> test) {
    return new Survey(
        reports.stream()
            .map(report -> {
              Map<String, CopyReport> copies = new TreeMap<>(report.copies());
              copies
                  .values()
                  .removeIf(copy -> replaced.contains(copy.history()) || !test.test(copy));
              return report.withCopies(copies);
            })
            .toList(),
        replaced);
  }

  public Optional<NodeReport> of(String node) {
    return reports.stream().filter(report -> report.node().equals(node)).findFirst();
  }

  public boolean answers(String node) {
    return of(node).isPresent();
  }

  public List<CopyReport> copies(String id) {
    return reports.stream()
        .map(report -> report.copies().get(id))
        .filter(Objects::nonNull)
        .toList();
  }

  Optional<CopyReport> copy(String id, String node) {
    return of(node).map(report -> report.copies().get(id));
  }

  /** Returns the latest leader of a database that has committed a member list. */
  public Optional<CopyReport> leader(String id) {
    return copies(id).stream()
        .filter(copy -> copy.is(CopyReport.Flag.LEADS) && copy.group().version() > 0)
        .max(Comparator.comparingLong(copy -> copy.group().term()));
  }

  /** Returns the nodes in the newest member list that any copy knows, sorted. */
  List<String> members(String id) {
    return leader(id)
        .or(() -> copies(id).stream().max(Comparator.comparingLong(copy -> copy.group().version())))
        .map(copy -> copy.group().members().keySet().stream().sorted().toList())
        .orElse(List.of());
  }

  public int clients(String id) {
    return copies(id).stream().mapToInt(CopyReport::clients).sum();
  }
}
