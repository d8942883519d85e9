/** What a caller gives to an import, and what it gets back. */
package dev.lockstep.importer.api;
