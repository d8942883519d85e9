/**
 * The driver's cluster client: sessions, transactions, cursors and retries. It reports errors as
 * JDBC exceptions, but implements none of the JDBC interfaces.
 */
package dev.lockstep.jdbc.client;
