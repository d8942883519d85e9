package dev.lockstep.server.execute;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.Digest;

/**
 * The outcome of a step (one request of a transaction).
 *
 * @param result {@link CommandResult.Executed}, or {@link CommandResult.Failed} with cause
 *     STATEMENT
 * @param seen the digest of the result, which replicas must reproduce at commit; null if the step
 *     was rejected or cancelled and is therefore not recorded
 */
public record StepResult(CommandResult result, Digest seen) {}
