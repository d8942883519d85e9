package dev.lockstep.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.replica.ReplicaStatus;
import dev.lockstep.testkit.LocalCluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** An application at READ COMMITTED, with a pool, JPA's transactions and a replica. */
@Tag("slow")
class SpringIsolationIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @Test
  void transactionsHaveTheLevelThatTheyAskFor(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 1)) {
      cluster.awaitLeader(PATIENCE);

      String url =
          cluster.createDatabase("levels")
              + "?connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m"
              + "&replicaFeed=catalog&replicaIdleTimeout=0&replica="
              + directory.resolve("replica");
      try (ConfigurableApplicationContext shop =
          new SpringApplicationBuilder(Shop.class)
              .web(WebApplicationType.NONE)
              .properties(
                  "spring.datasource.url=" + url,
                  "spring.main.banner-mode=off",
                  "spring.main.register-shutdown-hook=false")
              .run()) {
        shop.getBean(JdbcClient.class).sql("CREATE FEED catalog ON artist KEEP 1 HOUR").update();
        MeterRegistry meters = new SimpleMeterRegistry();
        shop.getBean("lockstepReplicaMetrics", MeterBinder.class).bindTo(meters);
        await()
            .atMost(PATIENCE)
            .until(() ->
                shop.getBean(Artists.class).count() == 0
                    && meters.get("lockstep.replica.reads.local").functionCounter().count() > 0);

        assertThat(seesLaterCommit(shop, TransactionDefinition.ISOLATION_SERIALIZABLE, 1))
            .isFalse();
        assertThat(seesLaterCommit(shop, TransactionDefinition.ISOLATION_DEFAULT, 2)).isTrue();
      }
    }
    await().atMost(PATIENCE).until(() -> ReplicaStatus.all().isEmpty());
  }

  private static boolean seesLaterCommit(ConfigurableApplicationContext shop, int level, int fame) {
    Artists artists = shop.getBean(Artists.class);
    PlatformTransactionManager manager = shop.getBean(PlatformTransactionManager.class);
    TransactionTemplate reading = new TransactionTemplate(manager);
    reading.setIsolationLevel(level);
    reading.setReadOnly(true);
    TransactionTemplate writing = new TransactionTemplate(manager);
    writing.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    return reading.execute(status -> {
      long before = artists.count();
      writing.executeWithoutResult(inner -> artists.save(new Artist("No. " + fame, fame)));
      return artists.count() > before;
    });
  }
}
