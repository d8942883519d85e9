/**
 * The types of the standard mode, and the rules by which they convert and mix. Knows no SQL text.
 */
package dev.lockstep.sql.type;
