package dev.lockstep.benchmarks.workload;

import static dev.lockstep.benchmarks.workload.RandomValues.between;

import java.util.List;
import java.util.SplittableRandom;

/** Generates random TPC-C terminal input (clauses 2.1.6 and 4.3.2.3 of the specification). */
record TpccInput(Scale scale, SplittableRandom random) {
  static final int DISTRICTS = 10;
  static final int LAST_NAMES = 1_000;

  private static final List<String> SYLLABLES =
      List.of("BAR", "OUGHT", "ABLE", "PRI", "PRES", "ESE", "ANTI", "CALLY", "ATION", "EING");

  // The values of the constant C in TPC-C's non-uniform random function NURand. For last names, the
  // values used for loading and for running must differ by 65 to 119, but not by 96 or 112.
  private static final int C_NAME_LOAD = 157;
  private static final int C_NAME_RUN = 223;
  private static final int C_CUSTOMER = 259;
  private static final int C_ITEM = 7_911;

  int district() {
    return between(random, 1, DISTRICTS);
  }

  int customer() {
    return nuRand(1_023, C_CUSTOMER, 1, scale.customers());
  }

  int item() {
    return nuRand(8_191, C_ITEM, 1, scale.items());
  }

  /**
   * Returns a random warehouse other than {@code home}, or {@code home} if it is the only
   * warehouse.
   */
  int otherWarehouse(int home) {
    int count = scale.warehouses();
    return count == 1 ? home : (home - 1 + between(random, 1, count - 1)) % count + 1;
  }

  /**
   * Returns a random last name that is guaranteed to exist among the customers of every district.
   */
  String lastName() {
    return spell(nuRand(255, C_NAME_RUN, 0, Math.min(LAST_NAMES, scale.customers()) - 1));
  }

  /**
   * Returns a customer's last name for the initial data. The first 1,000 customers get the 1,000
   * possible names in order, and the rest get random names.
   */
  String lastNameOf(int customer) {
    return spell(
        customer <= LAST_NAMES ? customer - 1 : nuRand(255, C_NAME_LOAD, 0, LAST_NAMES - 1));
  }

  private static String spell(int number) {
    return SYLLABLES.get(number / 100)
        + SYLLABLES.get(number / 10 % 10)
        + SYLLABLES.get(number % 10);
  }

  /** The specification's non-uniform random number NURand(A, x, y). */
  private int nuRand(int a, int c, int x, int y) {
    return ((between(random, 0, a) | between(random, x, y)) + c) % (y - x + 1) + x;
  }
}
