/**
 * A connection's transactions, isolation level and settings, and the statements that change them.
 * Begin with {@link dev.lockstep.jdbc.session.SessionTransactions}.
 */
package dev.lockstep.jdbc.session;
