package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.syntax.text.Words;
import java.util.Collection;

/** Writes the SQL that converts between the number and the name of an {@link Oid}. */
final class OidForms {
  /** How a {@code regclass} shows {@link Oid#NONE}. */
  static final String NO_NAME = "-";

  /** The number for a name that nothing has. No OID is so great. */
  static final long UNKNOWN = 1L << Integer.SIZE;

  private OidForms() {}

  /**
   * Returns the SQL for the number of a value that holds a name or digits.
   *
   * @param known the objects that the name may mean. Of several with one name, the first counts
   */
  static String number(String value, Collection<Oid> known) {
    Lookup numbers = Lookup.of(known, Oid::name, Oid::number).add(NO_NAME, 0);
    return ("CAST(coalesce(%s, CASE WHEN %s THEN CAST(%s AS TEXT) WHEN CAST(%3$s AS TEXT) IS NOT"
            + " NULL THEN '%s' END) AS BIGINT)")
        .formatted(numbers.sql(value), isDigits(value), value, UNKNOWN);
  }

  /** Like {@link #number(String, Collection)}, for a constant. */
  static long numberOfText(String text, Collection<Oid> known) {
    return known.stream()
        .filter(each -> each.name().equals(text))
        .map(Oid::number)
        .findFirst()
        .orElse(
            text.matches("\\d{1,10}") ? Long.parseLong(text) : text.equals(NO_NAME) ? 0 : UNKNOWN);
  }

  /** Returns the SQL for the name of a number. Any other value stays as it is, as a text. */
  static String name(String value, Collection<Oid> known) {
    return "coalesce(%s, CAST(%s AS TEXT))"
        .formatted(Lookup.of(known, Oid::number, Oid::name).sql(value), value);
  }

  static String isDigits(String value) {
    return "(ltrim(CAST(%s AS TEXT), '0123456789') = '' AND length(CAST(%1$s AS TEXT)) BETWEEN 1 AND 10)"
        .formatted(value);
  }

  static String constant(long number) {
    return "CAST(" + number + " AS BIGINT)";
  }

  /** Takes null too. */
  static String constant(String text) {
    return "CAST(" + (text == null ? "NULL" : Words.string(text)) + " AS TEXT)";
  }
}
