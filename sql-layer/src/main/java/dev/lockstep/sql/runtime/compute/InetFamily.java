package dev.lockstep.sql.runtime.compute;

import static dev.lockstep.sql.runtime.compute.FunctionFamily.integer;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.invalid;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.text;
import static dev.lockstep.sql.runtime.value.Inet.parse;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.ArrayText;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.Inet;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.function.BinaryOperator;

/** The Java functions of the types INET and CIDR. */
public final class InetFamily {
  public static final FunctionFamily FUNCTIONS =
      new FunctionFamily()
          .since(FirstFormat.NETWORK_TYPES)
          .strict("lockstep_inet_key", 1, a -> key(parse(a[0])))
          .strict("lockstep_inet_of_key", 1, a -> ofKey(a[0]).text())
          .strict("lockstep_inet_first_key", 2, a -> firstKey(parse(a[0]), integer(a[1]) != 0))
          .strict("lockstep_inet_last_key", 1, a -> lastKey(parse(a[0])))
          .strict("lockstep_inet_text", 1, a -> parse(a[0]).textWithPrefix())
          .strict("lockstep_inet_host", 1, a -> parse(a[0]).host())
          .strict("lockstep_inet_family", 1, a -> parse(a[0]).width() == Inet.IPV4 ? 4 : 6)
          .strict("lockstep_inet_masklen", 1, a -> parse(a[0]).prefix())
          .strict("lockstep_inet_network", 1, a -> parse(a[0]).network().textWithPrefix())
          .strict("lockstep_inet_broadcast", 1, a -> parse(a[0]).broadcast().text())
          .strict("lockstep_inet_hostmask", 1, a -> parse(a[0]).hostmask().text())
          .strict("lockstep_inet_netmask", 1, a -> parse(a[0]).hostmask().inverted().text())
          .strict("lockstep_inet_abbrev", 1, a -> abbreviated(parse(a[0])))
          .strict(
              "lockstep_inet_set_masklen", 2, a -> withPrefix(parse(a[0]), integer(a[1])).text())
          .strict("lockstep_inet_merge", 2, a -> merged(parse(a[0]), parse(a[1])).textWithPrefix())
          .strict("lockstep_inet_not", 1, a -> parse(a[0]).inverted().text())
          .strict("lockstep_inet_and", 2, a -> combined(parse(a[0]), parse(a[1]), BigInteger::and))
          .strict("lockstep_inet_or", 2, a -> combined(parse(a[0]), parse(a[1]), BigInteger::or))
          .strict("lockstep_inet_plus", 2, a -> plus(parse(a[0]), bigint(a[1])))
          .strict("lockstep_inet_minus", 2, a -> plus(parse(a[0]), bigint(a[1]).negate()))
          .strict("lockstep_inet_distance", 2, a -> distance(parse(a[0]), parse(a[1])))
          .strict("lockstep_inet_overlap", 2, a -> holds(parse(a[0]), "&&", parse(a[1])))
          .scalar("lockstep_inet_any", 3, a -> quantified(a[0], a[1], a[2], false))
          .scalar("lockstep_inet_all", 3, a -> quantified(a[0], a[1], a[2], true));

  private InetFamily() {}

  /**
   * Returns bytes in PostgreSQL's order: the width, the network, the prefix and the address. So the
   * keys of all values within a network are adjacent.
   */
  private static byte[] key(Inet value) {
    return key(value.network(), value.prefix(), value.address());
  }

  private static byte[] key(Inet network, int prefix, BigInteger address) {
    int width = network.width();
    return BigInteger.valueOf(width / Byte.SIZE)
        .shiftLeft(width)
        .or(network.address())
        .shiftLeft(Byte.SIZE)
        .or(BigInteger.valueOf(prefix))
        .shiftLeft(width)
        .or(address)
        .toByteArray();
  }

  /** Returns the lower bound of the keys within a network, with or without the network itself. */
  private static byte[] firstKey(Inet network, boolean isStrict) {
    return key(network.network(), network.prefix() + (isStrict ? 1 : 0), BigInteger.ZERO);
  }

  private static byte[] lastKey(Inet network) {
    return key(network.broadcast().withPrefix(network.width()));
  }

  private static Inet ofKey(Object value) throws InvalidValueException {
    if (value instanceof byte[] key && (key.length == 10 || key.length == 34)) {
      int bytes = key.length / 2 - 1;
      BigInteger address = new BigInteger(1, Arrays.copyOfRange(key, bytes + 2, key.length));
      return new Inet(bytes * Byte.SIZE, address, Byte.toUnsignedInt(key[bytes + 1]));
    }
    throw invalid("the argument is no key of an address");
  }

  /** Writes a network without the octets beyond its prefix. */
  private static String abbreviated(Inet network) throws InvalidValueException {
    if (network.width() == Inet.IPV6) {
      throw new InvalidValueException(
          SqlState.NOT_SUPPORTED.code(), "abbrev() of an IPv6 CIDR is not supported; use text()");
    }
    int count = Math.max(1, (network.prefix() + 7) / Byte.SIZE);
    return String.join(".", Arrays.copyOf(network.host().split("\\.", -1), count))
        + "/"
        + network.prefix();
  }

  /** As in PostgreSQL, -1 stands for the longest prefix. */
  private static Inet withPrefix(Inet value, int prefix) throws InvalidValueException {
    if (prefix < -1 || prefix > value.width()) {
      throw invalid("invalid mask length: " + prefix);
    }
    return value.withPrefix(prefix == -1 ? value.width() : prefix);
  }

  private static Inet merged(Inet one, Inet other) throws InvalidValueException {
    requireOneFamily(one, other);
    int common = one.width() - one.address().xor(other.address()).bitLength();
    return one.withPrefix(Math.min(common, Math.min(one.prefix(), other.prefix()))).network();
  }

  private static String combined(Inet one, Inet other, BinaryOperator<BigInteger> operator)
      throws InvalidValueException {
    requireOneFamily(one, other);
    BigInteger address = operator.apply(one.address(), other.address());
    return new Inet(one.width(), address, Math.max(one.prefix(), other.prefix())).text();
  }

  private static BigInteger bigint(Object value) throws InvalidValueException {
    return BigInteger.valueOf((Long) Coercion.cast(value, ColumnType.BIGINT));
  }

  private static String plus(Inet value, BigInteger offset) throws InvalidValueException {
    BigInteger sum = value.address().add(offset);
    requireInRange(sum.signum() >= 0 && sum.bitLength() <= value.width());
    return value.withAddress(sum).text();
  }

  private static long distance(Inet one, Inet other) throws InvalidValueException {
    requireOneFamily(one, other);
    BigInteger difference = one.address().subtract(other.address());
    requireInRange(difference.bitLength() < Long.SIZE);
    return difference.longValue();
  }

  private static void requireOneFamily(Inet one, Inet other) throws InvalidValueException {
    if (one.width() != other.width()) {
      throw invalid("cannot compute with an IPv4 and an IPv6 address");
    }
  }

  private static void requireInRange(boolean isInRange) throws InvalidValueException {
    if (!isInRange) {
      throw new InvalidValueException(
          InvalidValueException.OUT_OF_RANGE, "the result is out of range");
    }
  }

  private static boolean holds(Inet left, String operator, Inet right)
      throws InvalidValueException {
    return switch (operator) {
      case "<<" -> right.contains(left) && right.prefix() < left.prefix();
      case "<<=" -> right.contains(left);
      case ">>" -> left.contains(right) && left.prefix() < right.prefix();
      case ">>=" -> left.contains(right);
      case "&&" -> left.contains(right) || right.contains(left);
      default -> throw invalid("addresses have no such operator");
    };
  }

  /** Computes {@code value operator ALL (array)}, or else ANY. Null stands for unknown. */
  private static Boolean quantified(Object value, Object operator, Object array, boolean all)
      throws InvalidValueException {
    if (operator == null || array == null) {
      return null;
    }
    Inet left = value == null ? null : parse(value);
    boolean isUnknown = false;
    for (String item : ArrayText.parse(array)) {
      if (left == null || item == null) {
        isUnknown = true;
      } else if (holds(left, text(operator), parse(item)) != all) {
        return !all;
      }
    }
    return isUnknown ? null : all;
  }
}
