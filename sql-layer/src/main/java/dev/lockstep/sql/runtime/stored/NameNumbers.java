package dev.lockstep.sql.runtime.stored;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * The kinds of thing that have no row in the {@link ObjectTable}, and cannot be renamed. Their OIDs
 * follow from their names, and lie where {@link ObjectNumbers} puts no object and no part of one.
 * This is part of the data format.
 */
public enum NameNumbers {
  DATABASE,
  TYPE,
  ROLE,
  COLLATION;

  /** The parts of an object have smaller offsets from its number. */
  public static final int FIRST_OFFSET = 6_144;

  private static final int OFFSETS_PER_KIND = 512;

  /** Returns an even number, so that an array type can have the next one. */
  public long of(String name) {
    CRC32C checksum = new CRC32C();
    checksum.update(name.getBytes(StandardCharsets.UTF_8));
    long hash = checksum.getValue();
    long objects = (Integer.MAX_VALUE - ObjectNumbers.FIRST) / ObjectNumbers.STRIDE;
    int kind =
        switch (this) {
          case DATABASE -> 0;
          case TYPE -> 1;
          case ROLE -> 2;
          case COLLATION -> 3;
        };
    return ObjectNumbers.FIRST
        + hash % objects * ObjectNumbers.STRIDE
        + FIRST_OFFSET
        + (long) kind * OFFSETS_PER_KIND
        + hash / objects * 2 % OFFSETS_PER_KIND;
  }
}
