package dev.lockstep.server.transaction;

import dev.lockstep.protocol.LockedRows;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The rows that a step with SKIP LOCKED takes. They depend on the locks of others, which the next
 * leader does not have, so the step's receipt carries them. For the thread that works on the step.
 */
public final class RowChoice {
  private List<LockedRows> rows;

  /**
   * @param given the rows, if another leader has chosen them; else empty
   */
  public RowChoice(List<LockedRows> given) {
    this.rows = given;
  }

  /** For the receipt, once the step has run; empty if the step does not name its rows. */
  public List<LockedRows> rows() {
    return rows;
  }

  boolean isMade() {
    return !rows.isEmpty();
  }

  Map<String, List<Object>> keysByTable() {
    Map<String, List<Object>> keys = new HashMap<>();
    rows.forEach(table -> keys.put(table.table(), table.keys()));
    return keys;
  }

  void make(Map<String, List<Object>> keysByTable) {
    rows =
        keysByTable.entrySet().stream()
            .map(table -> new LockedRows(table.getKey(), table.getValue()))
            .toList();
  }
}
