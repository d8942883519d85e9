package dev.lockstep.spring.boot;

import dev.lockstep.replica.ReplicaStatus;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Shows the status of each replica under its directory. Always reports UP, because nodes answer
 * whatever a replica cannot.
 */
final class ReplicaHealthIndicator extends AbstractHealthIndicator {
  @Override
  protected void doHealthCheck(Health.Builder builder) {
    builder.up();
    for (ReplicaStatus status : ReplicaStatus.all()) {
      Map<String, Object> details = new LinkedHashMap<>();
      details.put("feed", status.feed());
      details.put("ready", status.ready());
      details.put("tables", status.tables());
      status.age().ifPresent(age -> details.put("ageMillis", age.toMillis()));
      details.put("localShare", status.localShare());
      details.put("remoteReads", status.remoteReads());
      status.problem().ifPresent(problem -> details.put("problem", problem));
      builder.withDetail(status.directory().toString(), details);
    }
  }
}
