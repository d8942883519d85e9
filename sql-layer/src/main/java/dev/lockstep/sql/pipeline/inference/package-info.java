/**
 * Infers the types of result columns and parameters, with Calcite's validator or else SQLite's
 * affinities. The results are metadata and never affect execution.
 */
package dev.lockstep.sql.pipeline.inference;
