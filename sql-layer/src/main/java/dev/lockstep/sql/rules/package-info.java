/** Refuses statements that replicas could not execute alike. */
package dev.lockstep.sql.rules;
