/** The standard SQL mode: the switch, and what it changes in the definitions of tables. */
package dev.lockstep.sql.mode;
