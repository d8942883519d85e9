package dev.lockstep.sql.function;

/** The numbers that {@code nextval()} hands out before it goes to the sequence's table. */
public interface ReservedNumbers {
  ReservedNumbers NONE = sequence -> null;

  /**
   * Takes the next one.
   *
   * @param sequence in lower case
   * @return null if none is left
   */
  Long next(String sequence);
}
