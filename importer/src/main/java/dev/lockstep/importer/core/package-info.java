/** What all imports share: converting values, sending batches, and reporting the outcome. */
package dev.lockstep.importer.core;
