/**
 * Compiles a statement to find out what it does and which rights it needs, and caches the result.
 */
package dev.lockstep.sql.pipeline;
