package dev.lockstep.examples.shop;

import java.util.List;

/**
 * A customer's order.
 *
 * @param reference a unique id chosen by the customer, by which the order can be looked up
 */
record Order(String reference, int customerId, List<Line> lines) {
  Order {
    lines = List.copyOf(lines);
  }

  record Line(int trackId, int quantity) {}
}
