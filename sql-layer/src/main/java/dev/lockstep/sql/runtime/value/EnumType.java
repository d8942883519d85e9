package dev.lockstep.sql.runtime.value;

/** An enum, whose values are stored as their labels. */
public record EnumType(String name) implements CustomType {
  static EnumType parse(String argument) {
    return new EnumType(argument);
  }

  @Override
  public String storedName() {
    return StoredTypeName.of("ENUM", name);
  }

  @Override
  public Object convert(Object value) {
    return value;
  }
}
