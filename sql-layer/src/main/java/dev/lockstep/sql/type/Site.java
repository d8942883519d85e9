package dev.lockstep.sql.type;

import dev.lockstep.sql.catalog.Catalog;

/**
 * Where an expression stands, as far as that matters for its meaning.
 *
 * @param isStored whether the SQL is in the schema already, and so keeps the meaning of its
 *     operators
 * @param clockHasFraction whether CURRENT_TIMESTAMP has a fraction
 * @param hasSessionZone whether local times are those of the session that runs the SQL, and not UTC
 */
public record Site(
    Catalog catalog,
    Destination destination,
    boolean isStored,
    boolean clockHasFraction,
    boolean hasSessionZone) {
  /** The place where the lowered SQL is used or stored. */
  public enum Destination {
    STATEMENT,
    VIEW,
    TRIGGER,
    /** A default, or the new value of a column whose type changes. */
    DEFAULT,
    /** A CHECK constraint, a generated column or the expression of an index. */
    TABLE
  }

  public Site with(Destination other) {
    return new Site(catalog, other, isStored, clockHasFraction, hasSessionZone);
  }

  public Site withClockFraction(boolean hasFraction) {
    return new Site(catalog, destination, isStored, hasFraction, hasSessionZone);
  }

  public Site withSessionZone(boolean applies) {
    return new Site(catalog, destination, isStored, clockHasFraction, applies);
  }

  public boolean isTable() {
    return destination == Destination.TABLE || destination == Destination.DEFAULT;
  }

  /** Whether the SQL should avoid Lockstep's functions, since other programs must evaluate it. */
  public boolean isPortable() {
    return destination == Destination.VIEW || isTable();
  }
}
