package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.runtime.FirstFormat;

/**
 * Texts that compare without regard to case. They are stored as written, and queries compare their
 * lower case. Columns also have the collation NOCASE, which folds only A to Z, for foreign keys and
 * other programs. A collation of our own would make the file unreadable for those programs.
 */
public enum CitextType implements TypeDefinition {
  CITEXT;

  private static final TypeKey KEY =
      TypeKey.of("lockstep_lower")
          .withSpellings("lockstep_citext_nocase(%s) COLLATE NOCASE")
          .indexedAs("citext", "lower");

  @Override
  public int format() {
    return FirstFormat.STORED_TYPE_NAMES;
  }

  @Override
  public int oid() {
    return 0;
  }

  @Override
  public String extension() {
    return "citext";
  }

  @Override
  public char category() {
    return 'S';
  }

  @Override
  public TypeKey key() {
    return KEY;
  }

  @Override
  public TypeCast castTo(ColumnType target) {
    return switch (target.kind()) {
      case TEXT -> TypeCast.IMPLICIT;
      case CUSTOM -> null;
      default -> TypeCast.EXPLICIT;
    };
  }

  /** Takes every value that has a text. */
  @Override
  public TypeCast castFrom(ColumnType source) {
    return TypeCast.ASSIGNMENT;
  }

  @Override
  public String storedName() {
    return "LOCKSTEP_TEXT_CITEXT";
  }

  @Override
  public Object convert(Object value) throws InvalidValueException {
    return text(value);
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
