package dev.lockstep.server.transaction.script;

import dev.lockstep.protocol.LockedRows;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The rows that a SKIP LOCKED query selected. The selection depends on other transactions' locks,
 * so a new leader could not reproduce it. The client therefore receives the row keys, and sends
 * them back when it replays the transaction after a failover. Not thread-safe.
 */
public final class RowChoice {
  private List<LockedRows> rows;

  /**
   * Creates the row selection of one SKIP LOCKED query.
   *
   * @param given the rows that a previous leader selected, or an empty list
   */
  public RowChoice(List<LockedRows> given) {
    this.rows = given;
  }

  /**
   * Returns the keys of the rows that the SKIP LOCKED query selected, grouped by table. Call after
   * the query has run. The list is empty if no keys were recorded.
   */
  public List<LockedRows> rows() {
    return rows;
  }

  public boolean isMade() {
    return !rows.isEmpty();
  }

  public Map<String, List<Object>> keysByTable() {
    Map<String, List<Object>> keys = new HashMap<>();
    rows.forEach(table -> keys.put(table.table(), table.keys()));
    return keys;
  }

  public void make(Map<String, List<Object>> keysByTable) {
    rows =
        keysByTable.entrySet().stream()
            .map(table -> new LockedRows(table.getKey(), table.getValue()))
            .toList();
  }
}
