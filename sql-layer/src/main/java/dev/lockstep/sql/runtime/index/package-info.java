/** Builds an index in steps while other writes go on; see {@code docs/internals/INDEXES.md}. */
package dev.lockstep.sql.runtime.index;
