package dev.lockstep.server.node.runtime;

import dev.lockstep.server.node.membership.ClockSkewMonitor;
import dev.lockstep.server.request.PeerStatus;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Connects the node's one comparison of clocks with its databases. Confined to that thread. */
final class ClockUsers implements ClockSkewMonitor.Hosted {
  /** Covers two comparisons of a follower, since a restarted node may still be opening. */
  private static final long RESTARTED_SECONDS = 150;

  private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(50);

  private final Databases databases;
  private long refreshedNanos = System.nanoTime();

  ClockUsers(Databases databases) {
    this.databases = databases;
  }

  private Stream<Database> open() {
    return databases.all().stream().flatMap(hosted -> hosted.current().stream());
  }

  private Stream<Database> led() {
    return open().filter(database -> database.served().leads());
  }

  @Override
  public boolean leadsAny() {
    return led().findAny().isPresent();
  }

  @Override
  public long progress() {
    return led().mapToLong(database -> database.replica().appliedIndex()).sum();
  }

  /** After a node's restart, each database fetches the statuses, which name its suspects. */
  @Override
  public void heard(Collection<PeerStatus> nodes) {
    if (System.nanoTime() - refreshedNanos > REFRESH_NANOS
        && nodes.stream().anyMatch(ClockUsers::hasRestarted)) {
      refreshedNanos = System.nanoTime();
      open()
          .filter(database -> !database.served().isFirst())
          .forEach(database -> database.statuses().ask());
    }
  }

  private static boolean hasRestarted(PeerStatus node) {
    return Long.parseLong(node.values().getOrDefault("uptime.seconds", "0")) < RESTARTED_SECONDS;
  }
}
