/**
 * Lets the members agree on the result of a marked log entry before any of them commits it to
 * SQLite. {@link dev.lockstep.server.confirm.ResultAgreement} has the rules.
 */
package dev.lockstep.server.confirm;
