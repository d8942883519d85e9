/**
 * Imports a dump of PostgreSQL into the standard mode. The node translates the definitions; this
 * package converts or leaves out only what the node refuses.
 */
package dev.lockstep.importer.postgres;
