/** Takes in data that exists: {@code lockstep import}. */
package dev.lockstep.cli.importer;
