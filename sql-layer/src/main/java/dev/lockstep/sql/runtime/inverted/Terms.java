package dev.lockstep.sql.runtime.inverted;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.StringJoiner;

/**
 * A set of terms for one key of an index. A term is a hash of a part of a value, such as an element
 * of an array. Two parts with the same hash only add candidates to a search. The hashes are stored,
 * so they belong to the data format.
 */
final class Terms {
  /** The term of every row. A search without other terms takes it. */
  static final int ALL = 0;

  /** The term of a row whose value has no terms that a search could rely on. */
  static final int UNKNOWN = 1;

  /** Bounds the memory for one value, and the entries of one row. */
  private static final int COUNT_MAX = 20_000;

  private static final int FNV_BASIS = 0x811c9dc5;
  private static final int FNV_PRIME = 0x01000193;

  private final Set<Integer> hashes = new LinkedHashSet<>();
  private final int seed;
  private boolean isComplete = true;

  /** Takes the position of the key in its index, so that the keys do not share terms. */
  Terms(int position) {
    seed = hash(FNV_BASIS, position);
  }

  /** Returns the hash with which each term begins. */
  int seed() {
    return seed;
  }

  static int hash(int before, int value) {
    return (before ^ value) * FNV_PRIME;
  }

  static int hash(int before, String text) {
    int hash = hash(before, text.length());
    for (int i = 0; i < text.length(); i++) {
      hash = hash(hash, text.charAt(i));
    }
    return hash;
  }

  void add(int hash) {
    if (hashes.size() < COUNT_MAX) {
      hashes.add(hash);
    } else {
      isComplete = false;
    }
  }

  /** Notes that the value has parts for which no term stands. */
  void markIncomplete() {
    isComplete = false;
  }

  boolean isComplete() {
    return isComplete;
  }

  boolean isEmpty() {
    return hashes.isEmpty();
  }

  /** Adds the first terms to a list. */
  void addTo(StringJoiner list, int countMax) {
    int count = 0;
    for (int hash : hashes) {
      if (count++ == countMax) {
        return;
      }
      list.add(Integer.toString(hash));
    }
  }
}
