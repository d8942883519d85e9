package dev.lockstep.server.client;

import dev.lockstep.server.query.Freshness;
import dev.lockstep.server.query.ReaderPool;
import dev.lockstep.server.query.StatementStatistics;
import dev.lockstep.server.request.MemoryBudget;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.request.Workers;
import dev.lockstep.server.write.Writes;
import dev.lockstep.sql.system.SystemContent;
import java.util.concurrent.Semaphore;

/**
 * What the connections of a node share. {@link Calls} hands each part to those that need it.
 *
 * @param results memory for large answers until their clients have taken them
 * @param stateCopies copies of the state that other nodes may be reading at the same time
 */
record SharedParts(
    ServedDatabase database,
    Workers workers,
    Freshness freshness,
    ReaderPool readers,
    MemoryBudget results,
    StatementStatistics statistics,
    SystemContent system,
    Writes writes,
    Conversations conversations,
    NodeReports reports,
    Semaphore stateCopies,
    AnsweredRequests answered) {}
