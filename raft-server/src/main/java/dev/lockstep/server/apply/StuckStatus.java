package dev.lockstep.server.apply;

import com.google.common.base.Ascii;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.sql.runtime.routine.ProgramSummary;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the status and the log about an entry whose fate is open. The apply thread writes; any
 * thread may read.
 */
final class StuckStatus {
  private static final Logger LOG = LoggerFactory.getLogger(StuckStatus.class);

  /** Members that are all present agree within this time, and nobody needs to be alarmed. */
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final int STATEMENTS_MAX = 5;
  private static final int CHARACTERS_MAX = 300;

  private record Open(long offered, long undecidable, long sinceNanos, String text) {}

  private volatile Open open;
  private String logged = "";

  /** Names an entry by its index and its first writing statements, without any values. */
  static String name(PendingCommand command, ReplicaPeers peers) {
    return command.statements().stream()
        .sorted(Comparator.comparing(statement -> statement.kind() == StatementCommand.Kind.QUERY))
        .map(statement -> peers.withoutLiterals(ProgramSummary.of(statement.call().sql())))
        .map(text -> Ascii.truncate(text, CHARACTERS_MAX, "..."))
        .distinct()
        .limit(STATEMENTS_MAX)
        .collect(Collectors.joining("; ", "the entry at index " + command.index() + " (", ")"));
  }

  /**
   * Publishes that this node waits for a verdict.
   *
   * @param offers whether this node can promise not to run the entry
   * @param unready the other members that are not ready to promise
   */
  void waiting(FailingEntry entry, String name, boolean offers, List<String> unready) {
    String obstacle;
    if (!offers) {
      obstacle =
          "This node cannot agree to fail the write, because it may have applied it before a reboot"
              + " or fault"
              + remedy(entry.fault());
    } else if (unready.isEmpty()) {
      obstacle = "The write fails as soon as all members have stored their agreement on disk";
    } else {
      obstacle =
          "The write fails as soon as these members run and agree: " + String.join(", ", unready);
    }
    String text =
        "%s cannot be applied: %s. %s".formatted(name, entry.fault().description, obstacle);
    open =
        new Open(offers ? entry.index() : 0, offers ? 0 : entry.index(), entry.firstNanos(), text);
    if (lasting().isPresent()) {
      logOnce(text);
    }
  }

  /** Publishes that a marked entry has had no verdict for some time. */
  void unconfirmed(String name, long index, List<String> absent) {
    String obstacle =
        absent.isEmpty()
            ? "A member may be unable to store its vote; see the nodes' logs"
            : "These members do not answer: " + String.join(", ", absent);
    String text = "%s waits for a majority to confirm its result. %s".formatted(name, obstacle);
    open = new Open(0, 0, System.nanoTime() - QUIET_NANOS, text);
    logOnce(text);
  }

  private static String remedy(EntryFault fault) {
    return switch (fault) {
      case FULL -> "; free some space, and it tries again";
      case MEMORY -> "; restart it with more memory";
      case DEATH -> "; to try again, stop it, delete DIR/DATABASE/state.applying, and start it";
      case DAMAGE, DEFECT, OTHER_RESULT, EARLIER -> "";
    };
  }

  /** Logs that a new member cannot find out yet whether it may run an entry. */
  void joining(long index) {
    logOnce("this new member waits for the status of a member that has applied index " + index);
  }

  private void logOnce(String text) {
    if (!text.equals(logged)) {
      logged = text;
      LOG.warn("{}", text);
    }
  }

  void clear() {
    open = null;
  }

  boolean isOpen() {
    return open != null;
  }

  /** Returns the entry for which this node is ready to promise, or 0. */
  long offered() {
    Open now = open;
    return now == null ? 0 : now.offered();
  }

  /**
   * Adds to a status the entry that this node cannot agree to fail. Whether only skipping it can
   * help depends on all members, so that advice is left to {@code lockstep status}.
   */
  void describe(Map<String, String> values) {
    Open now = open;
    if (now != null && now.undecidable() > 0) {
      values.put("stuck.undecidable", String.valueOf(now.undecidable()));
    }
  }

  /** Returns the problem and its remedy if the members have not agreed promptly. */
  Optional<String> lasting() {
    Open now = open;
    return now == null || System.nanoTime() - now.sinceNanos() < QUIET_NANOS
        ? Optional.empty()
        : Optional.of(now.text());
  }
}
