/**
 * The script that {@code lockstep dump} writes and {@code lockstep import} reads. It is a script
 * for {@code psql}: statements, rows in the text format of COPY, and {@code \if} around what is
 * meant for only one of the two systems.
 */
package dev.lockstep.importer.dumpformat;
