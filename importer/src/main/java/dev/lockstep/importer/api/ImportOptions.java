package dev.lockstep.importer.api;

import java.nio.charset.Charset;

/**
 * The options that all kinds of imports share.
 *
 * @param charset the encoding of a file that is not recognised as UTF-16
 * @param acceptDanglingRows whether rows may violate foreign keys
 * @param acceptDataLoss whether the import goes on if rows or values cannot be carried over
 */
public record ImportOptions(Charset charset, boolean acceptDanglingRows, boolean acceptDataLoss) {}
