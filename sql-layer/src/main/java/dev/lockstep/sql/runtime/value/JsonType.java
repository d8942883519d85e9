package dev.lockstep.sql.runtime.value;

/** The types of JSON documents. Both are stored as texts. */
public enum JsonType implements CustomType {
  /** A valid document as it was written. */
  JSON,
  /** A document in PostgreSQL's normal form. */
  JSONB;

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
