/** The command {@code lockstep import}; each kind of file has its own subpackage. */
package dev.lockstep.cli.importer;
