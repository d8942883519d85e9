package dev.lockstep.examples.shop;

/**
 * The row count and hash of a table, for comparing its content across nodes.
 *
 * @param sha256 of all values of all rows, in hexadecimal digits
 */
record TableDigest(long rows, String sha256) {}
