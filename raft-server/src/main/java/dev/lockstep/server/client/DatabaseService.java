package dev.lockstep.server.client;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.client.ClientService.Greeting;
import dev.lockstep.server.log.RepeatedTask;
import dev.lockstep.server.maintenance.AutoAnalyze;
import dev.lockstep.server.maintenance.FeedRetention;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.query.Freshness;
import dev.lockstep.server.query.ReaderPool;
import dev.lockstep.server.query.StatementStatistics;
import dev.lockstep.server.query.SystemTables;
import dev.lockstep.server.request.DatabasePools;
import dev.lockstep.server.request.MemoryBudget;
import dev.lockstep.server.request.NodeStatuses;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.request.ServiceLimits;
import dev.lockstep.server.request.Workers;
import dev.lockstep.server.share.Resource;
import dev.lockstep.server.waiting.WaitingQueries;
import dev.lockstep.server.write.SizeLimit;
import dev.lockstep.server.write.Writes;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one database to the clients of this node. Thread-safe.
 *
 * <p>Owns the pool of read-only SQLite connections. The workers and the timer are lent to it.
 */
public final class DatabaseService implements ClientService, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DatabaseService.class);
  private static final long SWEEP_MILLIS = 500;

  private static final int STATE_COPIES_MAX = 2;

  private final ServedDatabase database;
  private final Measurements measurements;
  private final Workers workers;
  private final ReaderPool readers;
  private final Writes writes;
  private final AutoAnalyze autoAnalyze;
  private final FeedRetention feeds;
  private final SlowStatements slow;
  private final Conversations conversations = new Conversations();
  private final SharedComponents shared;
  private final Reception reception;
  private final DefinitionMigrator migrator;
  private final Future<?> sweeper;

  /**
   * Flips on each run of the half-second maintenance task, so that part of the task runs only once
   * per second. Used only by that task's thread.
   */
  private boolean secondHalf;

  /**
   * Creates the service and starts its periodic maintenance.
   *
   * @param status supplies this node's status
   * @param others supplies the other nodes' statuses
   * @param measurements receives request latencies
   */
  public DatabaseService(
      ServedDatabase database,
      DatabasePools pools,
      OwnStatus status,
      NodeStatuses others,
      Measurements measurements) {
    ServiceLimits limits = database.limits();
    Replica replica = database.replica();
    Freshness freshness = new Freshness(database);
    StatementStatistics statistics = new StatementStatistics();
    this.database = database;
    this.measurements = measurements;
    this.workers = pools.workers();
    this.readers =
        new ReaderPool(
            replica::currentFile, limits.readersMax(), limits.workQueueMax(), pools.shares());
    SizeLimit size = new SizeLimit(limits.databaseBytesMax(), readers, workers);
    this.writes = new Writes(database, freshness, size, others, measurements);
    this.autoAnalyze = new AutoAnalyze(database);
    this.feeds = new FeedRetention(database, readers, workers);
    this.slow =
        new SlowStatements(
            database, workers, limits.slowStatementMillis(), limits.slowStatementParameters());
    WaitingQueries waiting = new WaitingQueries(database, workers);
    replica.addListener(waiting);
    this.shared =
        new SharedComponents(
            database,
            workers,
            freshness,
            readers,
            new MemoryBudget(limits.resultBytesMax(), database.share(Resource.RESULT_BYTES)),
            statistics,
            new SystemTables(
                database, statistics, status::values, others, slow.latest(), conversations),
            writes,
            waiting,
            conversations,
            new NodeReports(status),
            new Semaphore(STATE_COPIES_MAX),
            new AnsweredRequests(measurements, slow, statistics),
            CrashGuard.open(database, others));
    this.reception = new Reception(shared, measurements);
    InternalClient client = new InternalClient(database.timer(), reception::internalConversation);
    this.migrator = new DefinitionMigrator(database, workers, client);
    this.sweeper =
        RepeatedTask.schedule(
            database.timer(),
            SWEEP_MILLIS,
            "the periodic check of connections and transactions",
            this::sweep);
    if (database.isFirst()) {
      FirstAdministrator.await(database, client);
    }
  }

  @Override
  public Greeting greet(ClientConnection connection, ClientMessage.Hello hello) {
    return reception.greet(connection, hello);
  }

  @Override
  public MemoryBudget results() {
    return shared.results();
  }

  @Override
  public void refused(String sqlState) {
    measurements.failed(sqlState);
  }

  /** Returns the current leader and the client addresses of all members. */
  public Topology topology() {
    return database.topology();
  }

  /** Adds the service's counters and settings to the node's status. */
  public void describe(Map<String, String> values) {
    conversations.describe(values);
    shared.answered().describe(values);
    shared.waiting().describe(values);
    shared.crashes().describe(values);
    writes.describe(values);
    feeds.describe(values);
    migrator.describe(values);
    values.put(
        "setting.cascadingDrop", database.replica().settings().cascadingDrop() ? "on" : "off");
    values.put(
        "setting.confirmAllWrites",
        database.replica().settings().confirmAllWrites() ? "on" : "off");
    values.put("setting.autoAnalyze", database.replica().settings().autoAnalyze() ? "on" : "off");
    values.put(
        "setting.sqlMode", database.replica().settings().standardMode() ? "standard" : "sqlite");
    values.put("setting.defaultIsolation", database.replica().settings().defaultIsolation());
    values.put(
        "setting.timestamps",
        database.replica().settings().forClients().get(DatabaseSettings.TIMESTAMPS));
    values.put("workers.active", String.valueOf(workers.active()));
    values.put("workers.queued", String.valueOf(workers.queued()));
    values.put("readers.inUse", String.valueOf(readers.leased()));
    values.put("readers.waiting", String.valueOf(readers.waiting()));
    values.put("readers.idle", String.valueOf(readers.idle()));
    values.put("readers.gaps", String.valueOf(database.replica().storage().readerGaps().count()));
    database.transactions().describe(values);
  }

  /** Answers new requests and waiting queries with UNAVAILABLE. Other requests continue. */
  public void refuseRequests() {
    database.stopping();
    shared.waiting().abortIfUnavailable();
  }

  /** Returns the number of connected applications. Nodes and commands are not counted. */
  public int clients() {
    return conversations.clients();
  }

  /** Returns the number of unanswered requests. */
  public int openRequests() {
    return conversations.openRequests();
  }

  /**
   * Stops background work and closes the read-only SQLite connections. Call after the client
   * listener has closed. Idempotent.
   */
  @Override
  public void close() {
    refuseRequests();
    sweeper.cancel(false);
    shared.crashes().close();
    // Close the connection pool first, so that requests waiting for a SQLite connection fail
    // immediately.
    readers.close();
    writes.close();
    autoAnalyze.close();
  }

  private void sweep() {
    try {
      long now = System.nanoTime();
      readers.sweep(now);
      database.replica().storage().enforceWalLimit();
      writes.sweep(now);
      autoAnalyze.sweep(now);
      feeds.sweep(now);
      migrator.sweep(now);
      // This method runs twice a second. Reset the slow-statement log's per-second rate limit only
      // on every other run.
      secondHalf = !secondHalf;
      if (secondHalf) {
        slow.sweep();
      }
      conversations.sweep(now);
      shared.waiting().sweep();
      database.transactions().expire(now);
      database.transactions().handover().sweep(database.log());
      shared.crashes().sweep(now);
    } catch (RuntimeException e) {
      // Swallow the exception, because a periodic task that throws is never run again.
      LOG.error("the sweep failed", e);
    }
  }
}
