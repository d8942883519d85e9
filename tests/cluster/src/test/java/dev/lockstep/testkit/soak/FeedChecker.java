package dev.lockstep.testkit.soak;

import java.util.HashMap;
import java.util.Map;

/**
 * Replays the feed of a bank's accounts. No change may be missing or repeated, and each transaction
 * must keep the total. One thread replays while another reads the position.
 */
final class FeedChecker {
  private final String name;
  private final SoakReport report;
  private final Map<Long, Long> balances;
  private long position;
  private long imbalance;

  FeedChecker(String name, long position, Map<Long, Long> balances, SoakReport report) {
    this.name = name;
    this.position = position;
    this.balances = new HashMap<>(balances);
    this.report = report;
  }

  synchronized long position() {
    return position;
  }

  synchronized void update(
      long at, long account, long before, long after, boolean endsTransaction) {
    if (at != position + 1) {
      report.violation(name, "position " + at + " follows " + position);
    }
    position = at;
    Long known = balances.put(account, after);
    if (known == null || known != before) {
      report.violation(name, "the old balance at " + at + " is " + before + ", not " + known);
    }
    imbalance += after - before;
    if (endsTransaction && imbalance != 0) {
      report.violation(name, "the transaction at " + at + " changes the total by " + imbalance);
    }
    report.count("Checked", "changes from " + name);
  }

  synchronized void compareWith(Map<Long, Long> table) {
    if (!balances.equals(table)) {
      report.violation(name, "the replay gives " + balances + ", but the table has " + table);
    }
  }
}
