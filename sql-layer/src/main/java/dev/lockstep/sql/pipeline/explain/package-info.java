/** Words SQLite's plan of a statement in the user's names, and finds indexes that would help. */
package dev.lockstep.sql.pipeline.explain;
