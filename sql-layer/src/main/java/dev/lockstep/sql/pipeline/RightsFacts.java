package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.runtime.access.AccessList;
import java.util.Map;

/**
 * All that decides whether some statements may run, as one connection sees it. That may differ from
 * the committed state, as after DDL in a transaction.
 *
 * @param required by the identity of each statement
 */
public record RightsFacts(AccessList access, Map<AnalyzedStatement, RequiredRights> required) {}
