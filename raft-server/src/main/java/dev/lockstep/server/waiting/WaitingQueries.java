package dev.lockstep.server.waiting;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.apply.ReplicaListener;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.query.Permissions;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.query.Reads;
import dev.lockstep.server.query.Statements;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.request.Workers;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A database's queries with a WAIT clause. Thread-safe.
 *
 * <p>No wakeup is lost, because a query watches its tables <i>before</i> it takes its snapshot, and
 * the apply thread triggers watches <i>after</i> its commit. So each write is in the snapshot or
 * triggers the watch.
 */
public final class WaitingQueries implements ReplicaListener {
  private static final Logger LOG = LoggerFactory.getLogger(WaitingQueries.class);

  /** The objects that authorize, plan and execute the queries of one client connection. */
  public record Client(Permissions permissions, Statements statements, Reads reads) {}

  private final ServedDatabase database;
  private final Workers workers;
  private final WrittenTables writtenTables;
  private final RerunScheduler scheduler;
  private final TableWatches<WaitingQuery> watches = new TableWatches<>();
  private final Set<WaitingQuery> queries = ConcurrentHashMap.newKeySet();
  private final AtomicInteger woken = new AtomicInteger();
  private final LongAdder reruns = new LongAdder();

  /** The log commands in the batch that is being applied. Accessed only by the apply thread. */
  private final List<Command> batch = new ArrayList<>();

  /**
   * Whether {@code batch} is complete, because this listener was already receiving events when the
   * current batch of log entries began. Accessed only by the apply thread.
   */
  private boolean seesWholeBatch;

  public WaitingQueries(ServedDatabase database, Workers workers) {
    this.database = database;
    this.workers = workers;
    this.writtenTables = new WrittenTables(database.analyzer());
    this.scheduler = new RerunScheduler(workers, database.timer());
  }

  /**
   * Runs a query with a WAIT clause for the first time. Blocks while the query runs.
   *
   * @return the answer, or null if the request is parked and will be answered later
   */
  public ServerMessage execute(Request request, Plan plan, Client client) throws RefusedException {
    WaitingQuery query = new WaitingQuery(this, database, client, request, plan);
    queries.add(query);
    return query.run();
  }

  // ---- methods called by WaitingQuery

  /** Makes the next write to one of the plan's tables wake the query. May block on the disk. */
  void watch(WaitingQuery query, Plan plan) {
    watches.watch(query, tablesOf(plan));
    if (database.analyzer().schemaVersion() != plan.schemaVersion()) {
      // The schema has changed since planning, so the query may now read other tables. Watch all
      // tables.
      watches.watch(query, null);
    }
  }

  /** Returns the tables that the query reads, or null if any write may change its result. */
  private Set<String> tablesOf(Plan plan) {
    Plan.Statement query = plan.statements().get(0);
    try {
      return query.analyzed().ofTheNode()
          ? null
          : database.analyzer().tableUse(query.call().sql(), plan.schemaVersion()).reads();
    } catch (SQLException e) {
      LOG.debug("every write wakes a query, because its tables are unknown", e);
      return null;
    }
  }

  /**
   * Increments the number of queries that are waiting for their rerun, and returns the new number.
   * {@link #leaveWoken} decrements it.
   */
  int enterWoken() {
    return woken.incrementAndGet();
  }

  void leaveWoken() {
    woken.decrementAndGet();
  }

  Future<?> schedule(Runnable rerun, long delayNanos) {
    reruns.increment();
    return scheduler.schedule(rerun, delayNanos);
  }

  void remove(WaitingQuery query) {
    watches.cancel(query);
    queries.remove(query);
  }

  // ---- events of the replica

  @Override
  public void applying(CommittedEntry entry, Command command) {
    batch.add(command);
  }

  @Override
  public void applied(int entries, long nanos) {
    try {
      if (!watches.isEmpty()) {
        wake(seesWholeBatch ? writtenTables.of(batch) : null);
      }
    } finally {
      batch.clear();
      seesWholeBatch = true;
    }
  }

  @Override
  public void fileReplaced(Path file) {
    wake(null);
  }

  private void wake(Set<String> written) {
    watches.trigger(written).forEach(WaitingQuery::wake);
  }

  @Override
  public void leadershipLost(LogStatus status) {
    queries.forEach(WaitingQuery::checkFreshness);
  }

  @Override
  public void leaderChanged(String leader, long term) {
    queries.forEach(WaitingQuery::checkFreshness);
  }

  // ---- maintenance

  /**
   * Does periodic maintenance without blocking: aborts the waiting queries if the node is
   * unavailable, and starts finding out which tables newly seen statements write.
   */
  public void sweep() {
    if (!queries.isEmpty()) {
      // Tell the replica that it has readers. A follower without readers delays applying writes,
      // which would wake the waiting queries late.
      database.replica().reading();
      abortIfUnavailable();
    }
    if (writtenTables.hasUnknown()) {
      workers.execute(writtenTables::analyzeUnknown);
    }
  }

  /**
   * Fails all waiting queries if this node is stopping or out of service, so that their clients
   * retry on other nodes.
   */
  public void abortIfUnavailable() {
    Failure unavailable = database.unavailable();
    if (unavailable != null) {
      queries.forEach(query -> query.abort(unavailable));
    }
  }

  /** Adds the counters to the node's status. */
  public void describe(Map<String, String> values) {
    values.put(
        "waits.parked", String.valueOf(queries.stream().filter(WaitingQuery::isParked).count()));
    values.put("waits.reruns", reruns.toString());
  }
}
