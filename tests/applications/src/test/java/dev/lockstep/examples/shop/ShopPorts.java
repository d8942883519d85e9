package dev.lockstep.examples.shop;

import dev.lockstep.testkit.FreePorts;
import java.io.IOException;

/** Finds ports for a {@link ShopCluster} of a test. */
final class ShopPorts {
  /** Three nodes' ports for clients, and at a distance of ten those for the other nodes. */
  private static final int COUNT = 13;

  private ShopPorts() {}

  static int first() throws IOException {
    return FreePorts.find(COUNT).get(0);
  }
}
