/** Builds Calcite's syntax nodes from Lockstep's tree, for translation and for type inference. */
package dev.lockstep.calcite.bridge;
