/**
 * Imports files into a running cluster; begin with {@code Importer}. Other modules use only this
 * package, {@code api}, {@code shared} and {@code dumpformat}.
 */
package dev.lockstep.importer;
