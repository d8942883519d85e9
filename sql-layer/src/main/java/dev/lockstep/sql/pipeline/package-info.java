/**
 * Takes a client's text through all stages of its translation, and caches the result. Begin with
 * {@link dev.lockstep.sql.pipeline.StatementAnalyzer}.
 */
package dev.lockstep.sql.pipeline;
