/** Refuses statements that could give different results on different replicas. */
package dev.lockstep.sql.facts.determinism;
