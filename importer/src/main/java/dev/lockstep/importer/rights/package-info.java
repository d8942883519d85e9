/** Gives the objects of an import their owners and rights. */
package dev.lockstep.importer.rights;
