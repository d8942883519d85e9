/**
 * Reads what earlier lowerings have left in stored definitions. What it reads must never change.
 */
package dev.lockstep.sql.legacy;
