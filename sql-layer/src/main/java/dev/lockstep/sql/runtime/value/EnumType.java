package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.runtime.error.SqlState;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A type whose values are labels in a declared order. The labels themselves are stored.
 *
 * @param labels null if only the name is known, as from a column's declaration
 */
public record EnumType(String name, List<String> labels) implements CustomType {
  /** Follows the name and each label in a specification. No SQL text contains this character. */
  private static final String SEPARATOR = "\0";

  static EnumType parse(String argument) {
    List<String> parts = List.of(argument.split(SEPARATOR, -1));
    return new EnumType(
        parts.get(0), parts.size() == 1 ? null : parts.subList(1, parts.size() - 1));
  }

  @Override
  public String storedName() {
    return StoredTypeName.of("ENUM", name);
  }

  @Override
  public String specification() {
    return labels == null
        ? storedName()
        : StoredTypeName.of(
            "ENUM",
            labels.stream()
                .map(label -> SEPARATOR + label)
                .collect(Collectors.joining("", name, SEPARATOR)));
  }

  @Override
  public Object convert(Object value) throws InvalidValueException {
    if (!(value instanceof String label)) {
      throw new InvalidValueException(
          SqlState.DATATYPE_MISMATCH.code(), "a value of the enum " + name + " must be a text");
    } else if (labels != null && !labels.contains(label)) {
      throw new InvalidValueException(
          InvalidValueException.INVALID_TEXT,
          "invalid input value for enum %s: \"%.100s\"".formatted(name, label));
    }
    return value;
  }

  /** Returns a type with its enum replaced, if it is an enum or an array of one. */
  public static ColumnType replaceIn(ColumnType type, UnaryOperator<EnumType> replacement) {
    if (type.custom() instanceof ArrayType array) {
      return ColumnType.of(new ArrayType(replaceIn(array.element(), replacement)));
    }
    return type.custom() instanceof EnumType labelled
        ? ColumnType.of(replacement.apply(labelled))
        : type;
  }
}
