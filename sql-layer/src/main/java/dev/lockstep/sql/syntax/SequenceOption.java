package dev.lockstep.sql.syntax;

/**
 * An option of a sequence or identity column.
 *
 * @param value a number with its minus sign, the type after AS, or null
 */
public record SequenceOption(Kind kind, String value) {
  /** The option's keywords. */
  public enum Kind {
    AS,
    START,
    RESTART,
    INCREMENT,
    MINVALUE,
    MAXVALUE,
    CACHE,
    CYCLE,
    ORDER,
    NO_MINVALUE,
    NO_MAXVALUE,
    NO_CACHE,
    NO_CYCLE,
    NO_ORDER
  }
}
