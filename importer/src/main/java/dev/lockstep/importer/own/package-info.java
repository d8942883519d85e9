/** Imports the scripts of {@code lockstep dump}, which need no translation. */
package dev.lockstep.importer.own;
