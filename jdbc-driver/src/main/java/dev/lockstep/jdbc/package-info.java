/**
 * The JDBC driver. Its entry points are {@link dev.lockstep.jdbc.Driver} and {@link
 * dev.lockstep.jdbc.LockstepDataSource}.
 */
package dev.lockstep.jdbc;
