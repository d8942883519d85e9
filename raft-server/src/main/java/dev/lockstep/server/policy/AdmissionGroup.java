package dev.lockstep.server.policy;

import dev.lockstep.server.lock.Lock;
import java.util.HashSet;
import java.util.Set;

/**
 * Profiles that share a concurrency limit, because their transactions were aborted in deadlocks
 * with each other.
 */
final class AdmissionGroup {
  final Set<Profile> members = new HashSet<>();
  final Lock gate;
  int limit = Integer.MAX_VALUE;
  int cleanCommits;

  AdmissionGroup(Lock gate) {
    this.gate = gate;
  }

  int open() {
    return members.stream().mapToInt(profile -> profile.open).sum();
  }
}
