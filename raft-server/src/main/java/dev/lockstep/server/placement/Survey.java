package dev.lockstep.server.placement;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The reports of the nodes that have answered. They were not made at the same instant. */
public record Survey(List<NodeReport> reports) {
  public static final Survey NONE = new Survey(List.of());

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
