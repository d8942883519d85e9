package dev.lockstep.sql.runtime.value;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An IPv4 or IPv6 address with the length of its network's prefix. It is read and written as in
 * PostgreSQL.
 *
 * @param width the number of bits of the address, 32 or 128
 * @param prefix how many of the leading bits name the network
 */
public record Inet(int width, BigInteger address, int prefix) {
  public static final int IPV4 = 32;
  public static final int IPV6 = 128;

  private static final int GROUPS = 8;
  private static final int NO_PREFIX = -1;

  private static final String OCTETS = "(?<octets>\\d{1,9}(?:\\.\\d{1,9}){0,3})";
  private static final String PREFIX = "(?:/(?<prefix>\\d{1,9}))?";
  private static final Pattern HOST_V4 = Pattern.compile(OCTETS + "\\.?" + PREFIX);
  private static final Pattern NETWORK_V4 =
      Pattern.compile("(?:" + OCTETS + "|0[xX](?<hex>\\p{XDigit}{1,8}))" + PREFIX);
  private static final Pattern V6 =
      Pattern.compile("(?<groups>[\\p{XDigit}:.]{2,45})(?:/(?<prefix>0|[1-9]\\d{0,2}))?");
  private static final Pattern GROUP = Pattern.compile("\\p{XDigit}{1,4}");
  private static final Pattern V4_IN_V6 =
      Pattern.compile("(?:0|[1-9]\\d{0,2})(?:\\.(?:0|[1-9]\\d{0,2})){1,3}");

  /** Reads a value other than NULL as an INET. Octets may be missing beyond the prefix. */
  public static Inet parse(Object value) throws InvalidValueException {
    if (value instanceof String text && text.contains(":")) {
      return parseV6(text);
    }
    Matcher parts = match(HOST_V4, value);
    String[] octets = parts.group("octets").split("\\.", -1);
    int prefix = prefixIn(parts, IPV4);
    require(prefix == NO_PREFIX ? octets.length == 4 : prefix / Byte.SIZE <= octets.length);
    return new Inet(
        IPV4, BigInteger.valueOf(numberOf(octets)), prefix == NO_PREFIX ? IPV4 : prefix);
  }

  /** Reads a value other than NULL as a CIDR, which has no bits beyond its prefix. */
  public static Inet parseNetwork(Object value) throws InvalidValueException {
    Inet network =
        value instanceof String text && text.contains(":") ? parseV6(text) : parseNetworkV4(value);
    if (!network.equals(network.network())) {
      throw new InvalidValueException(
          InvalidValueException.INVALID_TEXT, "the address has bits set beyond its prefix");
    }
    return network;
  }

  private static Inet parseNetworkV4(Object value) throws InvalidValueException {
    Matcher parts = match(NETWORK_V4, value);
    String hex = parts.group("hex");
    String[] octets = hex == null ? parts.group("octets").split("\\.", -1) : null;
    long number =
        hex == null ? numberOf(octets) : Long.parseLong(hex, 16) << (IPV4 - 4 * hex.length());
    int prefix = prefixIn(parts, IPV4);
    if (prefix == NO_PREFIX) {
      prefix = classfulPrefix(number >> 24, hex == null ? octets.length : (hex.length() + 1) / 2);
    }
    return new Inet(IPV4, BigInteger.valueOf(number), prefix);
  }

  /** Returns the prefix of a network's class, A to E, or a longer one that covers the octets. */
  private static int classfulPrefix(long first, int octets) {
    int ofClass = first >= 240 ? 32 : first >= 224 ? 8 : first >= 192 ? 24 : first >= 128 ? 16 : 8;
    return first == 224 && octets == 1 ? 4 : Math.max(ofClass, octets * Byte.SIZE);
  }

  /** Returns 32 bits that begin with the octets. */
  private static long numberOf(String[] octets) throws InvalidValueException {
    long number = 0;
    for (int i = 0; i < 4; i++) {
      int octet = i < octets.length ? Integer.parseInt(octets[i]) : 0;
      require(octet <= 255);
      number = (number << Byte.SIZE) | octet;
    }
    return number;
  }

  private static Inet parseV6(String text) throws InvalidValueException {
    Matcher parts = match(V6, text);
    String[] halves = parts.group("groups").split("::", -1);
    require(halves.length <= 2);
    List<Long> groups = groupsIn(halves[0], halves.length == 1);
    if (halves.length == 2) {
      List<Long> last = groupsIn(halves[1], true);
      do {
        groups.add(0L);
      } while (groups.size() + last.size() < GROUPS);
      groups.addAll(last);
    }
    require(groups.size() == GROUPS);
    BigInteger number = BigInteger.ZERO;
    for (long group : groups) {
      number = number.shiftLeft(Short.SIZE).or(BigInteger.valueOf(group));
    }
    int prefix = prefixIn(parts, IPV6);
    return new Inet(IPV6, number, prefix == NO_PREFIX ? IPV6 : prefix);
  }

  /** Reads groups of 16 bits. At the end of an address, two of them may be written as octets. */
  private static List<Long> groupsIn(String text, boolean isEnd) throws InvalidValueException {
    List<Long> groups = new ArrayList<>();
    String[] written = text.isEmpty() ? new String[0] : text.split(":", -1);
    for (int i = 0; i < written.length; i++) {
      if (isEnd && i == written.length - 1 && V4_IN_V6.matcher(written[i]).matches()) {
        long number = numberOf(written[i].split("\\.", -1));
        groups.addAll(List.of(number >> Short.SIZE, number & 0xffff));
      } else {
        groups.add(Long.parseLong(match(GROUP, written[i]).group(), 16));
      }
    }
    return groups;
  }

  private static int prefixIn(Matcher parts, int width) throws InvalidValueException {
    int prefix =
        parts.group("prefix") == null ? NO_PREFIX : Integer.parseInt(parts.group("prefix"));
    require(prefix <= width);
    return prefix;
  }

  private static Matcher match(Pattern form, Object value) throws InvalidValueException {
    Matcher parts = form.matcher(value instanceof String text ? text : "");
    require(parts.matches());
    return parts;
  }

  private static void require(boolean isValid) throws InvalidValueException {
    if (!isValid) {
      throw new InvalidValueException(
          InvalidValueException.INVALID_TEXT,
          "expected an IP address, such as '192.0.2.7' or '2001:db8::/32'");
    }
  }

  /** Returns the text of an INET, which leaves out the prefix of a single host. */
  public String text() {
    return prefix == width ? host() : textWithPrefix();
  }

  public String textWithPrefix() {
    return host() + "/" + prefix;
  }

  /** Returns the text of the address alone. */
  public String host() {
    if (width == IPV4) {
      return lastOctets();
    }
    // The first of the longest runs of zeros becomes "::".
    int start = 0;
    int length = 0;
    for (int i = 0, run = 0; i < GROUPS; i++) {
      run = group(i) == 0 ? run + 1 : 0;
      if (run > length) {
        start = i + 1 - run;
        length = run;
      }
    }
    if (start == 0 && (length == 6 || (length == 5 && group(5) == 0xffff))) {
      return (length == 6 ? "::" : "::ffff:") + lastOctets();
    }
    return length < 2
        ? groups(0, GROUPS)
        : groups(0, start) + "::" + groups(start + length, GROUPS);
  }

  private String lastOctets() {
    int bits = address.intValue();
    return (bits >>> 24)
        + "."
        + ((bits >> 16) & 0xff)
        + "."
        + ((bits >> 8) & 0xff)
        + "."
        + (bits & 0xff);
  }

  private int group(int index) {
    return address.shiftRight(IPV6 - Short.SIZE * (index + 1)).intValue() & 0xffff;
  }

  private String groups(int start, int end) {
    StringJoiner text = new StringJoiner(":");
    for (int i = start; i < end; i++) {
      text.add(Integer.toHexString(group(i)));
    }
    return text.toString();
  }

  public Inet withAddress(BigInteger other) {
    return new Inet(width, other, prefix);
  }

  public Inet withPrefix(int other) {
    return new Inet(width, address, other);
  }

  /** Returns the address that has only the bits beyond the prefix. */
  public Inet hostmask() {
    return new Inet(
        width, BigInteger.ONE.shiftLeft(width - prefix).subtract(BigInteger.ONE), width);
  }

  public Inet inverted() {
    return withAddress(address.xor(withPrefix(0).hostmask().address));
  }

  /** Returns the first address of the network. */
  public Inet network() {
    return withAddress(address.andNot(hostmask().address));
  }

  /** Returns the last address of the network. */
  public Inet broadcast() {
    return withAddress(address.or(hostmask().address));
  }

  /** Whether the other's network is this one, or a part of it. */
  public boolean contains(Inet other) {
    return width == other.width
        && prefix <= other.prefix
        && network().equals(other.withPrefix(prefix).network());
  }
}
