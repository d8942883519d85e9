package dev.lockstep.examples.shop;

import java.math.BigDecimal;

/**
 * The client's record of an acknowledged order, which the nodes' files must match.
 *
 * @param total the invoice total, with two decimal places
 * @param acknowledgedNanos the {@link System#nanoTime()} at which the commit returned
 */
record Receipt(
    String reference, long invoiceId, int lines, BigDecimal total, long acknowledgedNanos) {}
