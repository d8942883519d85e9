package dev.lockstep.sql.function;

/** The numbers that {@code nextval()} hands out before it goes to the sequence's table. */
public interface ReservedNumbers {
  ReservedNumbers NONE = sequence -> null;

  /**
   * Consumes the next reserved value.
   *
   * @param sequence the sequence name in lower case
   * @return null if no value is left
   */
  Long next(String sequence);
}
