/**
 * The JDBC driver. Its entry points are {@link dev.lockstep.jdbc.Driver} and {@link
 * dev.lockstep.jdbc.LockstepDataSource}. Besides the public classes, this package has the
 * connection and its statements.
 */
package dev.lockstep.jdbc;
