/** Types of expressions and parameters, by Calcite's validator over SQLite's schema. */
package dev.lockstep.calcite.types;
