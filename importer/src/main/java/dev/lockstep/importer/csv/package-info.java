/** Imports CSV files: detects their layout, and how they spell numbers and dates. */
package dev.lockstep.importer.csv;
