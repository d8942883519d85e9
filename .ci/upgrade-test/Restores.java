import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Collects a backup and moments of the archive during an upgrade, and restores each afterwards. The
 * writers pause for each, so that it is known exactly which writes it must have.
 */
final class Restores {
  /** Keeps a moment apart from the times of the writes before and after it. */
  private static final long MARGIN_MILLIS = 50;

  /** The source is what {@code lockstep restore} gets as its arguments. */
  private record Restore(String name, List<String> source, Set<String> acknowledged) {}

  private final List<Restore> restores = new ArrayList<>();
  private final Cluster cluster;
  private final Application application;

  Restores(Cluster cluster, Application application) {
    this.cluster = cluster;
    this.application = application;
  }

  void addBackup(Path home, Path file) throws Exception {
    Set<String> acknowledged = application.pauseFor(() -> cluster.backUp(home, file));
    restores.add(new Restore("the release's backup", List.of(file.toString()), acknowledged));
  }

  void addMoment(String name) throws Exception {
    List<String> source = new ArrayList<>(List.of("--archive=" + cluster.archive()));
    Set<String> acknowledged =
        application.pauseFor(() -> {
          Thread.sleep(MARGIN_MILLIS);
          source.add("--to-time=" + Instant.now().truncatedTo(ChronoUnit.MILLIS));
          Thread.sleep(MARGIN_MILLIS);
        });
    restores.add(new Restore("the archive " + name, source, acknowledged));
  }

  /** Stops the upgraded cluster. The application must have finished. */
  void checkAll() throws Exception {
    for (Restore restore : restores) {
      String url = cluster.replaceByRestored(restore.source());
      application.checkRestored(url, restore.acknowledged());
      Progress.print(
          "restored %s: exactly its %d writes"
              .formatted(restore.name(), restore.acknowledged().size()));
    }
  }
}
