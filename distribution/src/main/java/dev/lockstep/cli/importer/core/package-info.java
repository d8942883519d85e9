/** What all imports share: reading text files, sending batches, and reporting the outcome. */
package dev.lockstep.cli.importer.core;
