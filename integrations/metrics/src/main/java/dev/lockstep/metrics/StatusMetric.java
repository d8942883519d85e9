package dev.lockstep.metrics;

import java.util.EnumSet;
import java.util.Set;

/**
 * A metric that is read from the node's status on each scrape. The names follow Micrometer; for
 * Prometheus, dots become underscores, the unit is appended, and counters end in {@code _total}.
 */
enum StatusMetric {
  UP("lockstep.up", Kind.ANSWERS, "", "node", "1 if the node runs"),
  LEADER("lockstep.leader", Kind.IS, "", "role=LEADER", "1 on the leader of the first database"),
  DATABASE_UP(
      "lockstep.database.up", Kind.ANSWERS, "", "node", "1 if the node has opened the database"),
  DATABASE_LEADER(
      "lockstep.database.leader", Kind.IS, "", "role=LEADER", "1 on the database's leader"),
  LEADER_KNOWN(
      "lockstep.leader.known", Kind.PRESENT, "", "leader", "1 if the node knows of a leader"),
  TERM("lockstep.term", Kind.GAUGE, "", "term", "Grows with each election"),
  FAULT(
      "lockstep.fault",
      Kind.PRESENT,
      "",
      "fault",
      "1 if the node does not serve the database; lockstep status says why"),
  REBUILDING(
      "lockstep.rebuilding",
      Kind.PRESENT,
      "",
      "rebuild",
      "1 while the node replaces its data by another node's"),
  REBUILDS(
      "lockstep.rebuilds",
      Kind.COUNTER,
      "",
      "rebuild.count",
      "How often this node replaced its data by another node's"),
  DIVERGENCE_INDEX(
      "lockstep.divergence.index",
      Kind.GAUGE,
      "",
      "divergence.index",
      "The earliest index from which this node may have differed; shown until its condemned state"
          + " is deleted"),
  DIVERGENCE_LEADER(
      "lockstep.divergence.leader",
      Kind.IS,
      "",
      "divergence.leader=yes",
      "1 if this node is known to have been the leader when it began to differ"),
  CONDEMNED_BYTES(
      "lockstep.condemned.size",
      Kind.GAUGE,
      "bytes",
      "condemned.bytes",
      "Size of the condemned states that this node keeps"),

  LOG_LAST(
      "lockstep.log.last.index", Kind.GAUGE, "", "log.last", "The last entry on this node's disk"),
  LOG_COMMITTED(
      "lockstep.log.committed.index",
      Kind.GAUGE,
      "",
      "log.committed",
      "The last entry that this node knows to be committed"),
  LOG_APPLIED(
      "lockstep.log.applied.index",
      Kind.GAUGE,
      "",
      "applied.index",
      "The last entry that is in the database of this node"),
  LOG_APPENDS("lockstep.log.appends", Kind.COUNTER, "", "log.appends", "Fsyncs of this node's log"),
  LOG_APPEND_TIME(
      "lockstep.log.append.time",
      Kind.COUNTER_MICROS,
      "seconds",
      "log.appendMicros",
      "Time of the fsyncs of this node's log"),
  CLOCK_AHEAD(
      "lockstep.clock.ahead",
      Kind.MILLIS,
      "seconds",
      "clock.aheadMillis",
      "How far the last command's clock is ahead of this node's"),

  DATABASE_CLOCK_AHEAD(
      "lockstep.database.clock.ahead",
      Kind.MILLIS,
      "seconds",
      "clock.aheadMillis",
      "How far the database's clock is ahead of this node's"),
  CONNECTIONS("lockstep.connections", Kind.GAUGE, "", "connections", "Clients"),
  CONNECTIONS_MAX(
      "lockstep.connections.max", Kind.GAUGE, "", "limit.connections", "Limit of clients"),
  SOCKETS(
      "lockstep.sockets",
      Kind.GAUGE,
      "",
      "sockets",
      "Open sockets, including those that have not logged in yet"),
  REQUESTS_OPEN(
      "lockstep.requests.open", Kind.GAUGE, "", "requests.open", "Requests without an answer yet"),
  WRITES(
      "lockstep.writes.waiting",
      Kind.GAUGE,
      "",
      "writes.inFlight",
      "Writes that wait for consensus"),
  WRITE_BYTES(
      "lockstep.writes.waiting.size",
      Kind.GAUGE,
      "bytes",
      "writes.inFlightBytes",
      "Size of the writes that wait for consensus"),
  FRAME_BYTES(
      "lockstep.requests.large.size",
      Kind.GAUGE,
      "bytes",
      "frames.heldBytes",
      "Memory that large requests hold"),
  RESULT_BYTES(
      "lockstep.results.large.size",
      Kind.GAUGE,
      "bytes",
      "results.heldBytes",
      "Memory of large results that clients have not read yet"),
  WORKERS(
      "lockstep.workers.active",
      Kind.GAUGE,
      "",
      "workers.active",
      "Threads at work on reads and steps of transactions"),
  WORKERS_QUEUED(
      "lockstep.workers.queued", Kind.GAUGE, "", "workers.queued", "Work that waits for a thread"),
  READERS(
      "lockstep.readers.used",
      Kind.GAUGE,
      "",
      "readers.inUse",
      "Connections to the database's file in use"),
  READERS_IDLE(
      "lockstep.readers.idle",
      Kind.GAUGE,
      "",
      "readers.idle",
      "Connections to the database's file kept open for the next read"),
  READERS_WAITING(
      "lockstep.readers.queued",
      Kind.GAUGE,
      "",
      "readers.waiting",
      "Reads that wait for a connection to the database's file"),
  READER_GAPS(
      "lockstep.readers.gaps",
      Kind.COUNTER,
      "",
      "readers.gaps",
      "Times that new reads were delayed to reset the WAL"),
  WAITS_PARKED(
      "lockstep.waits.parked", Kind.GAUGE, "", "waits.parked", "Queries that WAIT for a write"),
  WAIT_RERUNS(
      "lockstep.waits.reruns", Kind.COUNTER, "", "waits.reruns", "Wakeups of queries that WAIT"),
  CURSORS("lockstep.cursors", Kind.GAUGE, "", "cursors", "Results that are partly read"),

  SESSIONS("lockstep.sessions", Kind.GAUGE, "", "sessions", "Sessions in the replicated state"),
  LOCKS("lockstep.locks", Kind.GAUGE, "", "locks", "Named locks that are held"),
  LOCKS_WAITING(
      "lockstep.locks.waiting",
      Kind.GAUGE,
      "",
      "locks.waiting",
      "Requests that wait for a named lock"),
  TRANSACTIONS(
      "lockstep.transactions.open",
      Kind.GAUGE,
      "",
      "transactions",
      "Open transactions that may write; the leader has them"),
  TURNS_WAITING(
      "lockstep.transactions.waiting",
      Kind.GAUGE,
      "",
      "transactions.waiting",
      "Transactions that wait for locks"),
  TRANSACTIONS_PROPOSED(
      "lockstep.transactions.proposed",
      Kind.GAUGE,
      "",
      "transactions.proposed",
      "Commits that are not applied yet"),
  TRANSACTIONS_BEGUN(
      "lockstep.transactions.begun", Kind.COUNTER, "", "transactions.begun", "Transactions begun"),
  TURNS_LENT(
      "lockstep.transactions.turns.lent",
      Kind.COUNTER,
      "",
      "transactions.turnsLent",
      "Times that locks were revoked from a transaction that paused"),
  REPLAYS(
      "lockstep.transactions.replays",
      Kind.COUNTER,
      "",
      "transactions.replays",
      "Transactions run again on a newer state, unseen by the client"),
  CERTIFIED(
      "lockstep.transactions.certified",
      Kind.COUNTER,
      "",
      "transactions.certified",
      "Commits whose reads were found unchanged"),
  CONFLICTS_BEFORE(
      "lockstep.conflicts",
      "cause=before_commit",
      Kind.COUNTER,
      "",
      "transactions.lostBeforeCommit",
      "Transactions lost with 40001"),
  CONFLICTS_AT(
      "lockstep.conflicts",
      "cause=at_commit",
      Kind.COUNTER,
      "",
      "transactions.lostAtCommit",
      "Transactions lost with 40001"),

  CHECKPOINTS(
      "lockstep.digests.compared",
      Kind.COUNTER,
      "",
      "checkpoint.alike",
      "Comparisons in which this node equalled all others"),
  CHECKPOINT_PASSES(
      "lockstep.digests.passes",
      Kind.COUNTER,
      "",
      "checkpoint.passes",
      "Times that the whole content was compared"),
  CHECKPOINT_UNDECIDED(
      "lockstep.digests.undecided",
      Kind.PRESENT,
      "",
      "checkpoint.undecided",
      "1 if nodes differ and it is undecided which one is correct"),

  SNAPSHOTS("lockstep.snapshots", Kind.COUNTER, "", "snapshot.taken", "Snapshots taken"),
  SNAPSHOTS_FAILED(
      "lockstep.snapshots.failed",
      Kind.COUNTER,
      "",
      "snapshot.failed",
      "Snapshots that could not be taken; lockstep status says why"),
  SNAPSHOT_BYTES(
      "lockstep.snapshot.size", Kind.GAUGE, "bytes", "snapshot.bytes", "Size of the last snapshot"),
  SNAPSHOT_TIME(
      "lockstep.snapshot.duration",
      Kind.MILLIS,
      "seconds",
      "snapshot.millis",
      "How long the last snapshot took"),

  ARCHIVE_LAG(
      "lockstep.archive.lag",
      Kind.MILLIS,
      "seconds",
      "archive.lagMillis",
      "For how long something has been missing from the node's archive"),
  ARCHIVE_FAILING(
      "lockstep.archive.failing",
      Kind.PRESENT,
      "",
      "archive.failure",
      "1 if the node cannot archive; lockstep status says why"),

  FILE_BYTES(
      "lockstep.database.size", Kind.GAUGE, "bytes", "file.bytes", "Size of the database's file"),
  WAL_BYTES(
      "lockstep.database.wal.size",
      Kind.GAUGE,
      "bytes",
      "file.walBytes",
      "Size of the write-ahead log of the database's file"),
  DISK_FREE(
      "lockstep.disk.free",
      Kind.GAUGE,
      "bytes",
      "disk.freeBytes",
      "Room on the disk of the log or of the state, whichever has less"),
  DISK_SYNC(
      "lockstep.disk.sync",
      Kind.MILLIS,
      "seconds",
      "disk.syncMillis",
      "Age of the oldest unfinished sync, or duration of the last one if that is longer"),
  DISK_FAILING(
      "lockstep.disk.failing",
      Kind.PRESENT,
      "",
      "disk.failure",
      "1 if the disk hangs, is very slow, or returns errors"),
  DISK_FULL(
      "lockstep.disk.full",
      Kind.PRESENT,
      "",
      "disk.full",
      "1 if writes are refused for lack of room");

  /** How a status value is converted to a number. */
  enum Kind {
    GAUGE,
    COUNTER,
    /** A counter in seconds, converted from a status value in microseconds. */
    COUNTER_MICROS,
    /** A gauge in seconds, converted from a status value in milliseconds. */
    MILLIS,
    /** 1 if the value is not empty, 0 if it is. */
    PRESENT,
    /**
     * The metric's key has the form {@code name=value}. The metric is 1 if the node's status entry
     * {@code name} equals {@code value}, and otherwise 0.
     */
    IS,
    /** The metric is 1 if the node's status is available, and otherwise 0. */
    ANSWERS
  }

  /** The metrics of what all databases of a node share. */
  private static final Set<StatusMetric> OF_NODE =
      EnumSet.of(UP, CONNECTIONS_MAX, SOCKETS, DISK_FREE);

  /**
   * Released alerts take the maximum or minimum of these metrics over a cluster. Samples of further
   * databases would hide the first one's trouble, so those have metrics of another name.
   */
  private static final Set<StatusMetric> OF_FIRST_DATABASE = EnumSet.of(LEADER, CLOCK_AHEAD);

  final String metric;

  /** A label in the form {@code name=value}, or empty. */
  final String tag;

  final Kind kind;
  final String unit;

  /** The metric's HELP text in Prometheus. */
  final String help;

  /** The name of the value in the status. */
  private final String key;

  StatusMetric(String metric, Kind kind, String unit, String key, String help) {
    this(metric, "", kind, unit, key, help);
  }

  StatusMetric(String metric, String tag, Kind kind, String unit, String key, String help) {
    this.metric = metric;
    this.tag = tag;
    this.kind = kind;
    this.unit = unit;
    this.key = key;
    this.help = help;
  }

  boolean isOfEachDatabase() {
    return !OF_NODE.contains(this) && !OF_FIRST_DATABASE.contains(this);
  }

  boolean onlyGrows() {
    return kind == Kind.COUNTER || kind == Kind.COUNTER_MICROS;
  }

  /** Returns the metric's value, or NaN if the status lacks it. NaN samples are not exported. */
  double of(StatusValues values) {
    String name = kind == Kind.IS ? key.substring(0, key.indexOf('=')) : key;
    String text = values.get(name);
    if (kind == Kind.ANSWERS) {
      return text == null ? 0 : 1;
    }
    if (text == null) {
      return Double.NaN;
    }
    return switch (kind) {
      case GAUGE, COUNTER -> Double.parseDouble(text);
      case COUNTER_MICROS -> Double.parseDouble(text) / 1e6;
      case MILLIS -> Double.parseDouble(text) / 1_000;
      case PRESENT -> text.isEmpty() ? 0 : 1;
      case IS -> text.equals(key.substring(key.indexOf('=') + 1)) ? 1 : 0;
      case ANSWERS -> 1;
    };
  }
}
