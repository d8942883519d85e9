package dev.lockstep.examples.shop;

import java.math.BigDecimal;

/**
 * The client's record of an acknowledged order, which the nodes' files must match.
 *
 * @param total of the invoice in currency units, two decimals
 * @param acknowledgedNanos {@link System#nanoTime()} when COMMIT had returned
 */
record Receipt(
    String reference, long invoiceId, int lines, BigDecimal total, long acknowledgedNanos) {}
