package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.runtime.access.AclItem;
import dev.lockstep.sql.runtime.stored.NameNumbers;
import dev.lockstep.sql.runtime.stored.ObjectNumbers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * An object's identifier in its two forms. A column of OIDs shows the number, and a {@code
 * regclass} the name.
 *
 * <p>The model gives each object a number, after which {@link ObjectNumbers#STRIDE} numbers are
 * free. The constants below divide those among the things that have no object of their own.
 *
 * @param name as SQL spells it, with its schema unless that is on the search path
 */
record Oid(long number, String name) {
  /** Stands for no object. */
  static final Oid NONE = new Oid(0, "0");

  /** Owns what no user has created. It is PostgreSQL's role for whoever governs a database. */
  static final Oid OWNER = new Oid(AclItem.BUILT_IN_OID, AclItem.BUILT_IN_NAME);

  /** The offsets from an object's number. */
  static final int ROW_TYPE = 1;

  static final int ARRAY_TYPE = 2;
  static final int RULE = 3;
  static final int COUNTER = 4;

  /** The constraint of an index that ADD UNIQUE has created. */
  static final int CONSTRAINT = 5;

  /** The defaults of a table's columns, or the labels of an enum, follow by their positions. */
  static final int POSITIONS = 16;

  /** Constraints have even offsets from here. The index of a key has the next number. */
  private static final int CONSTRAINTS = 2_048;

  private static final int CONSTRAINTS_MAX = (NameNumbers.FIRST_OFFSET - CONSTRAINTS) / 2;

  /**
   * Numbers an object's constraints by descriptions that a rename does not change. Unlike their
   * positions, these also stay when another constraint is dropped.
   */
  static List<Long> ofConstraints(long owner, List<String> descriptions) {
    List<Long> numbers = new ArrayList<>();
    BitSet taken = new BitSet();
    for (String description : descriptions) {
      int slot = taken.nextClearBit((int) (hash(description) % CONSTRAINTS_MAX));
      slot = slot < CONSTRAINTS_MAX ? slot : taken.nextClearBit(0);
      taken.set(slot);
      numbers.add(owner + CONSTRAINTS + 2L * slot);
    }
    return numbers;
  }

  private static long hash(String text) {
    CRC32C checksum = new CRC32C();
    checksum.update(text.getBytes(StandardCharsets.UTF_8));
    return checksum.getValue();
  }

  /** Returns the number of the object of which a number may identify a part. */
  static long objectOf(long number) {
    return number - number % ObjectNumbers.STRIDE;
  }

  /** Returns the OID of a part of this object. Its name is this one with a suffix. */
  Oid part(int offset, String suffix) {
    return new Oid(number + offset, name + suffix);
  }
}
