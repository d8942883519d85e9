package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.runtime.value.ColumnType.Kind;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * An array of one dimension, stored as its {@link ArrayText}. An <em>item</em> is the text of an
 * element there, such as {@code t} or {@code 1.50} for the SQLite values 1 and 1.5.
 */
public record ArrayType(ColumnType element) implements CustomType {
  /** The function that gives an array's key. */
  public static final String KEY = "lockstep_array_key";

  public static final ArrayType TEXT = new ArrayType(ColumnType.TEXT);

  static ArrayType parse(String argument) {
    return of(ColumnType.of(argument));
  }

  /** Returns the array of a type. Intervals and the elements of an unknown type are texts. */
  public static ArrayType of(ColumnType element) {
    return element.kind() == Kind.ANY || element.custom() == IntervalType.INTERVAL
        ? TEXT
        : new ArrayType(element);
  }

  /**
   * Returns the type that a column such as {@code TEXT[]} of 0.2.0 is meant to have, or null if the
   * declaration, in upper case, is no array.
   */
  public static ArrayType ofUnchecked(String declaration) {
    int end =
        declaration.endsWith(" ARRAY") ? declaration.lastIndexOf(' ') : declaration.indexOf('[');
    return end < 0 ? null : of(ColumnType.ofBuiltIn(declaration.substring(0, end)));
  }

  @Override
  public String storedName() {
    return StoredTypeName.of("ARRAY", element.sql());
  }

  @Override
  public String specification() {
    return element.custom() == null
        ? storedName()
        : StoredTypeName.of("ARRAY", element.custom().specification());
  }

  @Override
  public String name() {
    return element.name() + "[]";
  }

  @Override
  public TypeKey key() {
    boolean hasSpellings = ignoresCase() || holdsJsonb() || element.kind() == Kind.DECIMAL;
    return new TypeKey(KEY, Coercion.literal(element.sql()), hasSpellings, null, null);
  }

  @Override
  public Object convert(Object value) throws InvalidValueException {
    return convert(value, Use.ASSIGN);
  }

  private String convert(Object array, Use use) throws InvalidValueException {
    List<String> items = new ArrayList<>();
    long characters = 0;
    for (String written : ArrayText.parse(array)) {
      String item = written == null || isInfinite(written) ? written : convertItem(written, use);
      items.add(item);
      characters += item == null ? 0 : item.length();
      ArrayText.checkSize(items.size(), characters);
    }
    return ArrayText.format(items);
  }

  private String convertItem(String written, Use use) throws InvalidValueException {
    Coercion.refuseIgnoredOffset(written, element, null);
    Object value = use.convert(written, element, null);
    // A NUMERIC keeps its trailing zeros, and a compared number all its digits.
    boolean keepsDigits =
        element.equals(ColumnType.NUMERIC)
            || (element.kind() == Kind.DECIMAL && use == Use.COMPARE);
    return item(keepsDigits ? written : value);
  }

  @Override
  public Object cast(Object value) throws InvalidValueException {
    return convert(value, Use.CAST);
  }

  @Override
  public Object comparand(Object value) throws InvalidValueException {
    return convert(value, Use.COMPARE);
  }

  /** Returns the SQLite values of an array's elements, with null for NULL. */
  public List<Object> elements(Object array) throws InvalidValueException {
    List<Object> values = new ArrayList<>();
    for (String item : ArrayText.parse(array)) {
      values.add(value(item));
    }
    return values;
  }

  /** Returns the SQLite value for an item. */
  public Object value(String item) throws InvalidValueException {
    if (item == null) {
      return item;
    } else if (isInfinite(item)) {
      return Double.valueOf(item);
    }
    return holdsBytes() || element.custom() == null
        ? Coercion.comparand(item, element, null)
        : item;
  }

  /** Returns the item for a SQLite value of the element type. */
  public String item(Object value) throws InvalidValueException {
    if (value == null) {
      return null;
    } else if (value instanceof byte[] bytes) {
      return "\\x" + HexFormat.of().formatHex(bytes);
    }
    return switch (element.kind()) {
      case BOOLEAN -> Coercion.cast(value, element).equals(1L) ? "t" : "f";
      case REAL -> Decimals.realText((Double) Coercion.cast(value, element));
      case DECIMAL -> {
        BigDecimal number = Decimals.of(value);
        yield number.setScale(Math.max(number.scale(), element.scale())).toPlainString();
      }
      case TIME, TIMESTAMP -> text(value).replaceFirst("(\\.\\d{0,8}[1-9])0+$", "$1");
      default -> text(value);
    };
  }

  public boolean holdsNumbers() {
    return element.kind() == Kind.INTEGER
        || element.kind() == Kind.DECIMAL
        || element.kind() == Kind.REAL;
  }

  public boolean holdsBytes() {
    return element.custom() != null && element.sql().equals("LOCKSTEP_BLOB_BYTEA");
  }

  public boolean holdsJsonb() {
    return JsonType.JSONB.equals(element.custom());
  }

  public boolean ignoresCase() {
    return element.custom() != null && element.sql().equals("LOCKSTEP_TEXT_CITEXT");
  }

  private boolean isInfinite(String item) {
    return element.kind() == Kind.REAL && (item.equals("Infinity") || item.equals("-Infinity"));
  }

  private static String text(Object value) throws InvalidValueException {
    return (String) Coercion.assign(value, ColumnType.TEXT, null);
  }
}
