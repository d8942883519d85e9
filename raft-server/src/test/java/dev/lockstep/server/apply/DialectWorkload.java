package dev.lockstep.server.apply;

import java.util.List;

/** What the clients of a generated log send with the dialect. The leader must accept every text. */
interface DialectWorkload {
  List<String> schema();

  /** Returns a write. */
  String change();

  String query();

  /** Returns the last steps of each transaction. */
  default List<String> beforeCommit() {
    return List.of();
  }
}
