package dev.lockstep.protocol;

import java.util.Objects;

/**
 * The type and nullability of a result column or parameter.
 *
 * @param type the type name as in a column declaration; {@code ANY} if unknown
 * @param nullability for a parameter, whether NULL is accepted
 */
public record ValueInfo(String type, WireNullability nullability) {
  public static final ValueInfo UNKNOWN = new ValueInfo("ANY", WireNullability.UNKNOWN);

  public ValueInfo {
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(nullability, "nullability");
  }

  void encode(WireWriter out) {
    out.writeString(type);
    nullability.encode(out);
  }

  static ValueInfo decode(WireReader in) {
    return new ValueInfo(
        in.readString(Limits.TYPE_BYTES_MAX, "bytes of a type"), WireNullability.decode(in));
  }
}
