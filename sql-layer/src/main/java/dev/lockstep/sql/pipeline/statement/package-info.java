/** Immutable results of the analysis of a statement. */
package dev.lockstep.sql.pipeline.statement;
