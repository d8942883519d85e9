package dev.lockstep.server.client;

import dev.lockstep.server.query.Freshness;
import dev.lockstep.server.query.ReaderPool;
import dev.lockstep.server.query.StatementStatistics;
import dev.lockstep.server.request.MemoryBudget;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.request.Workers;
import dev.lockstep.server.waiting.WaitingQueries;
import dev.lockstep.server.write.Writes;
import dev.lockstep.sql.runtime.system.SystemContent;
import java.util.concurrent.Semaphore;

/**
 * The components shared by all connections of a node. {@link Calls} passes them to its handlers.
 *
 * @param results the memory budget for large answers that clients have not read yet
 * @param stateCopies limits how many database copies other nodes may download concurrently
 */
record SharedComponents(
    ServedDatabase database,
    Workers workers,
    Freshness freshness,
    ReaderPool readers,
    MemoryBudget results,
    StatementStatistics statistics,
    SystemContent system,
    Writes writes,
    WaitingQueries waiting,
    Conversations conversations,
    NodeReports reports,
    Semaphore stateCopies,
    AnsweredRequests answered,
    CrashGuard crashes) {}
