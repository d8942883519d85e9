package dev.lockstep.web.demo;

import java.util.BitSet;
import java.util.List;

/**
 * The client's own record of its orders, against which the database is checked. An order that ended
 * with an error may be stored or not, but never twice. Not thread-safe.
 */
final class OrderLedger {
  private final BitSet acknowledged = new BitSet();
  private int sent;

  /**
   * The result of comparing the ledger with the database.
   *
   * @param checked the number of acknowledged orders that were looked for
   * @param missing acknowledged orders without a row
   * @param surplus rows that repeat an order, or belong to no order that was sent
   */
  record Verdict(int checked, int missing, int surplus) {}

  /** Returns the number of a new order, beginning with 1. */
  int nextNumber() {
    return ++sent;
  }

  void acknowledge(int number) {
    acknowledged.set(number);
  }

  int sent() {
    return sent;
  }

  int acknowledged() {
    return acknowledged.cardinality();
  }

  /** Compares the ledger with the order numbers of all stored rows. */
  Verdict compare(List<Long> stored) {
    BitSet found = new BitSet();
    stored.stream()
        .filter(number -> number >= 1 && number <= sent)
        .forEach(number -> found.set(number.intValue()));
    int surplus = stored.size() - found.cardinality();
    found.and(acknowledged);
    return new Verdict(acknowledged(), acknowledged() - found.cardinality(), surplus);
  }
}
