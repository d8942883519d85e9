package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.text.SqlNames;

/**
 * Texts that compare without regard to case. Columns have the collation NOCASE, which every SQLite
 * knows, but which folds only A to Z. Other capitals are therefore not stored, so keys, joins and
 * groups are exact.
 */
public enum CitextType implements CustomType {
  CITEXT;

  @Override
  public String storedName() {
    return "LOCKSTEP_TEXT_CITEXT";
  }

  @Override
  public Object convert(Object value) throws InvalidValueException {
    String text = text(value);
    if (!SqlNames.same(text, LetterCase.LOWER.apply(text))) {
      throw new InvalidValueException(
          SqlState.NOT_SUPPORTED.code(),
          "CITEXT stores no capitals but A to Z; store lower(value), or use TEXT with an index on"
              + " lower(column)");
    }
    return text;
  }

  @Override
  public Object comparand(Object value) throws InvalidValueException {
    return LetterCase.LOWER.apply(text(value));
  }

  private static String text(Object value) throws InvalidValueException {
    return value instanceof byte[] bytes
        ? Utf8.decode(bytes)
        : (String) Coercion.assign(value, ColumnType.TEXT, null);
  }
}
