package dev.lockstep.server.health;

import dev.lockstep.protocol.History;
import dev.lockstep.server.disk.CopyDisks;
import dev.lockstep.server.disk.DiskWatch;
import dev.lockstep.server.request.PeerStatus;
import java.util.Map;

/**
 * A member of one database, and its answer to a status request.
 *
 * @param values the status values by name; empty if the member did not respond
 * @param failure why the status is unavailable, or an empty string on success
 */
public record MemberStatus(String id, String address, Map<String, String> values, String failure) {
  /** The key that marks a member that is running but refused to report its status. */
  static final String RUNS = "runs";

  /** The key for how far the node's clock was ahead of the asker's. */
  static final String CLOCK_OFFSET = "clock.aheadOfAskerMillis";

  /** The key for the end of the node's certificate. */
  static final String CERTIFICATE_END = "certificate.expiresMillis";

  public boolean answers() {
    return failure.isEmpty();
  }

  /** Whether the status has the details that only administrators get. */
  public boolean isDetailed() {
    return values.containsKey("fault");
  }

  /** Returns a value, or an empty string if the status lacks it. */
  public String text(String name) {
    return values.getOrDefault(name, "");
  }

  /** Returns a value, or 0 if the status lacks it. */
  public long number(String name) {
    String value = text(name);
    return value.isEmpty() ? 0 : Long.parseLong(value);
  }

  public boolean serves() {
    return answers() && text("fault").isEmpty();
  }

  /** Returns the size of the database: its file and its WAL. */
  public long sizeBytes() {
    return number("file.bytes") + number("file.walBytes");
  }

  boolean canStore() {
    return serves()
        && text("disk.full").isEmpty()
        && text("stuck").isEmpty()
        && number(CopyDisks.SYNC_MILLIS) < DiskWatch.HUNG_MILLIS;
  }

  /** Says why the member's disk counts as failed; empty if it works. A slow one still stores. */
  String diskFailure() {
    return text(CopyDisks.FAILURE);
  }

  boolean leads() {
    return text("role").equals("LEADER");
  }

  boolean knowsNoLeader() {
    return "".equals(values.get("leader"));
  }

  History history() {
    return PeerStatus.parse(values).history();
  }
}
