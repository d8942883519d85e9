package dev.lockstep.server.command;

import dev.lockstep.sql.runtime.stored.StoredDefinition;
import java.util.List;

/**
 * What a node needs to name the constraint that a write has violated. It is no part of the write's
 * result: replicas neither store nor compare it.
 *
 * @param message the error as SQLite has worded it
 * @param definitions the tables that the write may change, and their indexes
 * @param key the violated foreign key; null for other constraints
 */
public record Violation(String message, List<StoredDefinition> definitions, Key key) {

  /**
   * A violated foreign key.
   *
   * @param ordinal its 0-based position among the foreign keys in the child's definition
   * @param byParent whether a referenced row has gone, as opposed to a new reference lacking one
   */
  public record Key(StoredDefinition child, int ordinal, boolean byParent) {}
}
