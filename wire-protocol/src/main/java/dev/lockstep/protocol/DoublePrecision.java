package dev.lockstep.protocol;

/**
 * A parameter that the application has bound as a {@code double}. A plain {@link Double} does not
 * say that much, because clients such as JavaScript's send every number that way, even money.
 */
public final class DoublePrecision extends Number {
  private static final long serialVersionUID = 1;

  private final double value;

  public DoublePrecision(double value) {
    this.value = value;
  }

  @Override
  public double doubleValue() {
    return value;
  }

  @Override
  public float floatValue() {
    return (float) value;
  }

  @Override
  public long longValue() {
    return (long) value;
  }

  @Override
  public int intValue() {
    return (int) value;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof DoublePrecision that && Double.compare(value, that.value) == 0;
  }

  @Override
  public int hashCode() {
    return Double.hashCode(value);
  }

  @Override
  public String toString() {
    return Double.toString(value);
  }
}
