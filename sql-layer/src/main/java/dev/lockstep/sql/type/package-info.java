/**
 * The types of the standard mode, and the rules by which they convert and mix. The packages below
 * this one define functions, operators and other forms for these types.
 */
package dev.lockstep.sql.type;
