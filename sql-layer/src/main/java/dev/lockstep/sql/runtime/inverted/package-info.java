/**
 * The terms of inverted indexes, and the SQL that declares and searches such an index; see {@code
 * docs/internals/INVERTED-INDEXES.md}.
 */
package dev.lockstep.sql.runtime.inverted;
