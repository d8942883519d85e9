/** Tells a statement's errors from a node's failures, and gives each error its SQLSTATE. */
package dev.lockstep.sql.runtime.failure;
