package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.runtime.FirstFormat;

/** The types of JSON documents. Both are stored as texts. */
public enum JsonType implements TypeDefinition {
  /** A valid document as it was written. */
  JSON,
  /** A document in PostgreSQL's normal form. */
  JSONB;

  /** The numbers 1 and 1.0 are equal, but have different normal forms. */
  private static final TypeKey KEY = TypeKey.of("lockstep_jsonb_key").withSpellings(null);

  @Override
  public int format() {
    return FirstFormat.STORED_TYPE_NAMES;
  }

  @Override
  public int oid() {
    return this == JSON ? 114 : 3802;
  }

  @Override
  public TypeKey key() {
    return this == JSONB ? KEY : null;
  }

  @Override
  public TypeCast castTo(ColumnType target) {
    return target.custom() == null ? TypeCast.EXPLICIT : null;
  }

  @Override
  public TypeCast castFrom(ColumnType source) {
    return switch (source.kind()) {
      case BOOLEAN, INTEGER, DECIMAL, REAL -> TypeCast.ASSIGNMENT;
      default -> source.custom() instanceof JsonType ? TypeCast.ASSIGNMENT : null;
    };
  }

  @Override
  public String storedName() {
    return "LOCKSTEP_TEXT_" + name();
  }

  @Override
  public Object convert(Object value) throws InvalidValueException {
    String text =
        value instanceof byte[] bytes
            ? Utf8.decode(bytes)
            : (String) Coercion.assign(value, ColumnType.TEXT, null);
    Object document = new JsonParser(text, this == JSONB).document();
    return this == JSONB ? Json.text(document) : text;
  }

  @Override
  public String condition() {
    return "$ IS NULL OR json_valid($)";
  }
}
