/** Takes a parsed statement of the standard mode through the binder, the lowering and Calcite. */
package dev.lockstep.sql.pipeline.standard;
