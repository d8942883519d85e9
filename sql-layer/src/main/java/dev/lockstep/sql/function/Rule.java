package dev.lockstep.sql.function;

/**
 * Names the rules of the binder, for calls whose SQL or type depends on the types of the arguments.
 * {@code translate.rewrite.CallRules} implements them.
 */
public enum Rule {
  /** The call stays, and has the result type of its entry. */
  NATIVE,
  ABS,
  ARRAY_LENGTH,
  AVERAGE,
  CEIL,
  COALESCE,
  CONCAT,
  CONVERSION,
  COUNT,
  DATE,
  DATE_PART,
  DATE_TRUNC,
  EXTRACT,
  /** The call fails where SQLite would return NULL or infinity. */
  FINITE,
  FLOOR,
  FORMAT,
  GREATEST,
  HEX,
  IIF,
  INTERVAL,
  JSON_OBJECT,
  LEAST,
  LETTER_CASE,
  LIKE,
  MIN_MAX,
  MOD,
  NULLIF,
  OCTET_LENGTH,
  OFFSET_ROW,
  PERCENTILE_DISC,
  RANDOM,
  ROUND,
  SIGN,
  /** The arguments are converted to the parameter types of the entry. */
  SIGNATURE,
  SUBSTRING,
  SUM,
  /** The call ignores the padding of a CHAR, and refuses a number with decimal places. */
  TEXT_ARGUMENTS,
  TO_CHAR,
  TO_HEX,
  TO_TIMESTAMP,
  /** Like {@link #FINITE}, but decimal arguments give a decimal. */
  TRANSCENDENTAL,
  TRUNC,
  VARIANCE,
  /** The result has whole seconds, unless a modifier asks for more. */
  WHOLE_SECONDS
}
