/**
 * Infers the types of expressions and parameters by running Calcite's validator on SQLite's schema.
 */
package dev.lockstep.calcite.types;
