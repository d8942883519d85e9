/**
 * The catalog of operators and functions. Each {@link dev.lockstep.sql.type.function.Overload} has
 * the types of its parameters and of its result, and either a definition in SQL or its own
 * lowering.
 */
package dev.lockstep.sql.type.function;
