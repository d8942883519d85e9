package dev.lockstep.sql;

import java.util.Set;

/**
 * Which b-trees of the file a statement uses, by their root pages, those of its triggers and
 * foreign-key actions included. Bound values may make SQLite choose other indexes, so only the
 * tables of these b-trees are certain.
 *
 * @param reads what it reads, or more
 * @param writes what it writes, or more
 */
public record TableUse(Set<Integer> reads, Set<Integer> writes) {
  public TableUse {
    reads = Set.copyOf(reads);
    writes = Set.copyOf(writes);
  }
}
