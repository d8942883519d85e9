package dev.lockstep.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.replica.ReplicaStatus;
import dev.lockstep.testkit.LocalCluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.jdbc.core.simple.JdbcClient;

/** An unchanged application reads from a replica, with the sqlite-jdbc that Spring Boot chooses. */
@Tag("slow")
class SpringReplicaIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final MeterRegistry meters = new SimpleMeterRegistry();

  @Test
  void repositoriesReadLocallyAndHealthAndMetricsShowIt(@TempDir Path directory) throws Exception {
    Path replica = directory.resolve("replica");
    try (LocalCluster cluster = LocalCluster.start(directory, 1);
        ConfigurableApplicationContext shop = start(cluster, replica)) {
      shop.getBean("lockstepReplicaMetrics", MeterBinder.class).bindTo(meters);
      shop.getBean(JdbcClient.class)
          .sql("CREATE FEED catalog ON artist, album KEEP 1 HOUR")
          .update();
      Artists artists = shop.getBean(Artists.class);
      Albums albums = shop.getBean(Albums.class);

      Artist queen = artists.save(new Artist("Queen", 1));
      assertLocal(() -> artists.findById(queen.id).orElseThrow().name, "Queen");
      artists.save(new Artist("Rush", 2));
      assertLocal(
          () -> artists.findAll(PageRequest.of(0, 1, Sort.by("name"))).getTotalElements(), 2L);
      Album album = albums.save(Album.titled("Innuendo"));
      assertLocal(() -> albums.findById(album.id()).orElseThrow(), album);

      Health health =
          shop.getBean("lockstepReplicaHealthIndicator", HealthIndicator.class).health();
      assertThat(health.getDetails().get(replica.toString()))
          .asInstanceOf(InstanceOfAssertFactories.MAP)
          .containsEntry("ready", true)
          .containsEntry("tables", Set.of("artist", "album"))
          .containsKeys("ageMillis", "localShare", "remoteReads");
      assertThat(meters.get("lockstep.replica.age").gauge().value()).isPositive();
      assertThat(
              meters
                  .get("lockstep.replica.reads.remote")
                  .tag("reason", "not_ready")
                  .functionCounter()
                  .count())
          .isPositive();
    }
    await().atMost(PATIENCE).until(() -> ReplicaStatus.all().isEmpty());
  }

  private static ConfigurableApplicationContext start(LocalCluster cluster, Path replica)
      throws SQLException {
    cluster.awaitLeader(PATIENCE);

    return new SpringApplicationBuilder(Shop.class)
        .web(WebApplicationType.NONE)
        .properties(
            // The other tests of Spring Boot use the first database.
            "spring.datasource.url="
                + cluster.createDatabase("music")
                + "?connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m"
                + "&replicaFeed=catalog&replicaIdleTimeout=0&replica="
                + replica,
            "spring.main.banner-mode=off",
            "spring.main.register-shutdown-hook=false")
        .run();
  }

  /** Repeats a read until the replica answers. Every answer must be the expected one. */
  private void assertLocal(Supplier<Object> read, Object expected) {
    double before = localReads();
    await()
        .atMost(PATIENCE)
        .until(() -> {
          assertThat(read.get()).isEqualTo(expected);
          return localReads() > before;
        });
  }

  private double localReads() {
    return meters.get("lockstep.replica.reads.local").functionCounter().count();
  }
}
