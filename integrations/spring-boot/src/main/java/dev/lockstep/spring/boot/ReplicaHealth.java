package dev.lockstep.spring.boot;

import dev.lockstep.replica.ReplicaStatus;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reports the status of each read replica, keyed by the replica's directory. The health is always
 * UP, because queries fall back to the cluster when a replica is unavailable.
 */
final class ReplicaHealth {
  private ReplicaHealth() {}

  static Map<String, Object> details() {
    Map<String, Object> replicas = new LinkedHashMap<>();
    for (ReplicaStatus status : ReplicaStatus.all()) {
      Map<String, Object> details = new LinkedHashMap<>();
      details.put("feed", status.feed());
      details.put("ready", status.ready());
      details.put("tables", status.tables());
      status.age().ifPresent(age -> details.put("ageMillis", age.toMillis()));
      details.put("localShare", status.localShare());
      details.put("remoteReads", status.remoteReads());
      status.problem().ifPresent(problem -> details.put("problem", problem));
      replicas.put(status.directory().toString(), details);
    }
    return replicas;
  }
}
