package dev.lockstep.server.backup;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides which history of an archive a restore means. It uses only what the operator has said and
 * what the histories have recorded. Where that leaves several, it asks.
 *
 * @param named the ids that the operator has given, or their beginnings
 * @param destination the id of the history that is to be filled, whose end cannot be meant; or
 *     empty
 */
public record HistoryChoice(List<String> named, String destination) {
  public static final HistoryChoice UNSPECIFIED = new HistoryChoice(List.of(), "");

  public HistoryChoice {
    named = List.copyOf(named);
  }

  /**
   * Returns the one history that can be meant.
   *
   * @param histories those of one database; not empty
   * @throws BackupException if there are several; the message lists them
   */
  ArchivedHistory among(
      List<ArchivedHistory> histories, PointInTime.Target target, FileFetcher fetcher)
      throws IOException {
    List<ArchivedHistory> left = histories.stream().filter(this::isNamed).toList();
    if (left.isEmpty()) {
      left =
          narrowed(
              withoutDestination(histories, target), history -> history.existedAt(target.time()));
      List<ArchivedHistory> existing = left;
      left =
          narrowed(
              left,
              history ->
                  existing.stream()
                      .noneMatch(other ->
                          other.canReach(target) && other.replaces(history, target.time())));
      if (left.size() == 1 && left.get(0).wasAbandonedAt(target.time())) {
        throw new BackupException(
            "the database was set back, and has lost writes that this archive still has:"
                + list(histories, fetcher)
                + "if you want them, choose their history with --history ID");
      }
    }
    if (left.size() > 1) {
      boolean tooEarly = left.stream().noneMatch(history -> history.existedAt(target.time()));
      throw new BackupException(
          "the archive "
              + (tooEarly
                  ? "begins at " + left.get(0).begin() + ", after " + target.time() + ", and "
                  : "")
              + "has several histories that could be meant:"
              + list(left, fetcher)
              + "choose one with --history ID");
    }
    return left.get(0);
  }

  /** An earlier moment of the destination can be meant, as after all its tables were dropped. */
  private List<ArchivedHistory> withoutDestination(
      List<ArchivedHistory> histories, PointInTime.Target target) throws BackupException {
    if (!target.equals(PointInTime.Target.LATEST)) {
      return histories;
    }
    List<ArchivedHistory> others =
        histories.stream().filter(history -> !history.sharedId().equals(destination)).toList();
    if (others.isEmpty()) {
      throw new BackupException(
          "the archive has only the history of the running database "
              + histories.get(0).database()
              + " itself; name another archive, or an earlier moment with --to-time");
    }
    return others;
  }

  /** Keeps the histories that meet a condition, or all if none does. */
  private static List<ArchivedHistory> narrowed(
      List<ArchivedHistory> histories, Predicate<ArchivedHistory> condition) {
    List<ArchivedHistory> left = histories.stream().filter(condition).toList();
    return left.isEmpty() ? histories : left;
  }

  private boolean isNamed(ArchivedHistory history) {
    return named.stream().anyMatch(history.id()::startsWith);
  }

  /** Throws if the operator has named a history that is not among those being restored. */
  public void requireUsed(List<ArchivedHistory> chosen) throws BackupException {
    for (String id : named) {
      if (chosen.stream().noneMatch(history -> history.id().startsWith(id))) {
        throw new BackupException(
            "--history " + id + " names no history of what is to be restored; --verify lists them");
      }
    }
  }

  /** Describes histories on lines of their own, to be put between two sentences. */
  static String list(List<ArchivedHistory> histories, FileFetcher fetcher) throws IOException {
    StringBuilder lines = new StringBuilder(System.lineSeparator());
    for (ArchivedHistory history : histories) {
      lines.append("  ").append(history.describe(fetcher)).append(System.lineSeparator());
    }
    return lines.toString();
  }
}
