package dev.lockstep.examples.spring;

import java.util.List;

/**
 * A customer's order.
 *
 * @param reference an id chosen by the customer, for looking up the order if no response arrives
 */
record Order(String reference, List<Line> lines) {
  record Line(long trackId, int quantity) {}

  Order {
    lines = List.copyOf(lines);
  }
}
