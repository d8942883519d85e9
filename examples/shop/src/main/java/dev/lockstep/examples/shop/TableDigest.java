package dev.lockstep.examples.shop;

/**
 * The row count and hash of a table, for comparing its content across nodes.
 *
 * @param sha256 the hexadecimal hash of all values in all rows
 */
record TableDigest(long rows, String sha256) {}
