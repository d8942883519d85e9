package dev.lockstep.sql.runtime.value;

/** An array of one dimension. */
public record ArrayType(ColumnType element) implements CustomType {
  static ArrayType parse(String argument) {
    return new ArrayType(ColumnType.of(argument));
  }

  @Override
  public String storedName() {
    return StoredTypeName.of("ARRAY", element.sql());
  }

  @Override
  public String name() {
    return element.name() + "[]";
  }

  @Override
  public Object convert(Object value) {
    return value;
  }
}
