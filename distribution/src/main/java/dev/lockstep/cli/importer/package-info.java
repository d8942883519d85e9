/**
 * The command {@code lockstep import} and its options. The module {@code importer} does the work.
 */
package dev.lockstep.cli.importer;
